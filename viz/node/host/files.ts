// files.ts -- the system calls for files, folders and the terminal.
import * as fs from "node:fs";
import { basename, join, resolve } from "node:path";
import { isatty } from "node:tty";
import type { Channel } from "./channel.ts";
import { codeOf, ERRNO, returningErrno, systemError } from "./errors.ts";
import type { Memory } from "./memory.ts";

export const IS_WINDOWS = process.platform === "win32";
/** The program splits paths at slashes, which Windows accepts too. */
export const withSlashes = (path: string): string => (IS_WINDOWS ? path.replaceAll("\\", "/") : path);
export const sleep = (ms: number): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

const TEMPORARY_PREFIX = ".slotscope.part."; // as in viz/os/output.c
const [O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DIRECTORY] = [0o100, 0o200, 0o1000, 0o2000, 0o200000];
const FIRST_OWN_DESCRIPTOR = 1 << 20; // for folders and duplicates, which Node.js cannot open
const DIRENT_NAME = 19; // the offset of d_name in struct dirent

interface OpenFile {
  descriptor: number;
  /** Node.js cannot seek, so each read and write names its position. Pipes and appended files have none. */
  position?: number;
  folder?: { path: string; entries: string[] };
}

export class Files {
  /** While it is set, nothing is written to standard error. */
  isSilent = false;
  private readonly open = new Map<number, OpenFile>();
  private lastOwn = FIRST_OWN_DESCRIPTOR;
  private typed: Uint8Array = new Uint8Array();

  /** The workers of a pool have no `channel`. */
  constructor(
    private readonly memory: Memory,
    private readonly channel?: Channel,
  ) {}

  private addOwn(file: OpenFile): number {
    this.open.set(++this.lastOwn, file);
    return this.lastOwn;
  }

  /** The main thread removes the temporary files if a signal ends the program. */
  private noteTemporary(path: string, exists: boolean): void {
    if (basename(path).startsWith(TEMPORARY_PREFIX))
      this.channel?.send({ kind: "temporary", path: resolve(path), exists });
  }

  private openPath(path: string, flags: number, mode: number): number {
    if (flags & O_DIRECTORY) return this.addOwn({ descriptor: -1, folder: { path, entries: fs.readdirSync(path) } });
    const pairs = [
      [O_CREAT, fs.constants.O_CREAT],
      [O_EXCL, fs.constants.O_EXCL],
      [O_TRUNC, fs.constants.O_TRUNC],
      [O_APPEND, fs.constants.O_APPEND],
    ] as const;
    const own = pairs.reduce((all, [wanted, flag]) => (flags & wanted ? all | flag : all), flags & 3);
    const descriptor = fs.openSync(path, own, flags & O_CREAT ? this.memory.word(mode) : 0);
    const canSeek = fs.fstatSync(descriptor).isFile() && !(flags & O_APPEND);
    this.open.set(descriptor, { descriptor, position: canSeek ? 0 : undefined });
    if (flags & O_EXCL) this.noteTemporary(path, true);
    return descriptor;
  }

  /** The main thread reads the terminal, so that Ctrl-C can end the wait. */
  private readTerminal(channel: Channel, to: Buffer): number {
    if (this.typed.length === 0) {
      const { bytes } = channel.ask({ kind: "prompt" });
      if (!bytes) throw systemError("EINTR");
      this.typed = bytes;
    }
    const size = Math.min(to.length, this.typed.length);
    to.set(this.typed.subarray(0, size));
    this.typed = this.typed.subarray(size);
    return size;
  }

  private move(file: OpenFile, part: Buffer, writes: boolean): number {
    const { descriptor, position } = file;
    if (writes && descriptor === 2 && this.isSilent) return part.length;
    if (writes && descriptor === 2) this.channel?.send({ kind: "error", bytes: Uint8Array.from(part) });
    if (this.channel && descriptor <= 2 && (IS_WINDOWS || !writes) && isatty(descriptor)) {
      if (!writes) return this.readTerminal(this.channel, part);
      this.channel.ask({ kind: "print", descriptor, bytes: Uint8Array.from(part) }); // the console needs UTF-16
      return part.length;
    }
    for (;;) {
      try {
        if (writes) return fs.writeSync(descriptor, part, 0, part.length, position ?? null);
        return fs.readSync(descriptor, part, 0, part.length, position ?? null);
      } catch (error) {
        if (codeOf(error) === "EOF") return 0; // the end of a pipe on Windows
        if (codeOf(error) !== "EAGAIN") throw error;
        sleep(2);
      }
    }
  }

  /** Reads or writes a list of buffers, as readv and writev do. */
  private transfer(writes: boolean) {
    return returningErrno((descriptor: number, list: number, count: number, result: number) => {
      const file = this.open.get(descriptor) ?? { descriptor };
      let total = 0;
      for (let at = list; at < list + 8 * count; at += 8) {
        const part = this.memory.bytes(this.memory.word(at), this.memory.word(at + 4));
        const size = part.length === 0 ? 0 : this.move(file, part, writes);
        if (file.position !== undefined) file.position += size;
        total += size;
        if (size < part.length || (!writes && size > 0 && file.position === undefined)) break;
      }
      this.memory.setWord(result, total);
    }, 1);
  }

