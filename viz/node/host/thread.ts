// thread.ts -- starts the worker threads, and notices their end.
//
// Node.js announces the end of a worker through the event loop of the thread that has started it. The program's thread
// never returns to its loop, so the main thread starts all workers.
import { type MessagePort, Worker } from "node:worker_threads";

/** The stack of a thread that runs the program. Lua's own limit of nested C calls is reached first. */
const THREAD_LIMITS = { stackSizeMb: 16 };

/** What every worker gets: its job (main.ts), and its connection to the thread that gives it work. */
export interface ThreadData {
  role: "program" | "pool";
  port: MessagePort;
}

/** Calls `onEnd` once, as soon as the thread has ended for any reason or has failed to start. */
export function startThread(data: ThreadData, onEnd: (reason: string) => void): Worker | undefined {
  const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));
  let reason: string | undefined;
  try {
    return new Worker(__filename, { workerData: data, transferList: [data.port], resourceLimits: THREAD_LIMITS })
      .on("error", (error) => {
        reason ??= messageOf(error);
      })
      .on("exit", (status) => onEnd(reason ?? `a thread has exited with status ${status}`));
  } catch (error) {
    setImmediate(onEnd, messageOf(error));
    return undefined;
  }
}

export function describeStartFailure(reason: string): string {
  return `a worker thread cannot be started (${reason}); free some memory, or raise ulimit -v and ulimit -u`;
}
