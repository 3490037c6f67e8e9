// sockets.ts -- the main thread's side of the streams that streams.ts offers to the program.
import { createServer, type Server, Socket } from "node:net";
import type { Readable, Writable } from "node:stream";
import type { Notice, Reply } from "./channel.ts";
import { codeOf, ERRNO, errnoOf } from "./errors.ts";
import { EOF, REPORT_SIZE, RESET, SHUT_DOWN } from "./streams.ts";

const UNREAD_MAX = 16 * REPORT_SIZE; // a stream is paused while the program has not read so many bytes

interface Stream {
  input: Readable;
  output: Writable;
  unread: number;
  /** The bytes that were sent, but not yet reported to the program. */
  sent: number;
}

export class Sockets {
  private readonly listeners = new Map<number, Server>();
  private readonly streams = new Map<number, Stream>();
  private lastId = 0;

  constructor(private readonly post: (message: Notice | Reply) => void) {}

  add(id: number, input: Readable, output: Writable): void {
    const stream = { input, output, unread: 0, sent: 0 };
    this.streams.set(id, stream);
    input.on("data", (data: Buffer) => {
      this.post({ kind: "input", id, input: Uint8Array.from(data) });
      stream.unread += data.length;
      if (stream.unread > UNREAD_MAX) input.pause();
    });
    input.on("end", () => this.post({ kind: "input", id, input: EOF }));
    input.on("error", () => this.post({ kind: "input", id, input: -ERRNO.ECONNRESET }));
    output.on("error", () => this.post({ kind: "broken", id }));
  }

  listen(ip: string, port: number): void {
    const listener = ++this.lastId;
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
      const id = ++this.lastId;
      this.post({
        kind: "accepted",
        listener,
        id,
        ip: socket.remoteAddress ?? "0.0.0.0",
        port: socket.remotePort ?? 0,
      });
      this.add(id, socket, socket);
    });
    server.on("error", (error) => {
      if (!this.listeners.has(listener)) this.post({ kind: "reply", value: -errnoOf(codeOf(error)) });
    });
    server.listen(port, ip, () => {
      this.listeners.set(listener, server);
      this.post({ kind: "reply", value: (server.address() as { port: number }).port, id: listener });
    });
  }

  write(id: number, bytes: Uint8Array, isAwaited: boolean): void {
    const stream = this.streams.get(id);
    stream?.output.write(bytes, (error) => {
      stream.sent += bytes.length;
      if (error) return this.post({ kind: "broken", id });
      if (!isAwaited && stream.sent < REPORT_SIZE) return;
      this.post({ kind: "sent", id, size: stream.sent });
      stream.sent = 0;
    });
  }

  consumed(id: number, size: number): void {
    const stream = this.streams.get(id);
    if (!stream) return;
    stream.unread -= size;
    if (stream.unread <= UNREAD_MAX) stream.input.resume();
  }

  end(id: number, how: number): void {
    const output = this.streams.get(id)?.output;
    if (how === SHUT_DOWN) {
      output?.end();
      return;
    }
    this.listeners.get(id)?.close();
    this.listeners.delete(id);
    this.streams.delete(id);
    if (!(output instanceof Socket) || output.destroyed) return;
    if (how === RESET && (!output.writableEnded || output.writableFinished)) output.resetAndDestroy();
    else output.destroySoon();
  }
}
