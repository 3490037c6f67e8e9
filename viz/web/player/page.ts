// page.ts -- a run in a page: the picture, the script, the same in words.
//
// The page is made of one element with the run as JSON (viz/cli/page.c writes it) and this player. Nothing is fetched and
// nothing is sent.
import { readAddress, writeAddress } from "./address";
import { button, element } from "./dom";
import { Editor } from "./editor";
import { createMeasure, loadFonts } from "./fonts";
import { InputSource } from "./input";
import { Lesson } from "./lesson";
import { bytesOf, openRun, type Run, readModule, type Slotscope, withText } from "./module";
import { Painter } from "./painter";
import { Phone } from "./phone";

declare global {
  const slotscopeNotices: string; // build.mjs puts it before the bundle
  interface Window {
    /** For whoever looks behind the page, as its test does. */
    slotscope: Slotscope & {
      placeOf(name: string): { x: number; y: number } | null;
      frameTimes(count: number): Promise<number[]>;
    };
  }
}

interface RunData {
  name: string;
  title: string;
  text?: string;
  trace?: string;
  seed: string;
  settings: Record<string, string>;
  from: number;
  beat?: number; // absent: the page opens in the dashboard
  guide?: string;
}

/** As in page.css. */
const phoneSized = matchMedia("(max-width: 900px), (max-height: 480px)");
const REACH_MS = 30; // of computing at once on the way to a moment

class Page {
  private readonly canvas = element("canvas", "picture");
  private readonly context = this.canvas.getContext("2d", { alpha: false })!;
  private readonly painter: Painter;
  private readonly input: InputSource;
  private readonly words = element("dl", "words");
  private readonly status = element("p", "status");
  private readonly left = element("section", "left");
  private readonly progress = element("div", "progress");
  private readonly phone: Phone;
  private readonly lesson: Lesson;
  private readonly showPanel = button("", () => this.setPanel(!document.body.classList.contains("with-panel")));
  private editor: Editor | null = null;
  private scale = 0; // of the type; 0: as the size suggests
  private wanted = -1; // a moment on the way to which the run is
  private wordsDue = 0;
  private said = "";

  constructor(
    private readonly slotscope: Slotscope,
    private readonly data: RunData,
    private run: Run,
  ) {
    this.painter = new Painter(slotscope, this.context);
    this.input = new InputSource(slotscope, this.canvas, () => this.saySoon());
    this.phone = new Phone(slotscope, this.input, (seconds) => this.reach(seconds));
    this.lesson = new Lesson(slotscope, phoneSized, data.beat !== undefined);
    this.build();
    new ResizeObserver(() => this.resize()).observe(this.canvas);
    window.addEventListener("hashchange", () => this.obeyAddress());
  }

  start(): void {
    // A page may have been saved with a mistake in its script: then there is an empty picture until it is mended.
    if (!this.open(this.run)) openRun(this.slotscope, { ...this.run, text: "", trace: undefined });
    if (!this.obeyAddress()) {
      if (this.data.beat !== undefined) this.showBeat(this.data.beat);
      else if (this.data.from > 0) this.reach(this.data.from);
    }
    this.resize();
    requestAnimationFrame((now) => this.turn(now));
    this.canvas.focus({ preventScroll: true });
  }

  // --- the parts of the page ---

