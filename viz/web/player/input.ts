// input.ts -- translates keyboard and pointer events on the canvas to the view's Input (viz/sdl/input.h).
import { copyText } from "./dom";
import { type Slotscope, withText } from "./module";

enum Kind {
  Key = 2,
  Text,
  MouseMove,
  MouseDown,
  MouseUp,
  Wheel,
  Leave = 10,
}
enum Flag {
  DoubleClick = 1,
  Repeat = 2,
  Drag = 4,
}

const KEY_FIRST = 0x110000;
const special = [
  "Tab",
  "Backspace",
  "Delete",
  "ArrowLeft",
  "ArrowRight",
  "ArrowUp",
  "ArrowDown",
  "Home",
  "End",
  "PageUp",
  "PageDown",
  "F1",
  "F2",
  "F3",
  "F4",
  "F5",
  "F6",
  "F7",
  "F8",
  "F9",
  "F10",
  "F11",
  "F12",
];
const keys = new Map<string, number>([
  ["Enter", 13],
  ["Escape", 27],
  ...special.map((name, i): [string, number] => [name, KEY_FIRST + 1 + i]),
]);

/** Keys that are left to the browser. Tab must move the focus on, so that keyboard users are not trapped in the
 * canvas. */
const ofBrowser = new Set(["Tab", "F5", "F11", "F12"]);
const DRAG_PX = 4;
const WHEEL_NOTCH = 100;

interface Point {
  x: number;
  y: number;
}

/** Sends a key to the C code. Returns false if the key is left to the browser. */
export function sendKey(slotscope: Slotscope, event: KeyboardEvent): boolean {
  const special = keys.get(event.key);
  const completes = event.key === "Tab" && !event.shiftKey && slotscope._page_terminal_has_focus();
  if (event.isComposing || (ofBrowser.has(event.key) && !completes) || event.metaKey) return false;
  if (special === undefined && [...event.key].length !== 1) return false;
  const isText = special === undefined && !(event.ctrlKey && !event.getModifierState("AltGraph"));
  const key = special ?? event.key.toLowerCase().codePointAt(0)!,
    flags = event.repeat && !isText ? Flag.Repeat : 0;
  withText(slotscope, isText ? event.key : "", (text) =>
    slotscope._page_input(isText ? Kind.Text : Kind.Key, key, modifiersOf(event), 0, 0, flags, 0, 0, 0, 0, 0, 0, text),
  );
  return true;
}

export class InputSource {
  scale = 1; // CSS px for one logical px of the view
  private at: Point = { x: -1, y: -1 };
  private from: Point = { x: 0, y: 0 };
  private buttons = 0;
  private isDrag = false;
  private lastUp = { time: 0, at: { x: 0, y: 0 } };
  private readonly fingers = new Map<number, Point>();

  constructor(
    private readonly slotscope: Slotscope,
    private readonly canvas: HTMLCanvasElement,
    private readonly changed: () => void,
  ) {
    canvas.addEventListener("keydown", (event) => this.onKey(event));
    document.addEventListener("paste", (event) => this.onPaste(event));
    canvas.addEventListener("pointerdown", (event) => this.onDown(event));
    canvas.addEventListener("pointermove", (event) => this.onMove(event));
    canvas.addEventListener("pointerup", (event) => this.onUp(event));
    canvas.addEventListener("pointercancel", (event) => this.onUp(event));
    canvas.addEventListener("pointerleave", () => this.onLeave());
    canvas.addEventListener("wheel", (event) => this.onWheel(event), { passive: false });
    canvas.addEventListener("contextmenu", (event) => event.preventDefault());
  }

  private send(kind: Kind, event: { modifiers?: number; button?: number; flags?: number; by?: Point }): void {
    const { at, from } = this,
      by = event.by ?? { x: 0, y: 0 };
    this.slotscope._page_input(
      kind,
      0,
      event.modifiers ?? 0,
      event.button ?? 0,
      this.buttons,
      event.flags ?? 0,
      at.x,
      at.y,
      by.x,
      by.y,
      from.x,
      from.y,
      0,
    );
    this.changed();
  }

