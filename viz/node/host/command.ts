// command.ts -- runs the user's command of `slotscope serve -- COMMAND`, and ends all of its processes.
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { constants } from "node:os";
import type { Notice } from "./channel.ts";
import { codeOf, errnoOf } from "./errors.ts";
import { IS_WINDOWS } from "./files.ts";
import type { Sockets } from "./sockets.ts";
import { COMMAND } from "./streams.ts";

const SIGNALLED = 128;
/** This variable marks the descendants of the command, even those that leave its process group. */
const MARK = "SLOTSCOPE_LAUNCH";
const OUTPUT_WAIT_MS = 200; // for the rest of the output, if a process that the command has left keeps the pipe open

export class Command {
  private child?: ChildProcess;
  private isPiped = false;
  private readonly id = randomUUID();

  constructor(
    private readonly sockets: Sockets,
    private readonly post: (notice: Notice) => void,
  ) {}

  private refuse(error: unknown): void {
    if (IS_WINDOWS) process.stderr.write("slotscope: a batch file such as npm needs cmd /c before it\n");
    this.post({ kind: "ended", status: 0, error: errnoOf(codeOf(error)) });
  }

  /** Except on Windows, the command gets a process group of its own, so that one signal reaches all of its processes. */
  start([program = "", ...words]: string[], variables: Record<string, string>, isPiped: boolean): void {
    let child: ChildProcess;
    try {
      const stream = isPiped ? "pipe" : "inherit";
      const env = { ...process.env, ...variables, [MARK]: this.id };
      child = spawn(program, words, { env, stdio: [stream, stream, "inherit"], detached: !IS_WINDOWS });
    } catch (error) {
      this.refuse(error);
      return;
    }
    this.child = child;
    this.isPiped = isPiped;
    if (child.stdin && child.stdout) this.sockets.add(COMMAND, child.stdout, child.stdin);
    child.on("error", (error) => this.refuse(error));
    child.on("exit", (code, signal) => {
      const status = code ?? SIGNALLED + (signal ? constants.signals[signal] : 0);
      const report = () => this.post({ kind: "ended", status, error: 0 });
      if (!child.stdout || child.stdout.readableEnded) return report();
      child.stdout.once("end", report);
      setTimeout(report, OUTPUT_WAIT_MS);
    });
  }

  private signalGroup(signal: NodeJS.Signals): boolean {
    try {
      return this.child?.pid !== undefined && process.kill(-this.child.pid, signal);
    } catch {
      return false; // no process of the group is left
    }
  }

  /** Returns whether the command handles the signal in place of the program. A console of Windows sends it to both. */
  forward(signal: NodeJS.Signals): boolean {
    if (!this.child || this.isPiped || this.child.exitCode !== null || this.child.signalCode !== null) return false;
    return IS_WINDOWS || this.signalGroup(signal);
  }

  /** Only Linux shows the environments of processes. Returns whether it has found any. */
  private killMarked(): boolean {
    let hasFound = false;
    for (const name of existsSync("/proc") ? readdirSync("/proc").filter(Number) : []) {
      try {
        if (readFileSync(`/proc/${name}/environ`).includes(`${MARK}=${this.id}`))
          hasFound = process.kill(Number(name), "SIGKILL");
      } catch {
        // The process has ended, or belongs to another user.
      }
    }
    return hasFound;
  }

  /** Returns whether any process was left. */
  end(): boolean {
    const pid = this.child?.pid;
    if (pid === undefined) return false;
    // Windows finds the descendants only of a process that still runs.
    const wasLeft = IS_WINDOWS
      ? this.child?.exitCode === null && spawnSync("taskkill", ["/f", "/t", "/pid", String(pid)]).status === 0
      : [this.signalGroup("SIGKILL"), this.killMarked()].includes(true);
    this.child?.kill();
    this.child = undefined;
    return wasLeft;
  }
}