  private build(): void {
    const header = element("header", "bar"),
      main = element("main", "parts"),
      right = element("section", "right");
    const name = element("div", "name"),
      tools = element("nav", "tools");
    document.title = `${this.data.title} - Slotscope`;
    name.append(element("p", "kind", this.data.name.replace(/\.lua$/, "")), element("h1", "", this.data.title));
    header.append(name, element("p", "promise", "Runs in your browser. No data is sent."), tools);
    this.showPanel.classList.add("show-panel");
    this.setPanel(false);
    tools.append(...this.lesson.links(), this.showPanel);
    if (this.data.guide) {
      const link = element("a", "button", "Guide");
      link.href = this.data.guide;
      tools.append(link);
    }
    // A page of many beside one player would be alone without it.
    if (document.querySelector("script[src]") === null) tools.append(button("Save as a file", () => this.save()));
    tools.append(
      button("Copy link to this moment", () => void this.copyLink()),
      button("Full screen", () => void right.requestFullscreen().then(() => this.canvas.focus())),
    );
    this.canvas.tabIndex = 0;
    this.canvas.setAttribute("role", "application");
    this.canvas.setAttribute("aria-label", "The cluster. F1 lists the keys, Tab leaves the picture.");
    this.canvas.setAttribute("aria-describedby", "in-words");
    this.progress.append(
      element("p", "", "Simulating up to this moment."),
      button("Stop here", () => {
        this.wanted = -1;
        this.progress.hidden = true;
      }),
    );
    this.progress.hidden = true;
    right.append(this.canvas, this.progress);
    if (this.data.text !== undefined) this.buildScript(this.data.text);
    const panel = element("section", "panel words-panel");
    panel.id = "in-words";
    const notices = element("details", "notices");
    notices.append(element("summary", "", "Licenses"), element("pre", "", slotscopeNotices));
    panel.append(element("h2", "", "Text description"), this.words);
    this.status.setAttribute("role", "status");
    this.left.append(panel, notices);
    main.append(this.left, right);
    document.body.append(header, this.phone.head, main, this.phone.side, this.phone.bar);
  }

