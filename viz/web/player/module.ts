// module.ts -- loads the "module", the simulator and the view compiled to WebAssembly, and declares its functions.

import type { WorkStore } from "./work_store";

/** The module that Emscripten builds: its memory, its helpers and the C entry points. */
export interface Slotscope {
  work: WorkStore; // stores the learner's work in the browser; session.ts sets it, and viz/web/work.c calls it
  addSlide(): void; // print.ts sets it, and viz/web/print.c calls it
  HEAPU8: Uint8Array;
  HEAPU16: Uint16Array;
  HEAPU32: Uint32Array;
  HEAPF32: Float32Array;
  UTF8ToString(pointer: number, size?: number): string;
  stringToUTF8(text: string, pointer: number, room: number): void;
  lengthBytesUTF8(text: string): number;
  _malloc(size: number): number;
  _free(pointer: number): void;
  _page_set_options(seedLow: number, seedHigh: number, settings: number, isSeedChosen: number): void;
  _page_open(name: number, bytes: number, size: number): number;
  _page_add_file(name: number, bytes: number, size: number): number;
  _page_open_folder(): number;
  _page_take_copied(): number;
  _page_set_watchdog(isOn: number): void;
  _page_problem(): number;
  _page_script(): number;
  _page_set_paused(isPaused: number): void;
  _page_time_bar(width: number): number;
  _page_time_at(x: number): number;
  _page_seek(seconds: number): void;
  _page_toggle_pause(): void;
  _page_twin(pasted: number): number;
  _page_explain(): number;
  _page_beat(): number;
  _page_show_beat(beat: number): number;
  _page_choose_beat(beat: number): void;
  _page_set_still(isStill: number): void;
  _page_hide_numbers(): void;
  _page_set_course(nextTitle: number, hasPrevious: number): void;
  _page_select_part(json: number): number;
  _page_is_part_done(): number;
  _page_show_cluster(): void;
  _page_introduce(): void;
  _page_crash(name: number): number;
  _page_take_request(): number;
  _page_figure_frame(shape: number): number;
  _page_set_shape(shape: number): void;
  _page_takeaway(index: number, width: number, height: number): number;
  _page_lesson(): number;
  _page_hides_messages(): number;
  _page_hide_messages(): void;
  _page_control_motion(): void;
  _page_switch_branch(): void;
  _page_activate(action: number, argument: number): void;
  _page_select_host(host: number): void;
  _page_slide(stop: number, isReleased: number): void;
  _page_type(text: number): void;
  _page_colors(theme: number): number;
  _page_panel_color(): number;
  _page_theme(): number;
  _page_set_theme(theme: number): void;
  _page_work_attach(linked: number, edition: number): void;
  _page_work_may_show_script(): number;
  _page_work_has_open(): number;
  _page_work_forfeit(): void;
  _page_work_accept_link(): void;
  _page_work_save(): void;
  _page_work_target(): number;
  _page_work_link(): number;
  _page_work_set_name(name: number): void;
  _page_work_hand_in(): void;
  _page_work_finish(row: number): void;
  _page_reach(seconds: number, isPaused: number): void;
  _page_request(): number;
  _page_link_request(request: number): void;
  _page_has_screen(): number;
  _page_fit_stage(width: number, height: number): number;
  _page_panel(x: number, y: number, width: number, height: number, scale: number): number;
  _page_setup(): number;
  _page_restart_free_play(): void;
  _page_edits_text(): number;
  _page_is_typing(): number;
  _page_is_blank(): number;
  _page_print(hidesAnswers: number): number;
  _page_wants_keys(): number;
  _page_keys(): number;
  _page_trace(size: number): number;
  _page_turn(): void;
  _page_time(): number;
  _page_stands(): number;
  _page_is_dirty(): number;
  _page_resize(width: number, height: number, scale: number): void;
  _page_natural_scale(width: number, height: number): number;
  _page_frame(): number;
  _page_stage_color(): number;
  _page_end(): number;
  _page_fit_beside_terminal(width: number, height: number): number;
  _page_terminal(): number;
  _page_terminal_rows(first: number, end: number): number;
  _page_terminal_show_script(showsScript: number): void;
  _page_terminal_toggle_full(): void;
  _page_terminal_toggle_fold(row: number): number;
  _page_terminal_point(row: number): void;
  _page_terminal_copy(fromRow: number, fromByte: number, toRow: number, toByte: number): number;
  _page_terminal_submit(text: number): number;
  _page_terminal_interrupt(): void;
  _page_terminal_end_input(): void;
  _page_terminal_history(back: number): number;
  _page_terminal_complete(before: number): number;
  _page_terminal_suggest(before: number): number;
  _page_terminal_click_inserts(hasLine: number): number;
  _page_terminal_node_word(before: number, host: number): number;
  _page_exam_open(record: number): number;
  _page_exam_act(action: number, argument: number): number;
  _page_exam_set_name(name: number): number;
  _page_exam_set_script(script: number): number;
  _page_exam_trace(size: number): number;
  _page_exam(): number;
  _page_exam_night(theme: number, width: number, height: number): number;
  _page_input(
    kind: number,
    key: number,
    modifiers: number,
    buttons: number,
    flags: number,
    x: number,
    y: number,
    byX: number,
    byY: number,
    fromX: number,
    fromY: number,
    text: number,
  ): number;
}

/** What the module gets when it is created: a callback that measures text, and its WebAssembly code in either form. */
export interface Host {
  textWidth(face: number, size: number, chars: number, count: number): number;
  wasmBinary?: ArrayBuffer;
  instantiateWasm?(imports: WebAssembly.Imports, receive: (instance: WebAssembly.Instance) => void): void;
}

