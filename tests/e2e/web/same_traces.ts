// same_traces.ts -- every lesson and incident gives the same trace in a browser's engine as in the native program.
//   node same_traces.mjs BUILD [SEEDS]      BUILD has slotscope and web/module.js
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import type { Host, Slotscope } from "./module";

const out = resolve(process.argv[2] ?? "build");
const seeds = Number(process.argv[3] ?? 3);
const create: (host: Host) => Promise<Slotscope> = createRequire(import.meta.url)(join(out, "web/module.js"));
const wasmBinary = new Uint8Array(readFileSync(join(out, "web/module.wasm"))).buffer;
const work = mkdtempSync(join(tmpdir(), "slotscope-web-"));
const paths = ["scenarios/lessons", "scenarios/incidents"].flatMap((folder) =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".lua"))
    .sort()
    .map((name) => join(folder, name)),
);
paths.push("tests/scenarios/scripts/good/arithmetic.lua"); // data commands, EVAL and the functions of math
paths.push("tests/scenarios/scripts/good/eval_order.lua"); // table order, garbage collection and casts in EVAL
paths.push("tests/scenarios/scripts/good/eval_bytes.lua"); // the time that EVAL takes for bytes and slots

/** The whole run in the module, as the bytes of its trace. */
function traceOf(slotscope: Slotscope, path: string, seed: number): Buffer {
  const source = readFileSync(path);
  const room = slotscope._malloc(source.length + 64),
    name = slotscope._malloc(256);
  slotscope.HEAPU8.set(source, room);
  slotscope.stringToUTF8("", name, 256);
  slotscope._page_set_options(seed, 0, name, 1);
  slotscope.stringToUTF8(path, name, 256);
  if (!slotscope._page_open(name, room, source.length))
    throw new Error(slotscope.UTF8ToString(slotscope._page_problem()));
  const at = slotscope._page_trace(name),
    size = new DataView(slotscope.HEAPU8.buffer).getUint32(name, true);
  const trace = Buffer.from(slotscope.HEAPU8.slice(at, at + size));
  slotscope._free(room);
  slotscope._free(name);
  return trace;
}

/** The header and the index of a trace file. The index has the hash of the content of every block, which only the
 * native program compresses (docs/reference/trace.md §6). */
function contentOf(file: Buffer): Buffer {
  const kept: Buffer[] = [];
  for (let at = 12, end = 0; at < file.length; at = end) {
    end = at + 20 + Number(file.readBigUInt64LE(at + 4));
    if (["HEAD", "INDX"].includes(file.toString("latin1", at, at + 4))) kept.push(file.subarray(at, end));
  }
  if (kept.length !== 2) throw new Error("a trace file lacks its header or its index");
  return Buffer.concat(kept);
}

let differ = 0,
  same = 0;
for (const path of paths) {
  const slotscope = await create({ textWidth: () => 0, wasmBinary });
  for (let seed = 1; seed <= seeds; seed++) {
    const file = join(work, "native.trace");
    // The native program runs beside the module, on another core.
    const words = ["run", path, "--seed", String(seed), "--quiet", "--level", "2", "--trace", file];
    const native = promisify(execFile)(join(out, "slotscope"), words);
    const trace = traceOf(slotscope, path, seed);
    await native;
    if (contentOf(readFileSync(file)).equals(contentOf(trace))) same++;
    else {
      differ++;
      console.error(`${path}, seed ${seed}: the traces differ`);
    }
  }
}
rmSync(work, { recursive: true });
console.log(`web: ${same} traces equal, ${differ} differ`);
process.exit(differ > 0 ? 1 : 0);
