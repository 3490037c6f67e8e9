// input.ts -- translates keyboard and pointer events to the view's Input (viz/sdl/input.h).
import { element } from "./dom";
import { showKeys } from "./keys";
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
  Repeat = 1,
  Drag = 2,
  Positional = 4,
}

const KEY_FIRST = 0x110000;
const special = [
  ..."Tab Backspace Delete ArrowLeft ArrowRight ArrowUp ArrowDown Home End PageUp PageDown".split(" "),
  ...Array.from({ length: 12 }, (_, i) => `F${i + 1}`),
];
const KEY_PASTE = KEY_FIRST + 1 + special.length;
const keys = new Map<string, number>([
  ["Enter", 13],
  ["Escape", 27],
  ...special.map((name, i): [string, number] => [name, KEY_FIRST + 1 + i]),
]);

/** Keys that are left to the browser. Tab must move the focus on, so that keyboard users are not trapped. */
const ofBrowser = new Set(["Tab", "F5", "F6", "F11", "F12"]);
const DRAG_PX = 4;
const WHEEL_NOTCH = 100;
const FINGER_NOTCH = 50;

interface Point {
  x: number;
  y: number;
}

function send(slotscope: Slotscope, kind: Kind, key: number, modifiers: number, flags: number, text: string): boolean {
  return (
    withText(slotscope, text, (at) => slotscope._page_input(kind, key, modifiers, 0, flags, 0, 0, 0, 0, 0, 0, at)) > 0
  );
}

/** Sends a key to the C code. Returns false if the key is left to the browser. */
export function sendKey(slotscope: Slotscope, event: KeyboardEvent): boolean {
  const special = keys.get(event.key),
    hasAltGraph = event.getModifierState("AltGraph"),
    hasControl = (event.ctrlKey || event.metaKey) && !hasAltGraph;
  if (event.isComposing || ofBrowser.has(event.key) || (event.altKey && !hasAltGraph)) return false;
  if (event.metaKey && slotscope._page_is_typing()) return false; // the C code would also take the browser's Cmd+R
  if (special === undefined && [...event.key].length !== 1) return false;
  // On a keyboard without Latin letters, a shortcut is the letter at the same place of a US keyboard.
  const latin = /^(?![a-z])[\p{L}\p{M}]$/iu.test(event.key) ? /^Key([A-Z])$/.exec(event.code)?.[1] : undefined,
    character = (latin ?? event.key).toLowerCase();
  if (hasControl && character === "v") return false; // the browser then sends a paste event
  const isText = special === undefined && !hasControl,
    flags = (event.repeat ? Flag.Repeat : 0) | (latin && isText ? Flag.Positional : 0),
    key = special ?? character.codePointAt(0)!;
  const isTaken = send(slotscope, isText ? Kind.Text : Kind.Key, key, modifiersOf(event), flags, event.key);
  if (slotscope._page_wants_keys()) showKeys(slotscope);
  if (slotscope._page_is_blank()) showBlank(slotscope);
  return isTaken;
}

/** Covers the page until the next key or click, which does nothing else. */
function showBlank(slotscope: Slotscope): void {
  const cover = Object.assign(element("dialog", "blank"), { ariaLabel: "Blank screen. Press any key." });
  const uncover = (event: Event): void => {
    if (event instanceof KeyboardEvent && (event.repeat || ofBrowser.has(event.key))) return;
    event.preventDefault();
    cover.close();
  };
  cover.addEventListener("keydown", uncover);
  cover.addEventListener("click", uncover);
  cover.addEventListener("close", () => {
    cover.remove();
    send(slotscope, Kind.Key, keys.get("Escape")!, 0, 0, "");
  });
  document.body.append(cover);
  cover.showModal();
}

export function sendPaste(slotscope: Slotscope, text: string): void {
  send(slotscope, Kind.Key, KEY_PASTE, 0, 0, text);
}

/** Sends the change from one text to another as keys, because an on-screen keyboard reports no keys of its own. */
export function sendEdit(slotscope: Slotscope, before: string[], after: string[]): void {
  let kept = 0;
  while (kept < before.length && before[kept] === after[kept]) kept++;
  for (let i = kept; i < before.length; i++) send(slotscope, Kind.Key, keys.get("Backspace")!, 0, 0, "");
  for (const character of after.slice(kept)) send(slotscope, Kind.Text, 0, 0, 0, character);
}

