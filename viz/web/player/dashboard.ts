// dashboard.ts -- the dashboard in a page: the picture, the script, and the same in words.
import { button, element, link } from "./dom";
import { Editor } from "./editor";
import { InputSource } from "./input";
import { type Slotscope, withText } from "./module";
import { showNotices } from "./notices";
import { Painter } from "./painter";
import { Phone } from "./phone";
import type { RunData, Session, View } from "./session";

/** As in page.css. */
const phoneSized = matchMedia("(max-width: 900px), (max-height: 480px)");
const REACH_MS = 30; // of computing at once on the way to a moment

export class Dashboard implements View {
  readonly root = element("div", "dashboard");
  private readonly slotscope: Slotscope;
  private readonly canvas = element("canvas", "picture");
  private readonly context = this.canvas.getContext("2d", { alpha: false })!;
  private readonly painter: Painter;
  private readonly input: InputSource;
  private readonly words = element("dl", "words");
  private readonly status = element("p", "status");
  private readonly left = element("section", "left");
  private readonly progress = element("div", "progress");
  private readonly phone: Phone;
  private editor: Editor | null = null;
  private scale = 0; // of the type; 0: as the size suggests
  private wanted = -1; // a moment on the way to which the run is
  private wordsDue = 0;

  constructor(
    private readonly session: Session,
    copyLink: () => void,
  ) {
    this.slotscope = session.slotscope;
    this.painter = new Painter(this.slotscope, this.context);
    this.input = new InputSource(this.slotscope, this.canvas, () => this.saySoon());
    this.phone = new Phone(this.slotscope, this.input, (seconds) => this.reach(seconds));
    this.build(copyLink);
    new ResizeObserver(() => this.resize()).observe(this.canvas);
  }

  enter(): void {
    this.resize();
    this.canvas.focus({ preventScroll: true });
  }

  // --- the parts of the page ---

  private build(copyLink: () => void): void {
    const { data, index } = this.session;
    const header = element("header", "bar"),
      main = element("main", "parts"),
      right = element("section", "right");
    const name = element("div", "name"),
      tools = element("nav", "tools");
    name.append(element("p", "kind", data.name.replace(/\.lua$/, "")), element("h1", "", data.title));
    header.append(name, element("p", "promise", "Runs in your browser. No data is sent."), tools);
    if (index) tools.append(link("All lessons", index.href));
    if (data.guide) tools.append(link("Guide", data.guide));
    // A page of many beside one player would be alone without it.
    if (document.querySelector("script[src]") === null) tools.append(button("Save as a file", () => this.save()));
    tools.append(
      button("Copy link to this moment", copyLink),
      button("Full screen", () => void right.requestFullscreen().then(() => this.canvas.focus())),
      button("Licenses", showNotices),
    );
    this.canvas.tabIndex = 0;
    this.canvas.setAttribute("role", "application");
    this.canvas.setAttribute("aria-label", "The cluster. F1 lists the keys, Tab leaves the picture.");
    this.canvas.setAttribute("aria-describedby", "in-words");
    this.progress.append(
      element("p", "", "Simulating up to this moment."),
      button("Stop here", () => this.stopSeeking()),
    );
    this.progress.hidden = true;
    right.append(this.canvas, this.progress);
    if (data.text !== undefined) this.buildScript(data.text);
    const panel = element("section", "panel words-panel");
    panel.id = "in-words";
    panel.append(element("h2", "", "Text description"), this.words);
    this.status.setAttribute("role", "status");
    this.left.append(panel);
    main.append(this.left, right);
    this.root.append(header, this.phone.head, main, this.phone.side, this.phone.bar);
  }

  private buildScript(text: string): void {
    const panel = element("section", "panel script-panel"),
      place = element("div", "editor"),
      row = element("div", "row");
    const again = button("Run again", () => this.runAgain());
    again.title = "Ctrl Enter";
    row.append(again, this.status);
    panel.append(element("h2", "", "Script"), place, row);
    this.left.append(panel);
    this.editor = new Editor(place, text, () => this.runAgain());
  }

  // --- the run ---

  /** The old picture stays until the new run is there; a mistake stops nothing. */
  private runAgain(): void {
    this.showProblem(this.session.open({ ...this.session.run, text: this.editor?.text }));
    this.resize();
  }

  showProblem(problem: string): void {
    const told = this.editor?.showMistake(problem);
    this.status.textContent = problem === "" ? "" : told ? `Error in line ${told.line}: ${told.words}` : problem;
    this.status.classList.toggle("danger", problem !== "");
  }

  reach(seconds: number): void {
    this.wanted = seconds;
  }

  stopSeeking(): void {
    this.wanted = -1;
    this.progress.hidden = true;
  }

  /** A part of the way to the wanted moment; false if there is none. */
  seek(): boolean {
    if (this.wanted < 0) return false;
    const end = performance.now() + REACH_MS;
    let isUnderWay = true;
    while (isUnderWay && performance.now() < end) isUnderWay = this.slotscope._page_reach(this.wanted) !== 0;
    this.progress.hidden = !isUnderWay;
    if (!isUnderWay) this.wanted = -1;
    return true;
  }

  /** The page as it came, with the script as it is now. */
  private save(): void {
    const copy = new DOMParser().parseFromString(`<!doctype html>${pristine}`, "text/html");
    const data: RunData = {
      ...this.session.data,
      text: this.editor?.text,
      seed: String(this.session.run.seed),
      settings: Object.fromEntries(this.session.run.settings),
    };
    copy.getElementById("run")!.textContent = JSON.stringify(data).replaceAll("<", "\\u003c");
    const link = element("a", "");
    link.href = URL.createObjectURL(
      new Blob([`<!doctype html>${copy.documentElement.outerHTML}`], { type: "text/html" }),
    );
    link.download = `${this.session.data.name.replace(/\.lua$/, "")}.html`;
    link.click();
    URL.revokeObjectURL(link.href);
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
    const isPhone = phoneSized.matches;
    this.slotscope._page_set_bare(Number(isPhone));
    const natural = isPhone ? 1 : this.slotscope._page_natural_scale(clientWidth, clientHeight);
    const scale = this.scale || natural;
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
    this.painter.paint(list, slotscope._page_stage_color(), this.input.scale * (window.devicePixelRatio || 1));
    if (phoneSized.matches) this.phone.show(this.headline());
    if (now > this.wordsDue || slotscope._page_stands()) this.say(now);
  }

  private headline(): string {
    return this.slotscope
      .UTF8ToString(this.slotscope._page_words())
      .split("\n", 1)[0]!
      .replace(/^\tAt [\d.]+ s /, "");
  }

  /** Chooses a node, and what is typed next is about it. */
  private choose(name: string): void {
    withText(this.slotscope, name, (pointer) => this.slotscope._page_choose(pointer));
    this.canvas.focus({ preventScroll: true });
  }

  /** Where a node stands, in CSS px from the picture's corner. */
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
    // New sentences are read out at pauses only.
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
    const problem = this.slotscope.UTF8ToString(this.slotscope._page_problem());
    if (problem !== "" && this.status.textContent === "") this.showProblem(problem);
  }
}

const pristine = document.documentElement.outerHTML; // before the page is built
