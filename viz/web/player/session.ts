// session.ts -- the run of a page.
import { type Address, BEAT_LAST } from "./address";
import { bytesOf, isSameRun, openFolder, openRun, type Run, type Slotscope, withText } from "./module";
import { Progress } from "./progress";
import { WorkStore } from "./work_store";

/** The description of a page's run: the JSON that viz/cli/site/page.c writes into the element #run. */
export interface RunData {
  name: string;
  title: string;
  text?: string;
  edition?: string; // the hash of the teacher's file, if `text` lacks its comments
  trace?: string;
  folder?: Record<string, string>; // the files of a result folder in base64, which the page shows in place of a run
  seed: string;
  isSeedGiven?: boolean; // the author of the page has chosen the seed, so it applies to a saved scenario even if it is 1
  settings: Record<string, string>;
  from: number;
  beat?: number; // the beat at which the page opens; if absent, it opens on the run screen, paused at `from`
  plays?: true; // it is not paused at `from`
  examRecord?: string; // the finished exam whose trace is shown
  guide?: string;
  numbered?: false; // set in a teacher's own course, which hides lesson numbers
  endsTour?: true; // free play as the last page of the tour
  part?: { from: string; to: string; isUngraded?: true }; // what the page plays of its lesson, for viz/web/course.c
  examples?: { title: string; name: string; text: string }[]; // if set, the page opens in the playground
}

export class Session {
  /** The links to the start screen and to the adjacent entries, which only the pages of a course website have. */
  readonly index = document.querySelector<HTMLLinkElement>("link[rel=index]");
  readonly next = document.querySelector<HTMLLinkElement>("link[rel=next]");
  readonly previous = document.querySelector<HTMLLinkElement>("link[rel=prev]");
  readonly progress = this.index ? new Progress() : null;
  /** The run that the page was built with. */
  readonly original: Run;
  run: Run;
  /** A script that came in a shared link and is played without the editor, with that link's parsed URL. */
  shared: { text: string; address: Address } | null = null;
  /** The name under which the start screen lists the run; "" if it is not a part of the course, or has been changed. */
  nameInCourse = "";
  /** Whether only a part of the lesson is played. */
  isPart = false;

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

  /** The playground and its links have the seed 1 by default, so there it does not replace that of a saved scenario.
   * For the page's own script, 1 is a choice if the page was made with it, or if it replaces the page's seed. */
  isSeedChosen({ text, seed }: Run): boolean {
    const { data } = this;
    return seed !== 1n || (text === data.text && (data.isSeedGiven === true || data.seed !== "1"));
  }

  /** Opens a run with the work from a link, if any. Returns "", or an error message, in which case the previous run
   * stays, unless the new one only lacks the page's part. */
  open(run: Run, work = ""): string {
    const { slotscope } = this,
      isOriginal = run.text === this.original.text;
    slotscope._page_set_watchdog(Number(!isOriginal || work !== ""));
    if (this.data.numbered === false) slotscope._page_hide_numbers();
    const problem = openRun(slotscope, run, this.isSeedChosen(run));
    if (problem !== "") return problem;
    this.run = run;
    if (this.data.folder && isOriginal) return openFolder(slotscope, this.data.folder);
    const { isShared } = this;
    const isInCourse = this.index?.hasAttribute("data-in-course") && !isShared && isSameRun(run, this.original);
    this.nameInCourse = isInCourse ? this.index?.dataset.inCourse || this.scenario : "";
    if (this.index && !isShared)
      withText(slotscope, this.next?.title ?? "", (title) =>
        slotscope._page_set_course(title, Number(this.previous !== null)),
      );
    // Save the learner's work only for an unedited script or one from a shared link: each edit makes a new script.
    slotscope.work.folder = isShared ? "shared/" : "";
    slotscope.work.isInCourse = this.nameInCourse !== "";
    if (isShared || (isOriginal && !run.trace && !this.data.examples && !this.data.part?.isUngraded))
      withText(slotscope, (isOriginal && this.data.edition) || "", (edition) =>
        withText(slotscope, work, (text) => slotscope._page_work_attach(text, edition)),
      );
    this.isPart = false;
    if (!this.data.part || !isOriginal || isShared) return "";
    const missing = slotscope.UTF8ToString(
      withText(slotscope, JSON.stringify(this.data.part), (json) => slotscope._page_select_part(json)),
    );
    this.isPart = missing === "" && this.data.part.from + this.data.part.to !== "";
    return missing;
  }

  /** The name under which the work on the page's lesson is stored. */
  get scenario(): string {
    return this.original.name.replace(/\.lua$/i, "");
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

  /** The current beat, from 1; 0 while a run plays by itself. */
  get beat(): number {
    return this.slotscope._page_beat();
  }

  /** Shows a beat. Returns an error message if there is no such beat, or else "". */
  showBeat(beat: number): string {
    const count = this.slotscope._page_show_beat(beat);
    if (count === 0 || this.beat === 0) return ""; // the run screen checks the number itself, once its run has ended
    if (beat === BEAT_LAST) return "";
    if (this.isPart) return this.beat < beat ? `Beat ${beat} is not in this part of the lesson.` : "";
    return this.beat < beat ? `There is no beat ${beat}: this lesson has ${count}.` : "";
  }
}
