// What our scripts use of Node.js and its packages, for the check of their types (make lint).
declare module "fs";
declare module "node:crypto";
declare module "node:timers/promises";
declare module "path";
declare module "readline";
declare module "ioredis";
declare module "@redis/client";
declare function require(name: string): any;
declare const process: {
  argv: string[];
  env: Record<string, string>;
  stdin: object;
  stdout: { write(text: string, done?: () => void): void };
  exit(status: number): void;
};