  private seek(descriptor: number, offset: bigint, whence: number, result: number): void {
    const file = this.open.get(descriptor);
    if (file?.position === undefined) throw systemError("ESPIPE");
    file.position = Number(offset) + ([0, file.position][whence] ?? fs.fstatSync(descriptor).size);
    this.memory.bytes(result, 8).writeBigInt64LE(BigInt(file.position));
  }

  private readFolder(descriptor: number, to: number): number {
    const name = this.open.get(descriptor)?.folder?.entries.shift();
    if (name === undefined) return 0;
    const size = (DIRENT_NAME + Buffer.byteLength(name) + 8) & ~7,
      entry = this.memory.bytes(to, size).fill(0);
    entry.writeUInt16LE(size, 16);
    entry.write(name, DIRENT_NAME);
    return size;
  }

  /** Copies a path with its NUL, and returns its length. */
  private putPath(path: string, to: number, room: number): number {
    const chars = Buffer.from(`${withSlashes(path)}\0`);
    if (chars.length > room) throw systemError("ERANGE");
    return chars.copy(this.memory.bytes(to, room)) - 1;
  }

  private remove(path: string): void {
    fs.unlinkSync(path);
    this.noteTemporary(path, false);
  }

  /** A virus scanner on Windows holds a new file for a moment. */
  private rename(from: string, to: string): void {
    for (let tries = IS_WINDOWS ? 20 : 1; ; sleep(50)) {
      try {
        fs.renameSync(from, to);
        break;
      } catch (error) {
        if (--tries === 0 || !["EPERM", "EBUSY"].includes(codeOf(error) ?? "")) throw error;
      }
    }
    this.noteTemporary(from, false);
  }

  imports(): WebAssembly.ModuleImports {
    const { memory } = this,
      call = returningErrno,
      text = (at: number) => memory.text(at);
    return {
      __syscall_open: call((path: number, flags: number, mode: number) => this.openPath(text(path), flags, mode)),
      fd_close: call((descriptor: number) => {
        this.open.delete(descriptor);
        if (descriptor < FIRST_OWN_DESCRIPTOR) fs.closeSync(descriptor);
      }, 1),
      fd_read: this.transfer(false),
      fd_write: this.transfer(true),
      fd_seek: call(this.seek.bind(this), 1),
      fd_sync: call((descriptor: number) => fs.fsyncSync(descriptor), 1),
      fd_fdstat_get: (descriptor: number, to: number) => {
        memory.bytes(to, 24).fill(0)[0] = isatty(descriptor) ? 2 : 4; // a character device, or a regular file
        return 0;
      },
      __syscall_fcntl64: () => 0,
      __syscall_ioctl: (descriptor: number, _: number, rest: number) => {
        if (!this.channel || !isatty(descriptor)) return -ERRNO.ENOTTY;
        const columns = this.channel.ask({ kind: "columns", descriptor }).value; // only TIOCGWINSZ is used
        memory.bytes(memory.word(rest), 4).writeUInt16LE(columns, 2);
        return 0;
      },
      __syscall_getdents64: this.readFolder.bind(this),
      __syscall_faccessat: call((_: number, path: number, mode: number) => fs.accessSync(text(path), mode)),
      __syscall_mkdir: call((path: number, mode: number) => fs.mkdirSync(text(path), mode)),
      __syscall_rmdir: call((path: number) => fs.rmdirSync(text(path))),
      __syscall_unlink: call((path: number) => this.remove(text(path))),
      __syscall_unlinkat: call((folder: number, name: number) =>
        this.remove(join(this.open.get(folder)?.folder?.path ?? ".", text(name))),
      ),
      __syscall_rename: call((from: number, to: number) => this.rename(text(from), text(to))),
      __syscall_link: call((from: number, to: number) => fs.linkSync(text(from), text(to))),
      __syscall_fchmod: call((descriptor: number, mode: number) => fs.fchmodSync(descriptor, mode)),
      __syscall_chmod: call((path: number, mode: number) => fs.chmodSync(text(path), mode)),
      __syscall_readlink: call((path: number, to: number, room: number) =>
        this.putPath(text(path) === "/proc/self/exe" ? __filename : fs.readlinkSync(text(path)), to, room),
      ),
      __syscall_getcwd: call((to: number, room: number) => this.putPath(process.cwd(), to, room) + 1),
      js_realpath: call((path: number, to: number, room: number) =>
        this.putPath(fs.realpathSync.native(text(path)), to, room),
      ),
      js_umask: () => process.umask(),
      js_duplicate: call((descriptor: number) => {
        if (descriptor >= 0) fs.fstatSync(descriptor); // a negative one is a socket (viz/node/uv.c)
        return this.addOwn({ descriptor });
      }),
      js_stat: call((path: number, descriptor: number, followsLinks: number, to: number) => {
        const about = path
          ? (followsLinks ? fs.statSync : fs.lstatSync)(text(path), { bigint: true })
          : fs.fstatSync(this.open.get(descriptor)?.descriptor ?? descriptor, { bigint: true });
        const fields = [about.dev, about.ino, about.mode, about.size, about.mtimeNs];
        for (const [i, field] of fields.entries())
          memory.bytes(to + 8 * i, 8).writeBigUInt64LE(BigInt.asUintN(64, field));
      }),
    };
  }
}
