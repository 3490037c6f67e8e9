// channel.ts -- connects the thread that runs the program with the main thread.
//
// The program never returns to an event loop, so it takes messages from its port itself, and sleeps on a shared counter.
import { type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import type { ThreadData } from "./thread.ts";

/** What the program asks of the main thread. A request with `reply` in its comment is answered at once. */
export type Request =
  | { kind: "started" }
  | { kind: "thread"; data: ThreadData; control: MessagePort } // `control` gets the reason of its end; a message ends it
  | { kind: "listen"; ip: string; port: number } // reply: the port or a negative errno, and the ID
  | { kind: "write"; id: number; bytes: Uint8Array; isAwaited: boolean }
  | { kind: "consumed"; id: number; size: number }
  | { kind: "end"; id: number; how: number }
  | { kind: "launch"; words: string[]; variables: Record<string, string>; isPiped: boolean }
  | { kind: "endCommand" } // reply: 1 if a process was left
  | {
      kind: "capture";
      id: number;
      words: string[];
      folder: string;
      input: Uint8Array;
      seconds: number;
      errorsKept: number;
    }
  | { kind: "temporary"; path: string; exists: boolean }
  | { kind: "print"; descriptor: number; bytes: Uint8Array } // reply: nothing
  | { kind: "error"; bytes: Uint8Array } // a copy of what is written to standard error
  | { kind: "prompt" } // reply: the bytes that were typed
  | { kind: "columns"; descriptor: number } // reply: the width of the terminal
  | { kind: "view"; words: string[]; path: string; attributes: string }
  | { kind: "exit"; status: number };

export interface Reply {
  kind: "reply";
  value: number;
  id?: number;
  bytes?: Uint8Array;
}

/** What happens to streams and to the user's command. A negative `input` is UV_EOF or an errno. */
export type Notice =
  | { kind: "accepted"; listener: number; id: number; ip: string; port: number }
  | { kind: "input"; id: number; input: Uint8Array | number }
  | { kind: "sent"; id: number; size: number }
  | { kind: "broken"; id: number }
  | { kind: "captured"; id: number; end: number; output: Uint8Array; errors: Uint8Array }
  | { kind: "ended"; status: number; error: number };

/** The indexes of the shared words. */
export const [COUNTER, CATCHES, SIGNAL] = [0, 1, 2];
export const createSharedWords = (): Int32Array => new Int32Array(new SharedArrayBuffer(12));

/** Wakes the thread that sleeps on these words. */
export function wake(words: Int32Array): void {
  Atomics.add(words, COUNTER, 1);
  Atomics.notify(words, COUNTER);
}

/** The program's end of the connection. */
export class Channel {
  onNotice: (notice: Notice) => void = () => {};

  constructor(
    private readonly port: MessagePort,
    readonly words: Int32Array,
  ) {}

  get signal(): number {
    return Atomics.load(this.words, SIGNAL);
  }

  send(request: Request, transfers: MessagePort[] = []): void {
    this.port.postMessage(request, transfers);
  }

  /** Handles the waiting messages. Without one, it first waits for a message or a signal, for at most `ms`. */
  receive(ms: number): Reply | undefined {
    const count = Atomics.load(this.words, COUNTER);
    let next = receiveMessageOnPort(this.port);
    if (!next && ms > 0) {
      Atomics.wait(this.words, COUNTER, count, ms);
      next = receiveMessageOnPort(this.port);
    }
    for (; next; next = receiveMessageOnPort(this.port)) {
      const message = next.message as Reply | Notice;
      if (message.kind === "reply") return message;
      this.onNotice(message);
    }
    return undefined;
  }

  ask(request: Request): Reply {
    this.send(request);
    for (;;) {
      const reply = this.receive(Number.POSITIVE_INFINITY);
      if (reply) return reply;
    }
  }
}
