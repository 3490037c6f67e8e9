// memory.ts -- reads and writes the linear memory of the program, and takes copies of it.

/** What the WebAssembly module exports; viz/node/host.h describes the functions that begin with node_. */
export interface Exports {
  memory: WebAssembly.Memory;
  __main_argc_argv(count: number, words: number): number;
  malloc(size: number): number;
  free(at: number): void;
  sbrk(more: number): number;
  fflush(stream: number): number;
  stackSave(): number;
  stackRestore(stack: number): void;
  node_append(text: number, bytes: number, size: number): void;
  node_child(work: number, state: number): number;
  node_work(pool: number, task: number): number;
  node_take(pool: number, task: number, end: number, signal: number, result: number): void;
  node_follows(pool: number, task: number): number;
  node_tick(pool: number): number;
}

/** The whole state of the program at one moment. */
export interface Image {
  bytes: Uint8Array;
  stack: number;
}

export class Memory {
  /** It is set once the module is instantiated, which needs the imports that use this object. */
  exports!: Exports;

  /** The result is a view, which becomes invalid when the memory grows. */
  bytes(at: number, size?: number): Buffer {
    return Buffer.from(this.exports.memory.buffer, at, size);
  }

  word(at: number): number {
    return this.bytes(at, 4).readUInt32LE();
  }

  setWord(at: number, value: number): void {
    this.bytes(at, 4).writeUInt32LE(value >>> 0);
  }

  /** Returns a copy of the C string, which need not be UTF-8. */
  chars(at: number): Uint8Array {
    const rest = this.bytes(at);
    return Uint8Array.from(rest.subarray(0, rest.indexOf(0)));
  }

  text(at: number): string {
    const rest = this.bytes(at);
    return rest.toString("utf8", 0, rest.indexOf(0));
  }

  texts(at: number, count: number): string[] {
    return Array.from({ length: count }, (_, i) => this.text(this.word(at + 4 * i)));
  }

  /** Copies a value into a new C string. */
  allocate(value: string | Uint8Array): number {
    const chars = Buffer.from(value),
      at = this.exports.malloc(chars.length + 1);
    if (at === 0) throw new Error("the program is out of memory");
    this.bytes(at, chars.length + 1)
      .fill(0)
      .set(chars);
    return at;
  }

  lend(value: Uint8Array, use: (at: number) => void): void {
    const at = this.allocate(value);
    use(at);
    this.exports.free(at);
  }

  /** Appends to a Text of the program. */
  append(text: number, value: Uint8Array): void {
    this.lend(value, (at) => this.exports.node_append(text, at, value.length));
  }

  get used(): number {
    return this.exports.sbrk(0) >>> 0;
  }

  /** The copy can be passed to workers without copying it again. */
  save(): Image {
    const bytes = new Uint8Array(new SharedArrayBuffer(this.used));
    bytes.set(this.bytes(0, bytes.length));
    return { bytes, stack: this.exports.stackSave() };
  }

  restore(image: Image): void {
    const missing = image.bytes.length - this.used;
    if (missing > 0) this.exports.sbrk(missing); // grows the memory
    this.bytes(0).set(image.bytes);
    this.exports.stackRestore(image.stack);
  }
}
