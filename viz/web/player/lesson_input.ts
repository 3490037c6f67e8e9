// lesson_input.ts -- passes keys and swipes to the C code, except for keys that an HTML control needs.
import { element } from "./dom";
import { sendEdit, sendKey, sendPaste } from "./input";
import type { Slotscope } from "./module";

const SWIPE_PX = 48;
const remoteKeys = new Set(["PageDown", "PageUp"]);

const isInField = (event: Event): boolean => (event.target as Element).closest("dialog, .own-keys") !== null;

export function belongsToControl(event: KeyboardEvent): boolean {
  const target = event.target as Element;
  if (isInField(event)) return true;
  if (remoteKeys.has(event.key)) return false;
  if (target.matches("input[type=range]")) return /^(Arrow|Home|End)/.test(event.key);
  if (target.matches("input")) return event.key !== "Enter" && !(event.key === "Escape" && target.closest(".actions"));
  if (target.matches(".content, .panel-items") && /^Arrow(Up|Down)/.test(event.key)) return true;
  return (event.key === "Enter" || event.key === " ") && target.matches("button:not([aria-disabled=true]), a, summary");
}

/** The arrow keys move through the buttons of an open menu. */
export function moveInPopup(event: KeyboardEvent): boolean {
  const target = event.target as HTMLElement,
    all = target.closest(".popup")?.querySelectorAll<HTMLElement>("button, a") ?? [],
    rows = [...all].filter((row) => row.offsetHeight > 0);
  if (rows.length === 0 || !event.key.startsWith("Arrow")) return false;
  rows.at((rows.indexOf(target) + (/Up|Left/.test(event.key) ? -1 : 1)) % rows.length)?.focus();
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
    if (!root.isConnected) return;
    const isTyping = slotscope._page_is_typing() !== 0;
    if (isTyping ? isInField(event) : belongsToControl(event) || takeKey(event)) return;
    const field = root.querySelector<HTMLInputElement>(".field input");
    // The key of a request is typed only after "/", which clears it. Otherwise the keys of the run screen apply.
    const awaitsText = field && (field.value === "" || !field.closest(".actions"));
    if (awaitsText && !event.metaKey && !event.ctrlKey && !event.altKey && /^(\S|Backspace)$/u.test(event.key))
      return typeInto(field);
    const isEnter = event.key === "Enter" && !slotscope._page_edits_text(),
      primary = isEnter ? root.querySelector<HTMLElement>(":scope > :is(.content, nav) .button.primary") : null;
    if (primary) primary.click();
    else if (isEnter && (event.target as Element).matches("input")) return;
    else if (!moveInPopup(event) && !(event.key === "Escape" && closeMenu()) && !sendKey(slotscope, event)) return;
    event.preventDefault();
  });
  document.addEventListener("paste", (event) => {
    if (!slotscope._page_is_typing() || isInField(event)) return;
    sendPaste(slotscope, event.clipboardData?.getData("text") ?? "");
    event.preventDefault();
  });
  addKeyboardField(slotscope, root);
}

/** A touch screen shows its keyboard only for a field that a tap has focused. This one stands in for the C code's. */
function addKeyboardField(slotscope: Slotscope, root: HTMLElement): void {
  const field = Object.assign(element("input", "unseen"), { ariaLabel: "Text", autocapitalize: "off" });
  let sent: string[] = [];
  field.style.fontSize = "16px"; // a phone zooms in on a field with smaller text
  field.addEventListener("input", () => {
    sendEdit(slotscope, sent, [...field.value]);
    sent = [...field.value];
  });
  field.addEventListener("blur", () => setTimeout(() => document.activeElement === field || field.remove()));
  field.addEventListener("keyup", () => slotscope._page_edits_text() || root.focus({ preventScroll: true }));
  root.addEventListener("click", () => {
    if (!slotscope._page_edits_text() || !matchMedia("(any-pointer: coarse)").matches) return;
    field.value = "";
    sent = [];
    root.append(field);
    field.focus({ preventScroll: true });
  });
}

/** Makes a swipe on a touch screen act as the button Next or Back. */
export function listenToSwipes(root: HTMLElement): void {
  let start: PointerEvent | null = null;
  root.addEventListener("pointerdown", (event) => {
    const isFinger = event.pointerType !== "mouse" && event.isPrimary;
    start =
      isFinger && !(event.target as Element).matches("input, .track *, .with-panel *, .cutting *, .controls *")
        ? event
        : null;
  });
  root.addEventListener("pointerup", (event) => {
    if (start?.pointerId !== event.pointerId) return;
    const [x, y] = [event.clientX - start.clientX, event.clientY - start.clientY];
    if (Math.abs(x) >= SWIPE_PX && Math.abs(x) > 2 * Math.abs(y))
      root.querySelector<HTMLElement>(x < 0 ? "nav .next" : "nav .back")?.click();
  });
}
