// program.ts -- instantiates the program in the present thread, and provides the system calls that concern processes.
import { createRequire } from "node:module";
import { availableParallelism } from "node:os";
import { returningErrno } from "./errors.ts";
import { type Files, sleep } from "./files.ts";
import type { Exports, Memory } from "./memory.ts";

export const SIGABRT = 6;

/** Unwinds the program's stack when it calls exit. */
class Exit {
  constructor(readonly status: number) {}
}

/** The result of work that a native program does in a child. It has none after an exit, whose `signal` is 0. */
export interface Outcome {
  result?: Uint8Array;
  signal: number;
}

interface RuntimeOptions {
  instantiateWasm(imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void): object;
}

export class Program {
  /** The memory cannot grow beyond this size. */
  memoryLimit = Number.POSITIVE_INFINITY;

  constructor(
    code: WebAssembly.Module,
    private readonly memory: Memory,
    private readonly files: Files,
    more: WebAssembly.ModuleImports,
  ) {
    // Emscripten's runtime provides longjmp, clocks and the growth of the memory.
    const createRuntime = createRequire(__filename)("./runtime.cjs") as (options: RuntimeOptions) => void;
    createRuntime({
      instantiateWasm: (imports, done) => {
        const env = imports.env as WebAssembly.ModuleImports,
          grow = env.emscripten_resize_heap as (size: number) => boolean;
        Object.assign(env, files.imports(), this.imports(), more, {
          emscripten_resize_heap: (size: number) => size >>> 0 <= this.memoryLimit && grow(size),
        });
        const instance = new WebAssembly.Instance(code, imports);
        memory.exports = instance.exports as unknown as Exports;
        done(instance);
        return instance.exports;
      },
    });
  }

  /** Runs main, and returns the exit status. */
  run(words: string[]): number {
    const { memory } = this,
      list = memory.exports.malloc(4 * (words.length + 1));
    for (const [i, at] of [...words.map((word) => memory.allocate(word)), 0].entries())
      memory.setWord(list + 4 * i, at);
    try {
      return memory.exports.__main_argc_argv(words.length, list);
    } catch (error) {
      if (!(error instanceof Exit)) throw error;
      memory.exports.fflush(0);
      return error.status;
    }
  }

  /** Calls a function that returns a C string. Afterwards, a program without a result must be restored or discarded. */
  attempt(work: () => number): Outcome {
    try {
      return { result: this.memory.chars(work()), signal: 0 };
    } catch (error) {
      return { signal: error instanceof Exit ? 0 : SIGABRT };
    }
  }

  private runChild(work: number, state: number, isSilent: number, text: number): number {
    const image = this.memory.save(),
      wasSilent = this.files.isSilent;
    this.files.isSilent ||= !!isSilent;
    const { result, signal } = this.attempt(() => this.memory.exports.node_child(work, state));
    this.files.isSilent = wasSilent;
    this.memory.restore(image);
    if (result) this.memory.append(text, result);
    return result ? 0 : signal || -1;
  }

  private imports(): WebAssembly.ModuleImports {
    const exit = (status: number) => {
      throw new Exit(status);
    };
    return {
      exit,
      proc_exit: exit,
      abort: () => {
        throw new Error("the program has aborted");
      },
      js_getenv: (name: number) => {
        const value = process.env[this.memory.text(name)];
        return value === undefined ? 0 : this.memory.allocate(value);
      },
      js_pid: () => process.pid,
      js_probe_process: returningErrno((pid: number) => process.kill(pid, 0)),
      js_cores: availableParallelism,
      js_sleep: sleep,
      js_signal: () => 0,
      js_child: this.runChild.bind(this),
    };
  }
}
