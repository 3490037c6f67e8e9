// session.ts -- the run of a page, which all of its views show.
import type { Address } from "./address";
import { bytesOf, isSameRun, openRun, type Run, type Slotscope, withText } from "./module";
import { Progress } from "./progress";
import { WorkStore } from "./work_store";

/** The element #run of a page; viz/cli/site/page.c writes it. */
export interface RunData {
  name: string;
  title: string;
  text?: string;
  trace?: string;
  seed: string;
  settings: Record<string, string>;
  from: number;
  beat?: number; // if absent, the page opens in the dashboard
  guide?: string;
  numbered?: false; // set in a teacher's own course, which hides lesson numbers
  examples?: { title: string; name: string; text: string }[]; // if set, the page opens in the playground
}

/** One way to show the run. The player paints it whenever the module has a new frame. */
export interface View {
  readonly root: HTMLElement;
  /** Called after `root` has been put into the document. */
  enter(): void;
  paint(): void;
}

export class Session {
  /** A page of the site has these links in its head. */
  readonly index = document.querySelector<HTMLLinkElement>("link[rel=index]");
  readonly next = document.querySelector<HTMLLinkElement>("link[rel=next]");
  readonly progress = this.index ? new Progress() : null;
  /** The run that the page was built with. */
  readonly original: Run;
  run: Run;
  /** The script of a link that opens without the editor, with its address. */
  shared: { text: string; address: Address } | null = null;
  /** The name under which the start screen lists the run; "" if it is not a part of the course, or has been changed. */
  nameInCourse = "";

  constructor(
    readonly slotscope: Slotscope,
    readonly data: RunData,
  ) {
    slotscope.work = new WorkStore();
    this.original = this.run = {
      name: data.name,
      text: data.text,
      trace: data.trace === undefined ? undefined : bytesOf(data.trace),
      seed: BigInt(data.seed),
      settings: new Map(Object.entries(data.settings)),
    };
  }

  /** Opens a run with the work from a link, if any. Returns "", or an error message, in which case the previous run
   * stays. */
  open(run: Run, work = ""): string {
    const { slotscope } = this,
      isOriginal = run.text === this.original.text;
    slotscope._page_set_watchdog(Number(!isOriginal || work !== ""));
    if (this.data.numbered === false) slotscope._page_hide_numbers();
    const problem = openRun(slotscope, run);
    if (problem !== "") return problem;
    this.run = run;
    const { isShared } = this;
    const isInCourse = this.index?.hasAttribute("data-in-course") && !isShared && isSameRun(run, this.original);
    this.nameInCourse = isInCourse ? run.name.replace(/\.lua$/i, "") : "";
    if (this.index && !isShared)
      withText(slotscope, this.next?.title ?? "", (title) => slotscope._page_set_course(title));
    // Each edit in the playground is a new edition of the script, so the work on it is not saved.
    slotscope.work.folder = isShared ? "shared/" : "";
    if (isShared || (isOriginal && !run.trace && !this.data.examples))
      withText(slotscope, work, (text) => slotscope._page_work_attach(text));
    return "";
  }

  get isShared(): boolean {
    return this.shared !== null && this.shared.text === this.run.text;
  }

  get isEdited(): boolean {
    return !this.isShared && this.run.text !== this.original.text;
  }

  /** Opens an empty script, in place of a run that cannot be shown. */
  openEmpty(): void {
    this.open({ ...this.run, text: "", trace: undefined });
  }

  /** The current beat, from 1; 0 in the dashboard. */
  get beat(): number {
    return this.slotscope._page_beat();
  }

  get isWalkthrough(): boolean {
    return this.slotscope._page_is_walkthrough() !== 0;
  }

  /** Like `beat`, but 0 in a walkthrough, whose steps advance by themselves and change with each edit of the script. */
  get lessonBeat(): number {
    return this.isWalkthrough ? 0 : this.beat;
  }

  /** Shows a beat. Returns an error message if there is no such beat, or else "". */
  showBeat(beat: number): string {
    const count = this.slotscope._page_show_beat(beat);
    if (this.isWalkthrough) return ""; // its caption reports a missing step, once the run has ended
    return this.beat < beat ? `There is no beat ${beat}: this lesson has ${count}.` : "";
  }
}
