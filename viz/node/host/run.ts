// run.ts -- runs one command line. The program gets a thread of its own, because it blocks; the main thread keeps the
// signals, the terminal, the sockets and the user's command.
import { readFileSync, rmSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import { Captures } from "./captures.ts";
import { CATCHES, Channel, createSharedWords, type Notice, type Reply, type Request, SIGNAL, wake } from "./channel.ts";
import { Command } from "./command.ts";
import { Files, IS_WINDOWS } from "./files.ts";
import { Memory } from "./memory.ts";
import { Pool } from "./pool.ts";
import { Program, SIGABRT } from "./program.ts";
import { Sockets } from "./sockets.ts";
import { Streams } from "./streams.ts";
import { describeStartFailure, startThread, type ThreadData } from "./thread.ts";

export const SIGNALS: NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP"];
const REPEAT_MS = 1000; // a second signal ends the program only after this time, as viz/os/interrupt.h says
const ERRORS_KEPT = 2000; // bytes
const EXIT_BAD_INPUT = 2; // as when the native program cannot start a process

export interface RunData extends ThreadData {
  role: "program";
  commandLine: string[];
  words: Int32Array;
}

/** `view` is set if the command was view: the command line that writes the page, and the file to watch. */
export interface RunResult {
  status: number;
  errors: string; // the end of its standard error
  view?: { words: string[]; path: string; attributes: string };
}

/** Runs the program in the thread that runCommandLine has started. */
export function serveProgram({ commandLine, words, port }: RunData): void {
  const code = new WebAssembly.Module(readFileSync(join(__dirname, "runtime.wasm")));
  const [memory, channel] = [new Memory(), new Channel(port, words)];
  const program = new Program(code, memory, new Files(memory, channel), {
    ...new Streams(memory, channel).imports(),
    ...new Pool(code, memory, channel).imports(),
    js_catch_signals: () => void Atomics.store(words, CATCHES, 1),
    js_signal: () => channel.signal,
    js_view: (list: number, count: number, path: number, attributes: number) =>
      channel.send({
        kind: "view",
        words: memory.texts(list, count),
        path: memory.text(path),
        attributes: memory.text(attributes),
      }),
  });
  channel.send({ kind: "started" });
  channel.send({ kind: "exit", status: program.run(["slotscope", ...commandLine]) });
}

/** Ends this process as the signal would have. process.exit could wait for a thread that is blocked. */
export function die(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, IS_WINDOWS ? "SIGTERM" : signal);
}

class Run {
  private readonly words = createSharedWords();
  private readonly ports = new MessageChannel();
  private readonly sockets = new Sockets((message) => this.post(message));
  private readonly command = new Command(this.sockets, (notice) => this.post(notice));
  private readonly captures = new Captures((notice) => this.post(notice));
  private readonly temporaries = new Set<string>();
  private readonly listener = (signal: NodeJS.Signals) => this.onSignal(signal);
  private phase: "starting" | "running" | "ended" = "starting";
  private firstSignalAt = 0;
  private cancelPrompt?: () => void;
  private errors = Buffer.alloc(0);
  private view: RunResult["view"];

  constructor(
    commandLine: string[],
    private readonly onEnd: (result: RunResult) => void,
  ) {
    const { port1, port2 } = this.ports;
    const workerData: RunData = { role: "program", commandLine, words: this.words, port: port2 };
    for (const signal of SIGNALS) process.on(signal, this.listener);
    port1.on("message", (request: Request) => this.serve(request));
    startThread(workerData, (reason) => this.onThreadEnd(reason));
  }

  /** The end of the program's thread can be announced before its last requests. */
  private onThreadEnd(reason: string): void {
    const { port1 } = this.ports;
    for (let next = receiveMessageOnPort(port1); next; next = receiveMessageOnPort(port1)) this.serve(next.message);
    if (this.phase === "ended") return;
    const hasStarted = this.phase === "running";
    const problem = hasStarted ? `internal error: ${reason}` : describeStartFailure(reason);
    process.stderr.write(`slotscope: ${problem}\n`);
    this.end(hasStarted ? 128 + SIGABRT : EXIT_BAD_INPUT);
  }

