// content.ts -- the texts and controls of a screen (viz/screens/surface/content.h) as HTML.
//
// Elements are reused from frame to frame, so that the focus, a drag, a selection and a browser's translation survive.
import { element, setChildren, setText } from "./dom";
import type { Slotscope } from "./module";
import { withText } from "./module";
import { Painter } from "./painter";
import { runElements, type TextRun } from "./runs";

type TextKind = "sentence" | "premise" | "question" | "heading" | "title" | "text" | "note" | "warning" | "unseen";
type ButtonKind = "choice" | "move" | "button" | "switch" | "menu" | "back" | "next";

export interface Item {
  kind: TextKind | ButtonKind | "takeaway" | "slider" | "field" | "goal" | "hint" | "line" | "row" | "code";
  mark: "" | "primary" | "chosen" | "right" | "wrong";
  runs: TextRun[];
  details?: TextRun[];
  value: string;
  action: number;
  argument: number;
  number: number;
  /** Where a control belongs. The playground leaves out those for the "editor", because it has both panels itself. */
  place: "" | "transport" | "setup" | "editor" | "details" | "work" | "skip";
  opensMenu?: true; // `argument` is the kind of the menu
}

type Activate = (action: number, argument: number) => void;

interface Part {
  root: HTMLElement;
  update(item: Item): void;
}

const TAKEAWAY = { width: 340, height: 184 };
/** Items of these kinds are in the scenario's language, which the page declares. All others are in English. */
const AUTHORED: Item["kind"][] = ["sentence", "premise", "question", "choice", "move", "takeaway", "goal", "hint"];
const FIELD_LENGTH_MAX = 255;
const markSigns: Partial<Record<Item["mark"], [string, string]>> = {
  right: ["\u2713", "Correct answer: "],
  wrong: ["\u2717", "Your answer, which is wrong: "],
};

const goalStates: Partial<Record<Item["mark"], string>> = { right: " (met)", wrong: " (failed)" };

/** The text at the right of a row, such as a time, or the key of a menu's row. */
function valueElements({ value, kind }: Item): HTMLElement[] {
  const made = element("span", "value", value);
  made.ariaHidden = String(kind === "button");
  return value === "" ? [] : [made];
}

function textPart(kind: Item["kind"]): Part {
  const root = element(kind === "title" || kind === "heading" ? "h2" : "p", kind);
  root.dir = "auto";
  if (kind === "code") root.translate = false;
  const update = (item: Item): void => {
    root.classList.toggle("harm", item.mark === "wrong");
    root.replaceChildren(...runElements(item.runs), ...valueElements(item));
    root.classList.toggle("good", item.mark === "right");
    if (kind === "hint") root.prepend(element("b", "", `Hint ${item.number}: `));
  };
  return { root, update };
}

function buttonPart(activate: Activate): Part {
  const root = element("button", "");
  let act = (): void => undefined;
  root.addEventListener("click", () => act());
  const update = (item: Item): void => {
    const label = element("span", "label"),
      [sign, meaning] = markSigns[item.mark] ?? [item.number > 0 ? String(item.number) : "", ""];
    label.append(...runElements(item.runs));
    root.className = `${item.kind} ${item.mark}`;
    root.replaceChildren(label, ...valueElements(item));
    root.dataset.menu = item.opensMenu ? String(item.argument) : "";
    root.ariaHasPopup = item.opensMenu ? "true" : null;
    if (item.kind === "row") root.ariaCurrent = item.mark === "chosen" ? "true" : null;
    if (item.kind === "switch") root.ariaPressed = String(item.mark === "chosen");
    root.setAttribute("aria-disabled", String(item.action === 0));
    act = () => item.action !== 0 && activate(item.action, item.argument);
    if (item.kind !== "choice" && item.kind !== "move") return;
    const badge = element("span", "badge", sign);
    badge.setAttribute("aria-hidden", String(item.kind === "choice"));
    root.prepend(badge, element("span", "unseen", meaning));
    root.setAttribute("aria-pressed", String(item.mark === "chosen" || item.mark === "wrong"));
  };
  return { root, update };
}

function goalPart(): Part {
  const root = element("li", "");
  const update = ({ mark, runs }: Item): void => {
    const label = element("span", "label");
    label.append(...runElements(runs));
    root.dataset.mark = mark;
    root.ariaCurrent = mark === "chosen" || mark === "wrong" ? "step" : null;
    root.replaceChildren(label, element("span", "unseen", goalStates[mark] ?? ""));
  };
  return { root, update };
}