  /** Lesson mode hides the panel at first: the script contains the answers. */
  private setPanel(isShown: boolean): void {
    document.body.classList.toggle("with-panel", isShown);
    this.showPanel.textContent = `${isShown ? "Hide" : "Show"} ${this.data.text === undefined ? "text" : "script"}`;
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

  private open(run: Run): boolean {
    const problem = openRun(this.slotscope, run);
    this.tell(problem);
    if (problem !== "") return false;
    this.run = run;
    this.lesson.attach();
    return true;
  }

  /** The old picture stays until the new run is there; a mistake stops nothing. */
  private runAgain(): void {
    if (!this.editor) return;
    const { beat, isWanted } = this.lesson;
    if (!this.open({ ...this.run, text: this.editor.text })) return;
    if (isWanted) this.lesson.show(Math.max(beat, 1));
    this.resize();
  }

  private showBeat(beat: number): void {
    const problem = this.lesson.show(beat);
    this.wanted = -1;
    this.progress.hidden = true;
    this.saySoon();
    if (problem === "") return;
    this.status.textContent = problem;
    this.setPanel(true);
  }

  private tell(problem: string): void {
    const told = this.editor?.showMistake(problem);
    this.status.textContent = problem === "" ? "" : told ? `Error in line ${told.line}: ${told.words}` : problem;
    this.status.classList.toggle("danger", problem !== "");
  }

  /** Returns whether the address names a time or a beat. */
  private obeyAddress(): boolean {
    const moment = readAddress(location.hash);
    const settings = new Map([...this.run.settings, ...moment.settings]),
      seed = moment.seed ?? this.run.seed;
    const isOther =
      seed !== this.run.seed || [...moment.settings].some(([name, value]) => this.run.settings.get(name) !== value);
    const isReopened = isOther && this.open({ ...this.run, seed, settings });
    if (moment.time !== null) {
      this.lesson.isWanted = false;
      this.reach(moment.time);
    } else if (moment.beat > 0) this.showBeat(moment.beat);
    else if (isReopened && this.lesson.isWanted) this.showBeat(1);
    if (isReopened) this.resize();
    return moment.time !== null || moment.beat > 0;
  }

  private reach(seconds: number): void {
    this.wanted = seconds;
  }

  private moment(): string {
    const { seed, settings } = this.run;
    return writeAddress({ time: this.slotscope._page_time(), beat: this.lesson.beat, seed, settings });
  }

  private async copyLink(): Promise<void> {
    history.replaceState(null, "", this.moment());
    await navigator.clipboard?.writeText(location.href).catch(() => undefined);
    this.status.textContent = "The URL now links to this moment.";
  }

  /** The page as it came, with the script as it is now. */
  private save(): void {
    const copy = new DOMParser().parseFromString(`<!doctype html>${pristine}`, "text/html");
    const data: RunData = {
      ...this.data,
      text: this.editor?.text,
      seed: String(this.run.seed),
      settings: Object.fromEntries(this.run.settings),
    };
    copy.getElementById("run")!.textContent = JSON.stringify(data).replaceAll("<", "\\u003c");
    const link = element("a", "");
    link.href = URL.createObjectURL(
      new Blob([`<!doctype html>${copy.documentElement.outerHTML}`], { type: "text/html" }),
    );
    link.download = `${this.data.name.replace(/\.lua$/, "")}.html`;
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

  private paint(): void {
    this.lesson.update();
    const list = this.slotscope._page_frame();
    const ratio = window.devicePixelRatio || 1;
    this.painter.paint(list, this.slotscope._page_stage_color(), this.input.scale * ratio);
    if (phoneSized.matches) this.phone.show(this.headline());
  }

  /** How many ms each of the next frames takes, 16 ms of wall time apart. */
  async frameTimes(count: number): Promise<number[]> {
    const times: number[] = [];
    while (times.length < count) {
      await new Promise((next) => setTimeout(next, 16));
      const start = performance.now();
      this.slotscope._page_turn();
      this.paint();
      times.push(performance.now() - start);
    }
    return times;
  }

  private headline(): string {
    return this.slotscope
      .UTF8ToString(this.slotscope._page_words())
      .split("\n", 1)[0]!
      .replace(/^\tAt [\d.]+ s /, "");
  }

  /** One turn of the page: as the loop of the window (viz/app/loop_run.c). */
  private turn(now: number): void {
    const { slotscope } = this;
    if (this.wanted >= 0) this.goOn();
    else slotscope._page_turn();
    if (slotscope._page_wants_size()) {
      this.scale = slotscope._page_next_scale(this.canvas.clientWidth, this.canvas.clientHeight, this.input.scale);
      this.resize();
    }
    if (slotscope._page_is_dirty()) {
      this.paint();
      if (now > this.wordsDue || slotscope._page_stands()) this.say(now);
    }
    requestAnimationFrame((next) => this.turn(next));
  }

  private goOn(): void {
    const end = performance.now() + REACH_MS;
    let isUnderWay = true;
    while (isUnderWay && performance.now() < end) isUnderWay = this.slotscope._page_reach(this.wanted) !== 0;
    this.progress.hidden = !isUnderWay;
    if (!isUnderWay) this.wanted = -1;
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
    if (this.lesson.beat > 0 && text === this.said) return; // it would be read out again
    this.said = text;
    const lines = text.split("\n").filter((line) => line !== "");
    // New sentences are read out at pauses only.
    this.words.setAttribute("aria-live", this.slotscope._page_stands() ? "polite" : "off");
    const focused = document.activeElement?.textContent;
    this.words.replaceChildren(
      ...lines.flatMap((line) => {
        const tab = line.indexOf("\t"),
          name = line.slice(0, tab),
          term = element("dt", "");
        const isNode = name !== "" && this.lesson.beat === 0 && this.placeOf(name) !== null;
        const choose = isNode ? button(name, () => this.choose(name)) : null;
        if (choose) term.append(choose);
        else term.textContent = name;
        if (choose && focused === name) queueMicrotask(() => choose.focus({ preventScroll: true }));
        return [term, element("dd", "", line.slice(tab + 1))];
      }),
    );
    const problem = this.slotscope.UTF8ToString(this.slotscope._page_problem());
    if (problem !== "" && this.status.textContent === "") this.tell(problem);
  }
}

const pristine = document.documentElement.outerHTML; // before the page is built

async function begin(): Promise<void> {
  const data = JSON.parse(document.getElementById("run")!.textContent!) as RunData;
  const measure = createMeasure(document.createElement("canvas").getContext("2d")!);
  let made: Slotscope | null = null;
  const textWidth = (face: number, size: number, chars: number, count: number): number =>
    measure(made!, face, size, chars, count);
  const [slotscope] = await Promise.all([
    readModule().then((wasmBinary) => createSlotscope({ textWidth, wasmBinary })),
    loadFonts(),
  ]);
  made = slotscope;
  const run: Run = {
    name: data.name,
    text: data.text,
    trace: data.trace === undefined ? undefined : bytesOf(data.trace),
    seed: BigInt(data.seed),
    settings: new Map(Object.entries(data.settings)),
  };
  const page = new Page(slotscope, data, run);
  page.start();
  window.slotscope = Object.assign(slotscope, {
    placeOf: (name: string) => page.placeOf(name),
    frameTimes: (count: number) => page.frameTimes(count),
  });
}

void begin();