  private startWorker(data: ThreadData, control: MessagePort): void {
    const thread = startThread(data, (reason) => {
      control.postMessage(reason);
      control.close();
      wake(this.words);
    });
    const end = () => void thread?.terminate();
    control.on("message", end).on("close", end);
  }

  private post(message: Notice | Reply): void {
    this.ports.port1.postMessage(message);
    wake(this.words);
  }

  private cleanUp(): void {
    const { port1 } = this.ports;
    for (let next = receiveMessageOnPort(port1); next; next = receiveMessageOnPort(port1))
      if (next.message.kind === "temporary") this.serve(next.message);
    this.command.end();
    this.captures.cancel();
    for (const path of this.temporaries) rmSync(path, { force: true, recursive: true });
  }

  private end(status: number): void {
    this.phase = "ended";
    this.cleanUp();
    this.ports.port1.close();
    for (const signal of SIGNALS) process.off(signal, this.listener);
    this.onEnd({ status, errors: this.errors.toString(), view: this.view });
  }

  private onSignal(signal: NodeJS.Signals): void {
    if (this.command.forward(signal)) return;
    const catches = Atomics.load(this.words, CATCHES) !== 0;
    if (catches && Atomics.compareExchange(this.words, SIGNAL, 0, constants.signals[signal]) === 0) {
      this.firstSignalAt = performance.now();
      this.cancelPrompt?.();
      this.captures.cancel();
      wake(this.words);
    } else if (!catches || (signal !== "SIGHUP" && performance.now() - this.firstSignalAt >= REPEAT_MS)) {
      this.cleanUp();
      die(signal);
    }
  }

  /** Replies with the next input, with no bytes at its end, or without any after a signal. */
  private prompt(): void {
    const reply = (bytes?: Uint8Array) => {
      process.stdin.off("data", reply).off("end", replyAtEnd).pause();
      this.cancelPrompt = undefined;
      this.post({ kind: "reply", value: 0, bytes: bytes && Uint8Array.from(bytes) });
    };
    const replyAtEnd = () => reply(new Uint8Array());
    this.cancelPrompt = reply;
    if (process.stdin.readableEnded) replyAtEnd();
    else process.stdin.on("data", reply).on("end", replyAtEnd).resume();
  }

  private serve(request: Request): void {
    const reply = (value: number) => this.post({ kind: "reply", value });
    const terminal = (descriptor: number) => (descriptor === 2 ? process.stderr : process.stdout);
    if (request.kind === "started") this.phase = "running";
    else if (request.kind === "thread") this.startWorker(request.data, request.control);
    else if (request.kind === "listen") this.sockets.listen(request.ip, request.port);
    else if (request.kind === "write") this.sockets.write(request.id, request.bytes, request.isAwaited);
    else if (request.kind === "consumed") this.sockets.consumed(request.id, request.size);
    else if (request.kind === "end") this.sockets.end(request.id, request.how);
    else if (request.kind === "launch") this.command.start(request.words, request.variables, request.isPiped);
    else if (request.kind === "capture") this.captures.start(request);
    else if (request.kind === "endCommand") reply(Number(this.command.end()));
    else if (request.kind === "temporary") this.temporaries[request.exists ? "add" : "delete"](request.path);
    else if (request.kind === "print") terminal(request.descriptor).write(request.bytes, () => reply(0));
    else if (request.kind === "error") this.errors = Buffer.concat([this.errors, request.bytes]).subarray(-ERRORS_KEPT);
    else if (request.kind === "prompt") this.prompt();
    else if (request.kind === "columns") reply(terminal(request.descriptor).columns ?? 0);
    else if (request.kind === "view") this.view = request;
    else this.end(request.status);
  }
}

export function runCommandLine(commandLine: string[]): Promise<RunResult> {
  return new Promise((resolve) => new Run(commandLine, resolve));
}
