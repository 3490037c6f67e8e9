// streams.ts -- the program's side of sockets and of the user's command. The main thread has the real ones.
import type { Channel, Notice } from "./channel.ts";
import { ERRNO } from "./errors.ts";
import type { Memory } from "./memory.ts";

export const COMMAND = -1;
export const EOF = -4095;
export const [SHUT_DOWN, CLOSE, RESET] = [0, 1, 2];
/** Each side reports its progress after so many bytes, so that neither runs far ahead of the other. */
export const REPORT_SIZE = 64 * 1024;

interface Stream {
  inputs: (Uint8Array | number)[];
  accepted: Extract<Notice, { kind: "accepted" }>[];
  unsent: number;
  consumed: number;
  isBroken: boolean;
}

export class Streams {
  private readonly streams = new Map<number, Stream>();
  private readonly captured: Extract<Notice, { kind: "captured" }>[] = [];
  private status = -1;
  private error = 0;

  constructor(
    private readonly memory: Memory,
    private readonly channel: Channel,
  ) {
    channel.onNotice = (notice) => this.take(notice);
  }

  private add(id: number): void {
    this.streams.set(id, { inputs: [], accepted: [], unsent: 0, consumed: 0, isBroken: false });
  }

  private take(notice: Notice): void {
    if (notice.kind === "ended") {
      ({ status: this.status, error: this.error } = notice);
    } else if (notice.kind === "captured") {
      this.captured.push(notice);
    } else if (notice.kind === "accepted") {
      const listener = this.streams.get(notice.listener);
      listener?.accepted.push(notice);
      if (listener) this.add(notice.id);
      else this.end(notice.id, RESET);
    } else {
      const stream = this.streams.get(notice.id);
      if (!stream) return;
      if (notice.kind === "input") stream.inputs.push(notice.input);
      else if (notice.kind === "sent") stream.unsent -= notice.size;
      else stream.isBroken = true;
    }
  }

  private listen(ip: number, port: number, idAt: number): number {
    const dotted = [24, 16, 8, 0].map((shift) => (ip >>> shift) & 255).join(".");
    const { value, id } = this.channel.ask({ kind: "listen", ip: dotted, port });
    if (id === undefined) return value;
    this.add(id);
    this.memory.setWord(idAt, id);
    return value;
  }

  private accept(listener: number, ipAt: number, portAt: number): number {
    const connection = this.streams.get(listener)?.accepted.shift();
    if (!connection) return -ERRNO.EAGAIN;
    const ip = connection.ip.split(".").reduce((high, part) => 256 * high + Number(part), 0);
    this.memory.setWord(ipAt, ip);
    this.memory.setWord(portAt, connection.port);
    return connection.id;
  }

  private read(id: number, to: number, room: number): number {
    const stream = this.streams.get(id),
      first = stream?.inputs.shift() ?? 0;
    if (!stream || typeof first === "number") return first as number;
    const size = Math.min(first.length, room);
    this.memory.bytes(to, size).set(first.subarray(0, size));
    if (size < first.length) stream.inputs.unshift(first.subarray(size));
    stream.consumed += size;
    if (stream.consumed >= REPORT_SIZE) {
      this.channel.send({ kind: "consumed", id, size: stream.consumed });
      stream.consumed = 0;
    }
    return size;
  }

  private write(id: number, from: number, size: number, isAwaited: number): void {
    const stream = this.streams.get(id);
    if (!stream) return;
    stream.unsent += size;
    this.channel.send({
      kind: "write",
      id,
      bytes: Uint8Array.from(this.memory.bytes(from, size)),
      isAwaited: !!isAwaited,
    });
  }

  private end(id: number, how: number): void {
    if (how !== SHUT_DOWN) {
      for (const waiting of this.streams.get(id)?.accepted ?? []) this.end(waiting.id, RESET);
      this.streams.delete(id);
    }
    this.channel.send({ kind: "end", id, how });
  }

  private launch(words: number, count: number, pairs: number, pairCount: number, isPiped: number): void {
    const texts = this.memory.texts(pairs, pairCount);
    const variables = Object.fromEntries(texts.flatMap((name, i) => (i % 2 ? [] : [[name, texts[i + 1] ?? ""]])));
    this.add(COMMAND);
    this.status = -1;
    this.channel.send({ kind: "launch", words: this.memory.texts(words, count), variables, isPiped: !!isPiped });
  }

  imports(): WebAssembly.ModuleImports {
    return {
      js_listen: this.listen.bind(this),
      js_accept: this.accept.bind(this),
      js_receive: (ms: number) => void this.channel.receive(ms),
      js_is_readable: (id: number) => {
        const stream = this.streams.get(id);
        return stream !== undefined && stream.inputs.length + stream.accepted.length > 0;
      },
      js_read: this.read.bind(this),
      js_write: this.write.bind(this),
      js_unsent: (id: number) => {
        const stream = this.streams.get(id);
        return !stream || stream.isBroken ? -ERRNO.EPIPE : stream.unsent;
      },
      js_end: this.end.bind(this),
      js_launch: this.launch.bind(this),
      js_capture: (
        id: number,
        list: number,
        count: number,
        folder: number,
        at: number,
        size: number,
        seconds: number,
        errorsKept: number,
      ) => {
        const [words, input] = [this.memory.texts(list, count), Uint8Array.from(this.memory.bytes(at, size))];
        this.channel.send({ kind: "capture", id, words, folder: this.memory.text(folder), input, seconds, errorsKept });
      },
      js_await_capture: () => {
        while (!this.captured[0]) this.channel.receive(Number.POSITIVE_INFINITY);
        return this.captured[0].id;
      },
      js_take_capture: (output: number, errors: number) => {
        const first = this.captured.shift();
        if (!first) return -1;
        this.memory.append(output, first.output);
        this.memory.append(errors, first.errors);
        return first.end;
      },
      js_command_status: () => this.status,
      js_command_error: () => this.error,
      js_end_command: () => this.channel.ask({ kind: "endCommand" }).value,
    };
  }
}