/** Sends the events of a mouse or a finger to the C code, which makes clicks, cuts and moves of slots of them. */
export class Pointer {
  isEnabled = false;
  /** Whether a finger drags as a mouse does. Otherwise it only taps and scrolls. */
  fingerDrags = false;
  private at: Point = { x: -1, y: -1 };
  private from: Point = { x: 0, y: 0 };
  private down: PointerEvent | null = null;
  private isDrag = false;

  /** `place` returns the position of an event in the C code's px. */
  constructor(
    private readonly slotscope: Slotscope,
    private readonly place: (event: MouseEvent) => Point,
  ) {}

  /** `scrolls` returns whether the wheel, and a finger that does not drag, go to the C code instead of the browser. */
  listen(area: HTMLElement, scrolls: () => boolean): void {
    area.addEventListener("pointerdown", (event) => this.onDown(event));
    area.addEventListener("pointermove", (event) => this.onMove(event, area, scrolls()));
    area.addEventListener("pointerup", (event) => this.onUp(event));
    area.addEventListener("pointercancel", (event) => this.cancel(event));
    area.addEventListener("pointerleave", (event) => this.down || this.send(Kind.Leave, event));
    area.addEventListener("wheel", (event) => scrolls() && this.onWheel(event), { passive: false });
  }

  private send(kind: Kind, event: MouseEvent, wheel?: Point): void {
    const at = this.place(event),
      by = wheel ?? { x: at.x - this.at.x, y: at.y - this.at.y };
    const state = [modifiersOf(event), Number(this.down !== null), this.isDrag ? Flag.Drag : 0] as const;
    this.at = at;
    if (this.isEnabled)
      this.slotscope._page_input(kind, 0, ...state, at.x, at.y, by.x, by.y, this.from.x, this.from.y, 0);
  }

  private drags(event: PointerEvent): boolean {
    return event.pointerType !== "touch" || this.fingerDrags;
  }

  private onDown(event: PointerEvent): void {
    if (!this.isEnabled || !event.isPrimary || event.button !== 0) return;
    this.down = event;
    this.isDrag = false;
    this.at = this.from = this.place(event);
    if (this.drags(event)) this.send(Kind.MouseDown, event);
  }

  private onMove(event: PointerEvent, area: HTMLElement, scrolls: boolean): void {
    if (!event.isPrimary) return;
    if (this.down && event.buttons === 0) this.cancel(event);
    const { down } = this;
    if (down && !this.isDrag && Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) > DRAG_PX) {
      this.isDrag = true;
      // Not earlier, because a node's button gets no click from a captured pointer.
      if (this.drags(event)) area.setPointerCapture(event.pointerId);
    }
    if (this.drags(event)) this.send(Kind.MouseMove, event);
    else if (scrolls) this.send(Kind.Wheel, event, { x: 0, y: (this.place(event).y - this.at.y) / FINGER_NOTCH });
  }

  private onUp(event: PointerEvent): void {
    if (event.pointerId !== this.down?.pointerId) return;
    // A button handles its own click, and a finger that has scrolled has not tapped.
    const isUsed = this.isDrag ? this.drags(event) : !(event.target as Element).matches("button");
    if (isUsed) {
      if (!this.drags(event)) this.send(Kind.MouseDown, event);
      this.down = null;
      this.send(Kind.MouseUp, event);
    }
    this.cancel(event);
  }

  /** A move without a button ends any gesture without an effect. */
  private cancel(event: PointerEvent): void {
    this.down = null;
    this.isDrag = false;
    this.send(Kind.MouseMove, event);
  }

  private onWheel(event: WheelEvent): void {
    if (event.ctrlKey || event.deltaY === 0) return; // the browser zooms, or scrolls sideways
    const notch = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? WHEEL_NOTCH : 3;
    this.send(Kind.Wheel, event, { x: 0, y: -event.deltaY / notch });
    event.preventDefault();
  }
}

function modifiersOf(event: KeyboardEvent | MouseEvent): number {
  return (event.shiftKey ? 1 : 0) | (event.ctrlKey || event.metaKey ? 2 : 0) | (event.altKey ? 4 : 0);
}