/** A button with a command from a hint. lesson.ts puts the command into the terminal. */
function linePart(): Part {
  const root = element("button", "line");
  const update = ({ value }: Item): void => {
    root.value = value;
    root.replaceChildren(
      element("span", "", "Insert"),
      Object.assign(element("code", "", value), { translate: false }),
    );
  };
  return { root, update };
}

function labelled(kind: string, input: HTMLInputElement): Part {
  const root = element("label", kind),
    name = element("span", "");
  root.append(name, input);
  return { root, update: (item) => setText(name, item.runs.map((run) => run.text).join("")) };
}

function sliderPart(slotscope: Slotscope): Part {
  const input = Object.assign(element("input", ""), { type: "range" }),
    value = element("b", ""),
    part = labelled("slider", input);
  value.setAttribute("aria-hidden", "true");
  part.root.append(value);
  input.addEventListener("input", () => slotscope._page_slide(input.valueAsNumber, 0));
  input.addEventListener("change", () => slotscope._page_slide(input.valueAsNumber, 1));
  const update = (item: Item): void => {
    part.update(item);
    input.max = String(item.number - 1);
    input.value = String(item.argument);
    input.setAttribute("aria-valuetext", item.value);
    value.textContent = item.value;
  };
  return { root: part.root, update };
}

function fieldPart(slotscope: Slotscope): Part {
  const input = Object.assign(element("input", ""), { spellcheck: false, maxLength: FIELD_LENGTH_MAX }),
    part = labelled("field", input);
  input.autocomplete = input.autocapitalize = "off";
  input.addEventListener("input", () => withText(slotscope, input.value, (text) => slotscope._page_type(text)));
  const update = (item: Item): void => {
    part.update(item);
    if (input.value !== item.value) input.value = item.value;
  };
  return { root: part.root, update };
}

function takeawayPart(slotscope: Slotscope): Part {
  const root = element("section", "takeaway"),
    canvas = element("canvas", ""),
    scale = Math.max(2, window.devicePixelRatio);
  canvas.setAttribute("aria-hidden", "true"); // hidden from screen readers: the text beside it says the same
  canvas.width = TAKEAWAY.width * scale;
  canvas.height = TAKEAWAY.height * scale;
  const update = (item: Item): void => {
    const title = element("h3", ""),
      text = element("p", ""),
      list = slotscope._page_takeaway(item.argument, TAKEAWAY.width, TAKEAWAY.height);
    title.append(...runElements(item.runs));
    text.append(...runElements(item.details ?? []));
    root.replaceChildren(canvas, title, text);
    new Painter(slotscope, canvas.getContext("2d")!).paint(list, slotscope._page_panel_color(), scale);
  };
  return { root, update };
}

function createPart(slotscope: Slotscope, { kind, action }: Item, activate: Activate): Part {
  if (kind === "row" && action !== 0) return buttonPart(activate);
  if (kind === "goal") return goalPart();
  if (kind === "line") return linePart();
  if (kind === "slider") return sliderPart(slotscope);
  if (kind === "field") return fieldPart(slotscope);
  if (kind === "takeaway") return takeawayPart(slotscope);
  return ["choice", "move", "button", "switch", "menu", "back", "next"].includes(kind)
    ? buttonPart(activate)
    : textPart(kind);
}

/** Shows items as the children of an element. */
export class ItemList {
  private parts = new Map<string, Part & { shown?: string }>();

  constructor(
    private readonly slotscope: Slotscope,
    readonly root: HTMLElement,
    private readonly activate: Activate = (action, argument) => slotscope._page_activate(action, argument),
  ) {}

  /** `extra` is an additional element, which is inserted before the item at `extra.index`. */
  show(items: Item[], extra?: { root: HTMLElement; index: number }): void {
    const parts: typeof this.parts = new Map(),
      counts = new Map<string, number>(),
      theme = this.slotscope._page_stage_color();
    for (const item of items) {
      const place = counts.get(item.kind) ?? 0,
        key = `${item.kind} ${place} ${item.kind === "row" && item.action !== 0}`,
        shown = theme + JSON.stringify(item);
      const part: Part & { shown?: string } = this.parts.get(key) ?? createPart(this.slotscope, item, this.activate);
      if (!part.shown && AUTHORED.includes(item.kind)) part.root.lang = document.documentElement.lang;
      if (part.shown !== shown) part.update(item);
      part.shown = shown;
      counts.set(item.kind, place + 1);
      parts.set(key, part);
    }
    const children = [...parts.values()].map(({ root }) => root);
    if (extra) children.splice(extra.index, 0, extra.root);
    setChildren(this.root, children);
    this.parts = parts;
  }
}