declare global {
  /** Defined by build/web/module.js, which precedes the player in the bundle. */
  function createSlotscope(host: Host): Promise<Slotscope>;
  /** build/web/module.wasm, gzipped and in base64. The bundle defines it between module.js and the player. */
  const slotscopeWasm: string;
}

export function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  const letters = atob(base64),
    bytes = new Uint8Array(letters.length);
  for (let i = 0; i < letters.length; i++) bytes[i] = letters.charCodeAt(i); // Uint8Array.from is far slower
  return bytes;
}

/** Compiles synchronously if the browser allows that for code of this size. Headless Chromium does not wait for a
 * compilation in the background, so it would print or save an empty page. */
async function compileModule(): Promise<WebAssembly.Module> {
  const stream = new Blob([bytesOf(slotscopeWasm)]).stream().pipeThrough(new DecompressionStream("gzip")),
    code = await new Response(stream).arrayBuffer();
  try {
    return new WebAssembly.Module(code);
  } catch {
    return WebAssembly.compile(code);
  }
}

let compiled: WebAssembly.Module | undefined;

export async function startModule(host: Host): Promise<Slotscope> {
  compiled ??= await compileModule();
  const code = compiled;
  return new Promise((resolve, reject) => {
    host.instantiateWasm = (imports, receive) => WebAssembly.instantiate(code, imports).then(receive, reject);
    createSlotscope(host).then(resolve, reject);
  });
}

/** Starts a second module at once, for an event that cannot wait. Emscripten builds it into `host`. */
export function startModuleNow(host: Host): Slotscope {
  host.instantiateWasm = (imports, receive) => receive(new WebAssembly.Instance(compiled!, imports));
  void createSlotscope(host);
  return host as Host & Slotscope;
}

/** Calls `use` with a pointer to a temporary, NUL-terminated UTF-8 copy of the text. */
export function withText<T>(slotscope: Slotscope, text: string, use: (pointer: number) => T): T {
  const room = slotscope.lengthBytesUTF8(text) + 1;
  const pointer = slotscope._malloc(room);
  slotscope.stringToUTF8(text, pointer, room);
  const result = use(pointer);
  slotscope._free(pointer);
  return result;
}

/** Parses the JSON that an entry point has returned. */
export function readJson<T>(slotscope: Slotscope, pointer: number): T {
  return JSON.parse(slotscope.UTF8ToString(pointer)) as T;
}

/** The state of the script, from the JSON of page_script. */
export interface ScriptFacts {
  text?: string; // the script with the user's actions; absent if there are none
  times: (number | null)[]; // when each line of that text first acts, in seconds
  isFreePlay: boolean; // then `text` contains the settings
  line: number; // the line of that text at the moment shown; 0 if none
  changes: number; // how often the user has changed the run by hand, outside the script
  failure: string;
  failedAt: number;
}

export function readScriptFacts(slotscope: Slotscope): ScriptFacts {
  return readJson<ScriptFacts>(slotscope, slotscope._page_script());
}

/** Whether the module has stopped with this error, as it does when memory runs out. */
export function isModuleFailure(error: unknown): boolean {
  return error instanceof WebAssembly.RuntimeError || (error as Error | null)?.name === "ExitStatus";
}

/** Restarts the module. Emscripten builds it into the object that it is given, so all references to it stay valid. */
export async function restartModule(slotscope: Slotscope): Promise<void> {
  await startModule(slotscope as Slotscope & Host);
}

/** What is shown: a scenario's text, or the bytes of a trace. */
export interface Run {
  name: string;
  text?: string;
  trace?: Uint8Array;
  seed: bigint;
  settings: Map<string, string>;
}

export function isSameRun(a: Run, b: Run): boolean {
  const key = ({ name, text, seed, settings }: Run): string => JSON.stringify([name, text, `${seed}`, [...settings]]);
  return key(a) === key(b);
}

/** Opens a run. Returns an error message, or "". Unless the seed is chosen, a saved scenario plays its own. */
export function openRun(slotscope: Slotscope, run: Run, isSeedChosen: boolean): string {
  const settings = [...run.settings].map(([name, value]) => `${name}=${value}`).join("\n");
  withText(slotscope, settings, (pointer) =>
    slotscope._page_set_options(Number(run.seed & 0xffffffffn), Number(run.seed >> 32n), pointer, Number(isSeedChosen)),
  );
  const bytes = run.trace ?? new TextEncoder().encode(run.text ?? "");
  const isOpen = withFile(slotscope, run.name, bytes, slotscope._page_open);
  return isOpen ? "" : slotscope.UTF8ToString(slotscope._page_problem());
}

/** Shows a result folder, whose files are in base64, over the run that is open. Returns an error message, or "". */
export function openFolder(slotscope: Slotscope, files: Record<string, string>): string {
  for (const [name, base64] of Object.entries(files))
    if (!withFile(slotscope, name, bytesOf(base64), slotscope._page_add_file)) return `${name} cannot be loaded.`;
  return slotscope.UTF8ToString(slotscope._page_open_folder());
}

/** Calls an entry point with temporary copies of a file's name and bytes. */
function withFile(slotscope: Slotscope, name: string, bytes: Uint8Array, use: Slotscope["_page_open"]): number {
  const pointer = slotscope._malloc(bytes.length + 1);
  slotscope.HEAPU8.set(bytes, pointer);
  const result = withText(slotscope, name, (text) => use(text, pointer, bytes.length));
  slotscope._free(pointer);
  return result;
}
