// What our scripts use of Node.js and its packages, for the check of their types (make lint).
declare module "fs";
declare module "node:crypto";
declare module "node:net";
declare module "node:readline";
declare module "node:timers/promises";
declare module "path";
declare module "readline";
declare module "ioredis";
declare module "@redis/client";
declare function require(name: string): any;
type Buffer = any;
declare const Buffer: Buffer;
declare const process: {
  argv: string[];
  env: Record<string, string>;
  stdin: object;
  stdout: { write(text: string, done?: () => void): void };
  exit(status: number): void;
};