  private onPaste({ clipboardData }: ClipboardEvent): void {
    if (document.activeElement === this.canvas && clipboardData)
      withText(this.slotscope, clipboardData.getData("text/plain"), (text) =>
        this.slotscope._page_terminal_paste(text),
      );
  }

  private onKey(event: KeyboardEvent): void {
    const { slotscope } = this,
      isPaste = event.ctrlKey && event.key.toLowerCase() === "v";
    if (isPaste || !sendKey(slotscope, event)) return;
    const copied = slotscope.UTF8ToString(slotscope._page_terminal_take_copied());
    if (copied !== "") void copyText(copied);
    event.preventDefault();
    event.stopPropagation();
    this.changed();
  }

  private place(event: MouseEvent): Point {
    const rect = this.canvas.getBoundingClientRect();
    return { x: (event.clientX - rect.left) / this.scale, y: (event.clientY - rect.top) / this.scale };
  }

  private onDown(event: PointerEvent): void {
    this.canvas.focus({ preventScroll: true });
    this.canvas.setPointerCapture(event.pointerId);
    this.fingers.set(event.pointerId, this.place(event));
    if (this.fingers.size > 1) return; // a second finger is for scrolling, and does not click
    this.at = this.from = this.place(event);
    this.isDrag = false;
    const button = [1, 2, 4][event.button] ?? 0;
    const isDouble = event.timeStamp - this.lastUp.time < 400 && distance(this.at, this.lastUp.at) < DRAG_PX;
    this.buttons |= button;
    this.send(Kind.MouseDown, { button, modifiers: modifiersOf(event), flags: isDouble ? Flag.DoubleClick : 0 });
    event.preventDefault();
  }

  private onMove(event: PointerEvent): void {
    const at = this.place(event),
      before = this.fingers.get(event.pointerId);
    if (before) this.fingers.set(event.pointerId, at);
    if (this.fingers.size > 1) {
      if (before) this.send(Kind.Wheel, { by: { x: 0, y: (at.y - before.y) / 20 } });
      return;
    }
    const by = this.at.x < 0 && this.buttons === 0 ? { x: 0, y: 0 } : { x: at.x - this.at.x, y: at.y - this.at.y };
    this.at = at;
    if (this.buttons !== 0 && distance(at, this.from) > DRAG_PX) this.isDrag = true;
    this.send(Kind.MouseMove, { by, modifiers: modifiersOf(event), flags: this.isDrag ? Flag.Drag : 0 });
  }

  private onUp(event: PointerEvent): void {
    const wasAlone = this.fingers.size === 1;
    this.fingers.delete(event.pointerId);
    if (!wasAlone || this.buttons === 0) return;
    const button = [1, 2, 4][Math.max(0, event.button)] ?? 1;
    this.at = this.place(event);
    this.buttons &= ~button;
    this.lastUp = { time: event.timeStamp, at: this.at };
    this.send(Kind.MouseUp, { button, modifiers: modifiersOf(event), flags: this.isDrag ? Flag.Drag : 0 });
    this.isDrag = false;
    if (event.pointerType !== "mouse") this.onLeave(); // a lifted finger does not hover
  }

  private onLeave(): void {
    if (this.buttons !== 0) return; // a drag continues outside the canvas
    this.at = { x: -1, y: -1 };
    this.send(Kind.Leave, {});
  }

  private onWheel(event: WheelEvent): void {
    if (event.ctrlKey) return; // leave Ctrl+wheel to the browser, which zooms the page
    const notch = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? WHEEL_NOTCH : 3;
    this.at = this.place(event);
    this.send(Kind.Wheel, { by: { x: event.deltaX / notch, y: -event.deltaY / notch }, modifiers: modifiersOf(event) });
    event.preventDefault();
  }
}

function modifiersOf(event: KeyboardEvent | MouseEvent): number {
  return (event.shiftKey ? 1 : 0) | (event.ctrlKey ? 2 : 0) | (event.altKey ? 4 : 0);
}

function distance(a: Point, b: Point): number {
  return Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y));
}
