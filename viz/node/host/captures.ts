// captures.ts -- runs the programs of viz/os/capture.h. It belongs to the main thread, which has an event loop.
import { type ChildProcess, spawn } from "node:child_process";
import type { Notice, Request } from "./channel.ts";
import { codeOf } from "./errors.ts";

const [EXITED, NOT_FOUND, NOT_STARTED, TIMED_OUT, TOO_LARGE] = [0, 1, 2, 3, 4]; // CaptureEnd
const SIZE_MAX = 16 << 20;
const GRACE_MS = 5000;

export class Captures {
  private readonly stops = new Map<ChildProcess, (why: number) => void>();
  private isCancelled = false;

  constructor(private readonly post: (notice: Notice) => void) {}

  start({ id, words, folder, input, seconds, errorsKept }: Extract<Request, { kind: "capture" }>): void {
    // Windows cannot execute this package's script itself, even as the command of `serve`.
    const [program = "", ...rest] = words.flatMap((word) => (word === __filename ? [process.execPath, word] : word));
    const child = spawn(program, rest, { cwd: folder || undefined });
    const streams = { output: [] as Buffer[], errors: [] as Buffer[] };
    let end = EXITED;
    const stop = (why: number) => {
      if (end !== EXITED) return;
      end = why;
      child.kill();
      setTimeout(() => child.kill("SIGKILL"), GRACE_MS).unref();
      child.stdout?.destroy();
      child.stderr?.destroy();
    };
    const collect = (name: keyof typeof streams, kept: number) => {
      let size = 0;
      return (bytes: Buffer) => {
        size += bytes.length;
        if (kept > 0) streams[name] = [Buffer.concat([...streams[name], bytes]).subarray(-kept)];
        else if (size > SIZE_MAX) stop(TOO_LARGE);
        else streams[name].push(bytes);
      };
    };
    const timer = setTimeout(stop, 1000 * seconds, TIMED_OUT);
    this.stops.set(child, stop);
    child.stdout?.on("data", collect("output", 0));
    child.stderr?.on("data", collect("errors", errorsKept));
    child.stdin?.on("error", () => {}).end(input); // the program need not read its input
    child.on("error", (error) => {
      end = codeOf(error) === "ENOENT" ? NOT_FOUND : NOT_STARTED;
      streams.errors.push(Buffer.from(error.message));
    });
    child.on("close", () => {
      clearTimeout(timer);
      this.stops.delete(child);
      const [output, errors] = [Buffer.concat(streams.output), Buffer.concat(streams.errors)];
      this.post({ kind: "captured", id, end, output, errors });
    });
    if (this.isCancelled) stop(TIMED_OUT);
  }

  cancel(): void {
    this.isCancelled = true;
    for (const stop of this.stops.values()) stop(TIMED_OUT);
  }
}
