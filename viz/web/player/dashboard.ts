// dashboard.ts -- the dashboard in a page: a canvas, and a text description of it for screen readers.
import { button, element, link, setText } from "./dom";
import { InputSource } from "./input";
import { type Slotscope, withText } from "./module";
import { showNotices } from "./notices";
import { Painter } from "./painter";
import type { Session, View } from "./session";

export class Dashboard implements View {
  readonly root = element("div", "dashboard");
  private readonly slotscope: Slotscope;
  private readonly canvas = element("canvas", "picture");
  private readonly context = this.canvas.getContext("2d", { alpha: false })!;
  private readonly painter: Painter;
  private readonly input: InputSource;
  private readonly words = element("dl", "words");
  private readonly leave = button("", () => this.slotscope._page_leave_dashboard());
  private scale = 0; // the UI scale that the user chose; 0 derives it from the canvas's size
  private wordsDue = 0;

  constructor(
    private readonly session: Session,
    actions: HTMLElement[],
  ) {
    this.slotscope = session.slotscope;
    this.painter = new Painter(this.slotscope, this.context);
    this.input = new InputSource(this.slotscope, this.canvas, () => this.saySoon());
    this.build(actions);
    new ResizeObserver(() => this.resize()).observe(this.canvas);
  }

  enter(): void {
    this.resize();
    this.canvas.focus({ preventScroll: true });
  }

  // --- the parts of the page ---

  private build(actions: HTMLElement[]): void {
    const { data, index } = this.session;
    const header = element("header", "bar"),
      main = element("main", "parts"),
      right = element("section", "right");
    const name = element("div", "name"),
      tools = element("nav", "tools");
    name.append(element("p", "kind", data.name.replace(/\.lua$/, "")), element("h1", "", data.title));
    header.append(name, element("p", "promise", "Runs in your browser. No data is sent."), tools);
    tools.append(this.leave);
    if (index) tools.append(link("All lessons", index.href));
    if (data.guide) tools.append(link("Guide", data.guide));
    tools.append(
      ...actions,
      button("Full screen", () => void right.requestFullscreen().then(() => this.canvas.focus())),
      button("Licenses", showNotices),
    );
    this.canvas.tabIndex = 0;
    this.canvas.setAttribute("role", "application");
    this.canvas.setAttribute(
      "aria-label",
      "The cluster. F1 lists the keys, Tab leaves the picture; in the terminal, press Esc first.",
    );
    this.canvas.setAttribute("aria-describedby", "in-words");
    const panel = element("section", "words-panel");
    panel.id = "in-words";
    panel.tabIndex = 0; // so that the keyboard can scroll it
    panel.append(element("h2", "", "Text description"), this.words);
    right.append(this.canvas);
    main.append(panel, right);
    this.root.append(header, main);
  }

  // --- the picture ---

  private resize(): void {
    const ratio = window.devicePixelRatio || 1,
      { clientWidth, clientHeight } = this.canvas;
    const width = Math.round(clientWidth * ratio),
      height = Math.round(clientHeight * ratio);
    if (width === 0 || height === 0) return;
    this.canvas.width = width;
    this.canvas.height = height;
    const scale = this.scale || this.slotscope._page_natural_scale(clientWidth, clientHeight);
    this.input.scale = scale;
    this.slotscope._page_resize(width, height, scale * ratio);
    this.paint();
  }

  paint(): void {
    const { slotscope } = this,
      now = performance.now();
    if (slotscope._page_wants_size()) {
      this.scale = slotscope._page_next_scale(this.canvas.clientWidth, this.canvas.clientHeight, this.input.scale);
      this.resize();
    }
    const list = slotscope._page_frame();
    setText(this.leave, `Back to ${slotscope.UTF8ToString(slotscope._page_other_view())}`);
    this.painter.paint(list, slotscope._page_stage_color(), this.input.scale * (window.devicePixelRatio || 1));
    if (now > this.wordsDue || slotscope._page_stands()) this.say(now);
  }

  /** Selects a node and focuses the canvas, so that the next keys apply to that node. */
  private choose(name: string): void {
    withText(this.slotscope, name, (pointer) => this.slotscope._page_choose(pointer));
    this.canvas.focus({ preventScroll: true });
  }

  /** Returns the position of a node, in CSS px from the corner of the canvas. */
  placeOf(name: string): { x: number; y: number } | null {
    const at = withText(this.slotscope, name, (pointer) => this.slotscope._page_place(pointer)) >> 2;
    const { HEAPF32 } = this.slotscope,
      { scale } = this.input;
    return at === 0 ? null : { x: HEAPF32[at]! * scale, y: HEAPF32[at + 1]! * scale };
  }

  // --- in words ---

  private saySoon(): void {
    this.wordsDue = 0;
  }

  private say(now: number): void {
    this.wordsDue = now + 500;
    const text = this.slotscope.UTF8ToString(this.slotscope._page_words());
    const lines = text.split("\n").filter((line) => line !== "");
    // A screen reader announces changes only while playback is paused.
    this.words.setAttribute("aria-live", this.slotscope._page_stands() ? "polite" : "off");
    const focused = document.activeElement?.textContent;
    this.words.replaceChildren(
      ...lines.flatMap((line) => {
        const tab = line.indexOf("\t"),
          name = line.slice(0, tab),
          term = element("dt", "");
        const isNode = name !== "" && this.placeOf(name) !== null;
        const choose = isNode ? button(name, () => this.choose(name)) : null;
        if (choose) term.append(choose);
        else term.textContent = name;
        if (choose && focused === name) queueMicrotask(() => choose.focus({ preventScroll: true }));
        return [term, element("dd", "", line.slice(tab + 1))];
      }),
    );
  }
}
