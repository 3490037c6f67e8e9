// pool.ts -- implements viz/os/pool.h with threads. Each worker runs a copy of the program's memory, as after a fork.
import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import { type Channel, COUNTER, wake } from "./channel.ts";
import { Files } from "./files.ts";
import { type Image, Memory } from "./memory.ts";
import { type Outcome, Program, SIGABRT } from "./program.ts";
import { describeStartFailure, type ThreadData } from "./thread.ts";

const [DONE, CRASHED, TOO_SLOW] = [0, 1, 2]; // PoolEnd
const SIGXCPU = 24;
const TICK_MS = 200;
/** A limit of CPU time is meant for the native program, which is about so many times faster. */
const SLOWDOWN = 3;

/** Memory of address_space_share, to which the workers write their changes. */
interface Shared {
  at: number;
  bytes: Uint8Array;
}

export interface PoolData extends ThreadData {
  role: "pool";
  code: WebAssembly.Module;
  image: Image;
  pool: number;
  isIsolated: boolean;
  shared?: Shared;
  words: Int32Array;
}

type Report = { kind: "begun" } | { kind: "limited"; seconds: number } | ({ kind: "ended" } & Outcome);

interface Seat {
  port: MessagePort;
  /** The connection to the main thread, which owns the worker (thread.ts). */
  control: MessagePort;
  task?: number;
  /** The task that must follow the one that has just ended (Pool.follows). */
  next?: number;
  hasBegun?: boolean;
  /** Why the worker has ended, if it has. */
  death?: string;
  /** When the task becomes too slow, and the CPU time that it may still use; both in ms. */
  deadline: number;
  cpuLeft: number;
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export class Pool {
  private shared?: { at: number; size: number };

  constructor(
    private readonly code: WebAssembly.Module,
    private readonly memory: Memory,
    private readonly channel: Channel,
  ) {}

  private start(data: Omit<PoolData, "port">): Seat {
    const [tasks, control] = [new MessageChannel(), new MessageChannel()];
    const workerData: PoolData = { ...data, port: tasks.port2 };
    this.channel.send({ kind: "thread", data: workerData, control: control.port2 }, [tasks.port2, control.port2]);
    const never = Number.POSITIVE_INFINITY;
    return { port: tasks.port1, control: control.port1, deadline: never, cpuLeft: never };
  }

  /** Returns how the seat's task has ended, if it has, or the reason why its worker could not begin it. */
  private poll(seat: Seat, limit: number): (Outcome & { end: number }) | string | undefined {
    seat.death ??= receiveMessageOnPort(seat.control)?.message; // first, so that no earlier report is missed
    for (let next = receiveMessageOnPort(seat.port); next; next = receiveMessageOnPort(seat.port)) {
      const report = next.message as Report;
      if (report.kind === "ended") return { ...report, end: report.result ? DONE : CRASHED };
      seat.hasBegun = true;
      if (report.kind === "begun") seat.deadline = performance.now() + 1000 * limit;
      else seat.cpuLeft = 1000 * report.seconds * SLOWDOWN;
    }
    if (seat.death !== undefined) return seat.hasBegun ? { end: CRASHED, signal: SIGABRT } : seat.death;
    if (seat.cpuLeft < 0) return { end: CRASHED, signal: SIGXCPU };
    return performance.now() > seat.deadline ? { end: TOO_SLOW, signal: 0 } : undefined;
  }

  private run(pool: number, jobs: number, count: number, limit: number, isIsolated: number, problem: number): void {
    const { memory, code } = this,
      { words } = this.channel,
      image = memory.save();
    const shared = this.shared && {
      at: this.shared.at,
      bytes: new Uint8Array(new SharedArrayBuffer(this.shared.size)),
    };
    shared?.bytes.set(memory.bytes(shared.at, shared.bytes.length));
    const data = { role: "pool", code, image, pool, isIsolated: !!isIsolated, shared, words } as const;
    const seats = Array.from({ length: Math.min(jobs, count) }, () => this.start(data));
    let failure: string | undefined;
    for (let given = 0, taken = 0, cpu = cpuMs(); taken < count && !memory.exports.node_tick(pool);) {
      // A worker's own CPU time needs the event loop, which is blocked here, so the busy workers are charged equal shares.
      const counter = Atomics.load(words, COUNTER),
        used = cpuMs() - cpu,
        busy = seats.filter((seat) => seat.task !== undefined);
      cpu += used;
      for (const seat of busy) {
        seat.cpuLeft -= used / busy.length;
        const outcome = this.poll(seat, limit),
          task = seat.task as number;
        if (typeof outcome === "string") failure = describeStartFailure(outcome);
        if (typeof outcome !== "object") continue;
        memory.lend(outcome.result ?? new Uint8Array(), (at) =>
          memory.exports.node_take(pool, task, outcome.end, outcome.signal, at),
        );
        taken++;
        seat.task = undefined;
        seat.deadline = seat.cpuLeft = Number.POSITIVE_INFINITY;
        seat.hasBegun = false;
        const next = memory.exports.node_follows(pool, task + 1) ? task + 1 : undefined;
        seat.next = next;
        if (outcome.end === DONE && seat.death === undefined) continue;
        seat.control.postMessage("end");
        if (next || given < count) seats[seats.indexOf(seat)] = { ...this.start(data), next };
      }
      if (failure) break;
      for (const seat of seats.filter((each) => each.task === undefined)) {
        if (!seat.next && given === count) continue;
        seat.task = seat.next ?? given++;
        while (memory.exports.node_follows(pool, given)) given++;
        seat.port.postMessage(seat.task);
      }
      if (taken < count) Atomics.wait(words, COUNTER, counter, TICK_MS);
    }
    for (const seat of seats) seat.control.postMessage("end");
    if (shared) memory.bytes(shared.at).set(shared.bytes);
    if (failure) memory.append(problem, Buffer.from(failure));
  }

  imports(): WebAssembly.ModuleImports {
    return {
      js_pool: this.run.bind(this),
      js_share: (at: number, size: number) => {
        this.shared = at ? { at, size } : undefined;
      },
    };
  }
}

/** Runs the tasks that a Pool sends to this thread. */
export function servePool({ code, image, pool, isIsolated, shared, words, port }: PoolData): void {
  const report = (message: Report) => {
    port.postMessage(message);
    wake(words);
  };
  const memory = new Memory();
  const program = new Program(code, memory, new Files(memory), {
    js_limit_task: (seconds: number, moreMemory: number) => {
      program.memoryLimit = memory.used + moreMemory;
      report({ kind: "limited", seconds });
    },
  });
  let isRestored = false;
  port.on("message", (task: number) => {
    program.memoryLimit = Number.POSITIVE_INFINITY;
    if (!isRestored) memory.restore(image);
    isRestored = !isIsolated;
    const before = shared && Uint8Array.from(shared.bytes);
    if (shared && before) memory.bytes(shared.at).set(before);
    report({ kind: "begun" });
    const outcome = program.attempt(() => memory.exports.node_work(pool, task));
    if (shared && before)
      for (const [i, byte] of memory.bytes(shared.at, before.length).entries())
        if (byte !== before[i]) shared.bytes[i] = byte;
    report({ kind: "ended", ...outcome });
  });
}
