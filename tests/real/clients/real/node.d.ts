// What our scripts use of Node.js, for the check of their types (make lint).
declare module "fs";
declare module "path";
declare module "readline";
declare function require(name: string): any;
declare const process: {
  argv: string[];
  stdin: object;
  stdout: { write(text: string): void };
  exit(status: number): void;
};
