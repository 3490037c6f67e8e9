// lesson.ts -- the screen of a page: a beat, a turn or the end card of a lesson, a lab, or the run screen.
// Only the figure is a canvas. viz/web/lesson.c describes the rest, and lesson.css lays it out.
import { type Item, ItemList } from "./content";
import { element } from "./dom";
import { Figure, type FigureFacts, Shape, type Size } from "./figure";
import { type HeaderFacts, LessonHeader } from "./lesson_header";
import { listenToKeys, listenToSwipes } from "./lesson_input";
import {
  chooseLayout,
  chooseShapeAboveChoices,
  chooseTerminalLayout,
  chooseZoomedShape,
  followKeyboard,
  type Layout,
  unzoomedScale,
  zoomedStageScale,
} from "./lesson_layout";
import { Menu, type MenuFacts } from "./menu";
import { readJson, type Slotscope } from "./module";
import { Panel, type PanelFacts } from "./panel";
import type { Session } from "./session";
import { Terminal } from "./terminal";
import { TimeBar } from "./time_bar";
import { WorkCard, type WorkFacts } from "./work_card";
import { currentZoom } from "./zoom";

/** The texts and controls of a lesson, from the JSON of page_lesson. */
export interface LessonFacts extends HeaderFacts {
  isDrawn: boolean; // the canvas shows the whole screen, such as two branches
  isResults?: true; // the screen of a sweep or a drill
  isLab: boolean;
  hasTerminal: boolean;
  opensTerminal: boolean; // the terminal opens as soon as the lesson is paused
  isLong: boolean; // the text is too long to go below the figure, and needs a column beside it
  isDone: boolean;
  work?: WorkFacts;
  canSelect: boolean;
  hands?: { at: number; counts: number[] }; // the votes of a class, and the choice (from 1) that is being typed in
  items: Item[];
  menu?: MenuFacts;
  figure?: FigureFacts;
  panel?: PanelFacts;
  /** Only on the run screen, and not in a lab. `chapters` describes the episodes for screen readers, and
   * `step` is 0 in the run of a lesson. `anchor` places the button of an action on the figure. */
  run?: { chapters: string; step: number; isCutting: boolean; anchor?: { action: number; x: number; y: number } };
}

const isShort = matchMedia("(max-height: 780px)"); // must match the media query in lesson.css
const FULL_HEADER = 960; // CSS px; in a narrower run screen, Script and Terminal are in the menu
const MOVING = "The picture is still moving."; // replaces the description, which would change with each frame
const SCROLL_STEP = 60; // CSS px
const NARROW_HEADER = 760;
const KEYBOARD_HEIGHT = 520; // CSS px; on a phone, a smaller height means that the on-screen keyboard is open

export class LessonView {
  readonly root = element("main", "lesson");
  private readonly slotscope: Slotscope;
  private readonly header: LessonHeader;
  private readonly figure: Figure;
  private readonly content: ItemList;
  private readonly navigation: ItemList;
  private readonly menu: Menu;
  private readonly panel: Panel;
  private readonly setup: ItemList;
  private readonly headerButtons: ItemList;
  private readonly anchored: ItemList;
  private readonly actions: ItemList; // the other buttons that apply only now
  private readonly timeBar: TimeBar;
  private readonly goals: ItemList;
  private readonly terminal: Terminal;
  private readonly work: WorkCard;
  private readonly workTools: ItemList;
  private readonly skip: ItemList; // in the header, far from Next, because skipping gives up a point
  // Holds the terminal invisibly while it is about to open, so that the user can already type.
  private readonly typeAhead = element("div", "unseen");
  private dock: HTMLElement | null = null;
  isLab = false;
  private advice = ""; // a lab's task, hints and feedback as last shown, to find new ones and scroll to them
  private chosenRow: Element | null = null; // of a drill, as last shown
  private facts: LessonFacts | null = null; // of the last frame
  private shown = ""; // identifies the last screen shown, so that a new one starts scrolled to the top

