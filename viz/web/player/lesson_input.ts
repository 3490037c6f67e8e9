// lesson_input.ts -- passes keys and swipes in lesson mode to the C code, except for keys that an HTML control needs.
import { sendKey } from "./input";
import type { Slotscope } from "./module";

const SWIPE_PX = 48;
const remoteKeys = new Set(["PageDown", "PageUp"]);
/** Keys for the desktop program only: to count a class's show of hands, blank the screen, list the keys and quit. */
const windowKeys = new Set(["a", "b", ".", "?", "F1", "q"]);

export function belongsToControl(event: KeyboardEvent): boolean {
  const target = event.target as Element;
  if (target.closest("dialog, .own-keys")) return true;
  if (remoteKeys.has(event.key)) return false;
  if (target.matches("input[type=range]")) return /^(Arrow|Home|End)/.test(event.key);
  if (target.matches("input")) return event.key !== "Enter";
  if (target.matches(".content") && /^Arrow(Up|Down)/.test(event.key)) return true;
  return (event.key === "Enter" || event.key === " ") && target.matches("button:not([aria-disabled=true]), a, summary");
}

/** Up and Down move through the buttons of an open menu. */
export function moveInPopup(event: KeyboardEvent): boolean {
  const target = event.target as HTMLElement,
    all = target.closest(".popup")?.querySelectorAll<HTMLElement>("button, a") ?? [],
    rows = [...all].filter((row) => row.offsetHeight > 0);
  if (rows.length === 0 || !/^Arrow(Up|Down)$/.test(event.key)) return false;
  rows.at((rows.indexOf(target) + (event.key === "ArrowUp" ? -1 : 1)) % rows.length)?.focus();
  return true;
}

/** Focuses a field, so that the browser types the key into it. As in the window, the user need not select it first. */
function typeInto(field: HTMLInputElement): void {
  field.focus();
  field.setSelectionRange(field.value.length, field.value.length);
}

/** `closeMenu` returns whether a menu of the page was open, and `takeKey` whether the terminal takes the key. */
export function listenToKeys(
  slotscope: Slotscope,
  root: HTMLElement,
  closeMenu: () => boolean,
  takeKey: (event: KeyboardEvent) => boolean,
): void {
  document.addEventListener("keydown", (event) => {
    if (!root.isConnected || belongsToControl(event) || takeKey(event) || event.ctrlKey || event.altKey) return;
    const field = root.querySelector<HTMLInputElement>(".field input");
    if (field && !event.metaKey && /^(\S|Backspace)$/u.test(event.key)) return typeInto(field);
    if (windowKeys.has(event.key.length === 1 ? event.key.toLowerCase() : event.key)) return;
    const primary = event.key === "Enter" ? root.querySelector<HTMLElement>(".button.primary") : null;
    if (primary) primary.click();
    else if (event.key === "Enter" && (event.target as Element).matches("input")) return;
    else if (!moveInPopup(event) && !(event.key === "Escape" && closeMenu()) && !sendKey(slotscope, event)) return;
    event.preventDefault();
  });
}

/** Makes a swipe on a touch screen act as the button Next or Back. */
export function listenToSwipes(root: HTMLElement): void {
  let start: PointerEvent | null = null;
  root.addEventListener("pointerdown", (event) => {
    const isFinger = event.pointerType !== "mouse" && event.isPrimary;
    start = isFinger && !(event.target as Element).matches("input, .track *, .with-terminal *") ? event : null;
  });
  root.addEventListener("pointerup", (event) => {
    if (start?.pointerId !== event.pointerId) return;
    const [x, y] = [event.clientX - start.clientX, event.clientY - start.clientY];
    if (Math.abs(x) >= SWIPE_PX && Math.abs(x) > 2 * Math.abs(y))
      root.querySelector<HTMLElement>(x < 0 ? "nav .next" : "nav .back")?.click();
  });
}
