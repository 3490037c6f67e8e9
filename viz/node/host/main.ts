// main.ts -- the command `slotscope` of the npm package, and the entry of its threads (viz/node/host.h).
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { isMainThread, workerData } from "node:worker_threads";
import { withSlashes } from "./files.ts";
import { type PoolData, servePool } from "./pool.ts";
import { type RunData, runCommandLine, serveProgram } from "./run.ts";
import { view } from "./view.ts";

/** PowerShell completes a name as .\my.lua. Lua code, keys and the user's command keep their backslashes. */
function convertPaths(words: string[]): string[] {
  const end = words.includes("--") ? words.indexOf("--") : words.length;
  const isPath = (word: string) => words[0] !== "slot" && existsSync(dirname(word));
  return words.map((word, i) => (i < end && word !== withSlashes(word) && isPath(word) ? withSlashes(word) : word));
}

async function main(): Promise<void> {
  const result = await runCommandLine(convertPaths(process.argv.slice(2)));
  process.exit(result.view ? await view(result.view) : result.status);
}

const data = workerData as RunData | PoolData;
if (isMainThread) void main();
else if (data.role === "program") serveProgram(data);
else servePool(data);