  constructor(
    private readonly session: Session,
    tools: HTMLElement[],
  ) {
    const { slotscope } = session;
    this.slotscope = slotscope;
    this.workTools = new ItemList(slotscope, element("div", "rows"));
    this.skip = new ItemList(slotscope, element("div", "skip"));
    this.terminal = new Terminal(slotscope, () => this.root.focus());
    this.setup = new ItemList(slotscope, element("div", "setup controls"));
    this.headerButtons = new ItemList(slotscope, element("div", "header-buttons controls"));
    this.anchored = new ItemList(slotscope, element("div", "anchored controls"));
    this.actions = new ItemList(slotscope, element("div", "actions controls"));
    this.header = new LessonHeader(
      [this.setup.root, this.headerButtons.root, this.skip.root],
      [this.workTools.root, this.terminal.menuRow, ...tools],
      session.index,
      (beat) => slotscope._page_choose_beat(beat),
      () => slotscope._page_control_motion(),
    );
    this.figure = new Figure(slotscope, (host) => this.terminal.takeNode(host) || slotscope._page_select_host(host));
    this.goals = new ItemList(slotscope, Object.assign(element("ol", "goals"), { ariaLabel: "Goals" }));
    this.content = new ItemList(slotscope, element("div", "content"));
    this.navigation = new ItemList(slotscope, element("nav", ""));
    this.menu = new Menu(slotscope, this.figure, this.root);
    this.panel = new Panel(slotscope, this.figure);
    this.timeBar = new TimeBar(slotscope);
    this.work = new WorkCard(slotscope);
    this.root.tabIndex = -1;
    this.root.append(
      this.header.root,
      this.goals.root,
      this.content.root,
      this.figure.alternative,
      this.navigation.root,
      this.figure.root,
      this.anchored.root,
      this.actions.root,
      this.menu.root,
      this.typeAhead,
    );
    listenToKeys(
      slotscope,
      this.root,
      () => this.header.closeMenu(),
      (event) => this.takeKey(event) || this.scrollResults(event) || this.scrollByKey(event),
    );
    this.root.addEventListener("click", (event) => this.onClick(event));
    // A button must not take the focus: the keyboard would close, and the button would move away under the finger.
    this.root.addEventListener("mousedown", (event) => {
      if ((event.target as Element).closest(".with-panel.short button")) event.preventDefault();
    });
    followKeyboard();
    listenToSwipes(this.root);
    new ResizeObserver(() => this.root.isConnected && this.paint()).observe(this.root);
  }

  enter(): void {
    this.facts = null;
    this.figure.forgetSize();
    this.terminal.reset();
    this.paint();
  }

  /** Sets an element of the playground in which the terminal is always shown; null if there is none. */
  setDock(dock: HTMLElement | null): void {
    this.dock = dock;
  }

  /** Offers a key to the terminal: any key in a lab, which has no letter shortcuts, and elsewhere only with Ctrl or
   * Meta. */
  private takeKey(event: KeyboardEvent): boolean {
    return (
      this.terminal.root.isConnected && (this.isLab || event.ctrlKey || event.metaKey) && this.terminal.takeKey(event)
    );
  }

