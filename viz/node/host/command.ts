// command.ts -- runs the user's command of `slotscope serve -- COMMAND`, and ends all of its processes.
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { constants } from "node:os";
import type { Notice } from "./channel.ts";
import { codeOf } from "./errors.ts";
import { IS_WINDOWS } from "./files.ts";
import type { Sockets } from "./sockets.ts";
import { COMMAND } from "./streams.ts";

const [NOT_EXECUTABLE, NOT_FOUND, SIGNALLED] = [126, 127, 128];
const OUTPUT_WAIT_MS = 200; // for the rest of the output, if a process that the command has left keeps the pipe open

export class Command {
  private child?: ChildProcess;
  private isPiped = false;

  constructor(
    private readonly sockets: Sockets,
    private readonly post: (notice: Notice) => void,
  ) {}

  private refuse(program: string, code: string | undefined): void {
    const hint = IS_WINDOWS ? "; start a batch file such as npm with cmd /c" : "";
    const reason = code === "ENOENT" ? "was not found" : `cannot be executed: ${code}`;
    process.stderr.write(`slotscope: command "${program}" ${reason}${hint}\n`);
    this.post({ kind: "ended", status: code === "ENOENT" ? NOT_FOUND : NOT_EXECUTABLE, hasFailed: true });
  }

  /** Except on Windows, the command gets a process group of its own, so that one signal reaches all of its processes. */
  start([program = "", ...words]: string[], variables: Record<string, string>, isPiped: boolean): void {
    let child: ChildProcess;
    try {
      const stream = isPiped ? "pipe" : "inherit";
      const env = { ...process.env, ...variables };
      child = spawn(program, words, { env, stdio: [stream, stream, "inherit"], detached: !IS_WINDOWS });
    } catch (error) {
      this.refuse(program, codeOf(error));
      return;
    }
    this.child = child;
    this.isPiped = isPiped;
    if (child.stdin && child.stdout) this.sockets.add(COMMAND, child.stdout, child.stdin);
    child.on("error", (error) => this.refuse(program, codeOf(error)));
    child.on("exit", (code, signal) => {
      const status = code ?? SIGNALLED + (signal ? constants.signals[signal] : 0);
      const report = () => this.post({ kind: "ended", status, hasFailed: false });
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

  /** Returns whether any process was left. */
  end(): boolean {
    const pid = this.child?.pid;
    if (pid === undefined) return false;
    // Windows finds the descendants only of a process that still runs.
    const wasLeft = IS_WINDOWS
      ? this.child?.exitCode === null && spawnSync("taskkill", ["/f", "/t", "/pid", String(pid)]).status === 0
      : this.signalGroup("SIGKILL");
    this.child?.kill();
    this.child = undefined;
    return wasLeft;
  }
}