  /** Under the browser's zoom, Up and Down scroll the screen. Left and Right still change the beat. */
  private scrollByKey(event: KeyboardEvent): boolean {
    const direction = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!direction || currentZoom() === 1 || event.shiftKey || (event.target as Element).closest(".popup"))
      return false;
    this.root.scrollBy(0, direction * SCROLL_STEP);
    event.preventDefault();
    return true;
  }

  /** The texts of a sweep or drill scroll by the same keys as in the window. */
  private scrollResults(event: KeyboardEvent): boolean {
    const { root } = this.content,
      scroller = root.scrollHeight > root.clientHeight + 1 ? root : this.root,
      page = scroller.clientHeight - SCROLL_STEP,
      by = { ArrowUp: -SCROLL_STEP, ArrowDown: SCROLL_STEP, PageUp: -page, PageDown: page }[event.key];
    if (!by || !this.facts?.isResults || (event.target as Element).closest(".popup")) return false;
    scroller.scrollBy(0, by);
    event.preventDefault();
    return true;
  }

  /** Scrolls a newly selected row into view, with its text. If another row has the focus, Enter would select that. */
  private revealChosenRow(): void {
    const row = this.content.root.querySelector<HTMLElement>(".row.chosen");
    if (row && row !== this.chosenRow) {
      if (document.activeElement?.matches(".row")) row.focus({ preventScroll: true });
      if (this.chosenRow) for (const part of [row.nextElementSibling, row]) part?.scrollIntoView({ block: "nearest" });
    }
    this.chosenRow = row;
  }

  private onClick(event: MouseEvent): void {
    const control = (event.target as Element).closest<HTMLButtonElement>(":is(.content, nav) button");
    if (control?.matches(".line")) this.terminal.prompt.setLine(control.value);
    else if (control && this.isLab && event.detail > 0) this.terminal.prompt.offerFocus();
  }

  /** Paints a frame. Its text can change the space left for the figure, which is then laid out again. */
  paint(): void {
    if (!this.slotscope._page_has_screen()) return;
    const hadFocus = this.root.contains(document.activeElement);
    this.fit();
    let list = this.slotscope._page_frame(),
      facts = this.readFacts();
    this.facts = facts;
    this.placePanel(facts);
    this.showText(facts);
    this.showTimeBar(facts);
    if (this.fit()) {
      list = this.slotscope._page_frame();
      facts = this.readFacts();
    }
    if (facts.figure || facts.isDrawn) this.figure.paint(list);
    const figure = facts.figure ?? { description: "", hosts: [] };
    this.figure.describe(
      facts.motion === "Pause" ? { ...figure, description: MOVING } : figure,
      facts.canSelect,
      facts.menu?.host ?? -1,
      !facts.isLab,
    );
    this.figure.pointer.isEnabled = facts.run !== undefined || facts.isLab || facts.isDrawn || facts.isResults === true;
    this.figure.pointer.fingerDrags = facts.run?.isCutting ?? false;
    const anchor = facts.run?.anchor,
      { scale, root: stage } = this.figure;
    if (anchor)
      this.anchored.root.style.cssText = `left:${stage.offsetLeft + anchor.x * scale}px;top:${stage.offsetTop + anchor.y * scale}px`;
    if (facts.panel) this.panel.show(facts.panel);
    if (this.terminal.root.isConnected) this.terminal.show();
    this.menu.show(facts.menu);
    const { root } = this.content;
    if (root.scrollHeight > root.clientHeight + 1) root.tabIndex = 0;
    else root.removeAttribute("tabindex");
    this.root.classList.toggle("scrolls", this.root.scrollHeight > this.root.clientHeight);
    if (hadFocus && !this.root.contains(document.activeElement)) this.root.focus({ preventScroll: true });
  }

  private placePanel({ hasTerminal, opensTerminal, panel }: LessonFacts): void {
    const { root } = this.terminal,
      parent = this.dock ?? (hasTerminal ? this.root : opensTerminal ? this.typeAhead : null);
    this.root.classList.toggle("with-panel", parent === this.root || panel !== undefined);
    if (!panel) this.panel.root.remove();
    else if (!this.panel.root.parentElement) this.actions.root.after(this.panel.root);
    if (root.parentElement === parent) return;
    if (parent === this.root) this.figure.root.before(root);
    else if (parent) parent.append(root);
    else root.remove();
    this.terminal.reset();
    if (parent === this.typeAhead) this.terminal.prompt.offerFocus();
  }

  private get hasRunLayout(): boolean {
    return this.root.matches(".with-panel, .run-screen");
  }

  private showTimeBar({ run, clock, items }: LessonFacts): void {
    const { root } = this.timeBar;
    if (!run) root.remove();
    else if (!root.parentElement) this.navigation.root.before(root);
    if (run)
      this.timeBar.show(
        run.chapters,
        clock.split(" \u00b7 ").at(-1)!,
        items.filter(({ place }) => place === "transport"),
      );
  }

  private readFacts(): LessonFacts {
    return readJson<LessonFacts>(this.slotscope, this.slotscope._page_lesson());
  }

  /** The size of the screen without the browser's zoom. */
  private get size(): Size {
    return { width: this.root.offsetWidth * currentZoom(), height: this.root.offsetHeight * currentZoom() };
  }

  private get layout(): [Layout, Shape] {
    const { width, height } = this.size;
    return chooseLayout(this.slotscope, width, height, this.facts?.isLong ?? false);
  }

  /** zoom.css puts the parts of a layout below each other. They keep their sizes in CSS px, and so they grow. */
  private fitZoomed(): boolean {
    const { root, slotscope, facts, hasRunLayout } = this,
      layout = hasRunLayout ? "wide" : this.layout[0],
      scale = unzoomedScale(slotscope, this.size);
    if (root.dataset.layout !== layout) root.dataset.layout = layout;
    root.classList.remove("narrow", "short");
    if (facts?.hasTerminal || (hasRunLayout && this.isLab)) return this.figure.fit(Shape.Terminal, scale);
    if (hasRunLayout) return this.figure.fit(Shape.Stage, zoomedStageScale(scale, currentZoom()));
    if (facts?.isDrawn) return this.figure.fit(Shape.Screen, scale);
    return this.figure.fit(...chooseZoomedShape(slotscope, root.clientWidth, scale));
  }

  private fitRun(): boolean {
    const { root } = this,
      layout = chooseTerminalLayout({ width: root.clientWidth, height: root.clientHeight });
    if (root.dataset.layout !== layout) root.dataset.layout = layout;
    root.classList.toggle("narrow", root.clientWidth < NARROW_HEADER);
    root.classList.toggle("short", root.clientHeight < KEYBOARD_HEIGHT);
    return this.figure.fit(this.facts?.hasTerminal || this.isLab ? Shape.Terminal : Shape.Stage);
  }

  private fit(): boolean {
    if (currentZoom() > 1) return this.fitZoomed();
    if (this.hasRunLayout) return this.fitRun();
    const [layout, shape] = this.layout;
    if (this.root.dataset.layout !== layout) this.root.dataset.layout = layout;
    if (shape === Shape.Portrait && this.root.matches(".choosing") && isShort.matches)
      return this.figure.fit(chooseShapeAboveChoices(this.slotscope, this.figure.root.getBoundingClientRect()));
    return this.figure.fit(this.facts?.isDrawn ? Shape.Screen : this.facts?.hasTerminal ? Shape.Terminal : shape);
  }

  /** Returns whether buttons are placed beside Next, so that they stay in view when the text scrolls. In a turn with a
   * text field, they stay beside the field. */
  private pinsButtons(facts: LessonFacts): boolean {
    if (!facts.figure || facts.isLab || this.hasRunLayout) return true;
    return this.layout[0] !== "below" && !facts.items.some((item) => item.kind === "field");
  }

  /** Shows the controls that have a place of their own, and returns the other items. */
  private showControls({ items, run, isLab, hands }: LessonFacts): Item[] {
    for (const item of items) {
      const count = item.kind === "choice" ? hands?.counts[item.number - 1] : undefined;
      if (count !== undefined)
        item.value = hands?.at === item.number ? `hands: ${count}_` : `${count} ${count === 1 ? "hand" : "hands"}`;
    }
    const take = (wanted: (item: Item) => boolean): Item[] => {
      const taken = items.filter(wanted);
      items = items.filter((item) => !wanted(item));
      return taken;
    };
    // In the order of run_screen_content, the permanent actions go from Cut to More, and the steps follow Details.
    const indexOf = (kind: Item["kind"]): number => items.findIndex((item) => item.kind === kind),
      permanent = run ? items.slice(indexOf("switch"), indexOf("menu") + 1) : [],
      steps = items.slice(items.findIndex(({ place }) => place === "details") + 1),
      hasRoom = isLab ? this.root.dataset.layout === "wide" : !run || this.root.clientWidth >= FULL_HEADER;
    const isPanel = ({ kind, place }: Item): boolean => kind === "switch" && ["editor", "details"].includes(place);
    take(({ kind, place }) => kind === "goal" || place === "transport" || (this.dock !== null && place === "editor"));
    this.headerButtons.show(
      take((item) => permanent.includes(item) || (isPanel(item) && (hasRoom || (!isLab && item.place === "details")))),
    );
    this.workTools.show([...take(isPanel), ...take(({ place }) => place === "work")]);
    this.skip.show(take(({ place }) => place === "skip"));
    this.setup.show(take(({ place }) => place === "setup"));
    this.anchored.show(take(({ action }) => action === run?.anchor?.action));
    this.actions.show(
      take(
        (item) =>
          run !== undefined && ["button", "switch", "menu", "field"].includes(item.kind) && !steps.includes(item),
      ),
    );
    return items;
  }

  private showText(facts: LessonFacts): void {
    const isRun = facts.run !== undefined,
      items = this.showControls(facts);
    this.isLab = facts.isLab;
    this.root.classList.toggle("run-screen", isRun);
    this.root.classList.toggle("cutting", facts.run?.isCutting ?? false);
    this.root.classList.toggle("drawn", facts.isDrawn);
    this.root.classList.toggle("results", facts.isResults ?? false);
    const { beat, isEdited, nameInCourse, progress } = this.session,
      pinsButtons = this.pinsButtons(facts);
    const isNavigation = ({ kind }: Item): boolean =>
      kind === "back" || kind === "next" || (kind === "button" && pinsButtons);
    const offersChoice = facts.items.some((item) => item.action !== 0 && ["choice", "move"].includes(item.kind));
    const screen = `${beat} ${isRun || offersChoice}`;
    const place = beat || (facts.run?.step ?? 0);
    if (nameInCourse !== "" && !facts.isDrawn && place > 0)
      progress?.record(nameInCourse, place, {
        isDone: facts.isDone && !this.session.isPart,
        isAtEnd: !facts.figure || (facts.isDone && beat === 0),
      });
    const showsAnswer = facts.items.some(({ kind, mark }) => kind === "choice" && mark === "right");
    this.root.classList.toggle("choosing", (offersChoice || showsAnswer) && !this.hasRunLayout);
    this.root.classList.toggle("lab", facts.isLab);
    this.root.classList.toggle("end", !facts.figure && !facts.isDrawn);
    // Except on a phone, the time of a run stands beside the time bar, and the header keeps what is said before it.
    const clock =
      isRun && this.root.dataset.layout !== "stacked" ? facts.clock.replace(/( \u00b7 )?[\d.]+ s$/, "") : facts.clock;
    const isExample = this.session.data.examples?.some(({ text }) => text === this.session.run.text);
    this.header.show({ ...facts, clock, state: facts.state || (isEdited && !isExample ? "Edited" : "") }, beat);
    // The caption of a running cluster changes too often to be read aloud.
    const isQuiet = isRun && !this.slotscope._page_stands();
    this.content.root.setAttribute("aria-live", isQuiet ? "off" : "polite");
    this.goals.show(facts.items.filter(({ kind }) => kind === "goal"));
    this.showContent(
      items.filter((item) => !isNavigation(item)),
      facts.work,
    );
    this.content.root.firstElementChild?.setAttribute("aria-live", "polite");
    this.navigation.show(items.filter(isNavigation));
    if (screen !== this.shown) this.root.scrollTop = this.content.root.scrollTop = 0;
    this.shown = screen;
    this.root.style.setProperty("--goals", String(this.goals.root.childElementCount));
    if (facts.isLab) this.revealAdvice();
    if (facts.isResults) this.revealChosenRow();
  }

  /** Shows the texts and controls. On a scrolling end card, the learner's work comes first, so Hand in is visible. */
  private showContent(items: Item[], work?: WorkFacts): void {
    const comesFirst = this.layout[0] !== "below" && items.some(({ kind }) => kind === "takeaway"),
      index = comesFirst ? items.findIndex(({ kind }) => kind === "title") : items.length;
    if (work) this.work.show(work);
    this.content.show(items, work && { root: this.work.root, index });
  }

  /** Scrolls a lab's new task, hint or feedback into view. */
  private revealAdvice(): void {
    const parts = [...this.content.root.children],
      fresh = parts.filter((part) => !this.advice.includes(part.textContent ?? ""));
    this.advice = parts.map((part) => part.textContent).join("\n");
    // Scroll by hand, because scrollIntoView would also scroll an outer page that embeds this one.
    const scroller = currentZoom() > 1 ? this.root : this.content.root,
      box = scroller.getBoundingClientRect();
    for (const part of fresh.reverse()) {
      const { top, bottom, height } = part.getBoundingClientRect();
      if (height > 0) scroller.scrollTop += Math.min(top - box.top, Math.max(0, bottom - box.bottom));
    }
  }
}
