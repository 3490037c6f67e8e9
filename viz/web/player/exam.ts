// exam.ts -- the exam in a page (docs/howto/exam.md). viz/screens/exam/parts.c describes its texts and buttons, and
// site_exam.ts has their places.
import { readAddress, unpackText } from "./address";
import { type Item, ItemList } from "./content";
import { setText } from "./dom";
import { download } from "./download";
import { chooseSeed, emptyExam, loadExam, randomSeed, type Saved, saveExam } from "./exam_saved";
import { readJson, type Slotscope, withText } from "./module";
import { Painter } from "./painter";
import { Progress } from "./progress";
import { keepStudent, readStudent } from "./student";
import { currentTheme } from "./theme";

/** The first values of EXAM_SCREEN_* in viz/screens/exam/screen.h. */
enum Action {
  Look = 1,
  Cause,
  Try,
  Repair,
  Confirm,
  Cancel,
  Replay,
}

/** From the JSON of page_exam in viz/web/exam.c. */
interface ExamFacts {
  parts: Record<string, Item[]> & { examples: Item[] }; // by the IDs of their elements
  record: string;
  name: string;
  fileName: string;
  nextAttempt: number;
  script: string;
  night: string; // describes the timeline
  message: string;
  asks: boolean; // the repair awaits the user's confirmation
  isOver: boolean;
  replayFrom: number; // in virtual seconds
}

const DOUBLE_CLICK_MS = 600; // the confirmation must not scroll under the pointer before this
const NIGHT_HEIGHT = 100; // in the px in which the timeline is drawn

/** Shows the trace of a recorded exam on the run screen, from a virtual time. */
export type Replay = (trace: Uint8Array, from: number, record: string) => void;

const part = <T extends HTMLElement = HTMLButtonElement>(id: string): T => document.getElementById(id) as T;
const pause = (ms: number): Promise<void> => new Promise((next) => setTimeout(next, ms));
/** These actions cost points. Each blocks the page for half a second, which also absorbs a double click. */
const busyTexts: Partial<Record<Action, string>> = {
  [Action.Look]: "Waiting for the node.",
  [Action.Cause]: "Submitting the diagnosis.",
  [Action.Try]: "Simulating the repair on a copy.",
  [Action.Confirm]: "Simulating the repair.",
};

/** Shows a status text and waits until it is painted, because a simulation then blocks the page. The timeout is for
 * hidden tabs, which paint nothing. */
async function showBusy(text: string): Promise<void> {
  part("busy").textContent = text;
  await Promise.race([new Promise(requestAnimationFrame), pause(100)]);
  await pause(0);
}

export class Exam {
  private readonly seed = chooseSeed();
  private readonly script = part<HTMLTextAreaElement>("script");
  private readonly student = part<HTMLInputElement>("student");
  private readonly night = part<HTMLCanvasElement>("night");
  private readonly lists = new Map<string, ItemList>();
  private facts!: ExamFacts;
  private isBusy = false;
  private stored: Saved | null = null; // what this tab has last seen in the browser's storage

  constructor(
    private readonly slotscope: Slotscope,
    private readonly showTrace: Replay,
  ) {}

  async start(): Promise<void> {
    const { seed } = this,
      isMistyped = /[#&]seed=/.test(location.hash) && readAddress(location.hash).seed === null;
    new Progress(); // its constructor makes this page's links carry the course progress
    await showBusy("Preparing the exam.");
    const { work } = readAddress(location.hash);
    if (work !== null) return this.replayLink(work);
    const saved = loadExam(seed),
      problem = this.open(saved.record);
    this.script.value = saved.draft;
    part<HTMLInputElement>("seed").value = String(seed);
    this.read();
    this.student.value = this.facts.name || readStudent();
    this.show();
    this.listen();
    part("exam").hidden = false;
    if (problem !== "") part("busy").textContent = `The saved exam was restored only in part: ${problem}`;
    if (isMistyped)
      part("busy").textContent =
        `The seed in the address is not a whole number below 2^64. This exam has seed ${seed}.`;
  }

  /** Returns an error message, or "". */
  private open(record: string): string {
    const { slotscope } = this;
    return slotscope.UTF8ToString(withText(slotscope, record, (at) => slotscope._page_exam_open(at)));
  }

  /** Shows the replay in a link, and leaves the reader's own exam as it is. */
  private async replayLink(packed: string): Promise<void> {
    const record = await unpackText(packed, "record"),
      problem = "problem" in record ? record.problem : this.open(record.text);
    if (problem === "") this.facts = readJson<ExamFacts>(this.slotscope, this.slotscope._page_exam());
    window.addEventListener("popstate", () => location.reload());
    if (problem === "" && this.facts.isOver) this.replay();
    else part("busy").textContent = problem || "The exam in this link is not finished, so it has no replay.";
  }

  private listen(): void {
    window.addEventListener("storage", () => this.followOtherTab());
    const onClick = (id: string, act: () => unknown): void => part(id).addEventListener("click", act);
    for (const id of ["download", "submit"]) onClick(id, () => this.download());
    onClick("another", () => location.assign(`#seed=${randomSeed()}`));
    onClick("again", () => {
      const { nextAttempt } = this.facts;
      if (!confirm(`Discard this exam, and start attempt ${nextAttempt} of seed ${this.seed}?`)) return;
      saveExam(this.seed, emptyExam(this.seed, nextAttempt));
      location.reload();
    });
    this.student.addEventListener("change", () => this.recordName());
    part("choose").addEventListener("submit", (event) => {
      event.preventDefault();
      location.assign(`#seed=${part<HTMLInputElement>("seed").value}`);
    });
    this.script.addEventListener("input", () => (this.facts.asks ? void this.act(Action.Cancel) : this.save()));
    const paint = (): void => this.paintNight();
    new ResizeObserver(paint).observe(this.night);
    new MutationObserver(paint).observe(document.documentElement, { attributeFilter: ["data-theme"] });
    matchMedia("(prefers-color-scheme: light)").addEventListener("change", paint);
    // Reload when the user opens another seed, or goes back from the replay.
    window.addEventListener("popstate", () => location.reload());
  }

  // --- actions ---

  private async act(action: Action, argument = 0): Promise<void> {
    if (this.isBusy || this.followOtherTab()) return;
    if (action === Action.Replay) {
      history.pushState(history.state, "", location.hash);
      return this.replay();
    }
    const { slotscope, script } = this,
      typed = script.value,
      needsScript = action === Action.Try || action === Action.Repair;
    const busyText = busyTexts[action];
    this.isBusy = true;
    if (busyText) await showBusy(busyText);
    const begun = performance.now(),
      isPossible = !needsScript || withText(slotscope, typed, (text) => slotscope._page_exam_set_script(text));
    const step = isPossible ? slotscope._page_exam_act(action, argument) : 0;
    this.read();
    if (busyText && step > 0) await pause(step - ((performance.now() - begun) % step));
    // If the C code has translated the typed Redis commands to Lua, show the translation.
    if (needsScript && isPossible && script.value === typed && typed !== this.facts.script)
      script.value = this.facts.script;
    this.isBusy = false;
    this.show();
    if (action === Action.Look) part("answer").scrollIntoView({ block: "nearest" });
    if (action === Action.Try) part("results").scrollIntoView({ block: "nearest" });
    if (action === Action.Repair)
      setTimeout(() => part("buttons").scrollIntoView({ block: "nearest" }), DOUBLE_CLICK_MS);
    if (action === Action.Cause) script.focus();
    if (step > 0 && this.facts.isOver) part("end").focus();
  }

  /** Reads the exam's state and saves it, so that an action is saved before its result is shown. */
  private read(): void {
    this.facts = readJson<ExamFacts>(this.slotscope, this.slotscope._page_exam());
    this.save();
  }

  /** Takes over what another tab has saved. Returns true if the page reloads, because that tab has taken an action. */
  private followOtherTab(): boolean {
    if (!this.stored) return false;
    const { record, draft } = loadExam(this.seed);
    if (draft !== this.stored.draft) {
      this.script.value = this.stored.draft = draft;
      if (this.facts.asks) void this.act(Action.Cancel);
    }
    if (record === this.stored.record) return false;
    location.reload();
    return true;
  }

  private save(): void {
    if (this.followOtherTab()) return;
    const saved = { record: this.facts.record, draft: this.script.value },
      isStored = saveExam(this.seed, saved);
    this.stored = isStored ? saved : null;
    const where = isStored ? "The exam is saved in this browser." : "The exam is lost when you close this tab.";
    setText(part("saved"), `${where} To submit it, download the record.`);
  }

  private recordName(): void {
    const { slotscope, student } = this,
      name = student.value.trim();
    const isTaken = withText(slotscope, name, (text) => slotscope._page_exam_set_name(text));
    this.read();
    student.setCustomValidity(isTaken || name === "" ? "" : this.facts.message);
    if (isTaken) keepStudent(name);
  }

  private download(): void {
    this.recordName();
    if (this.student.reportValidity()) download(this.facts.fileName, this.facts.record, "text/plain");
  }

  private replay(): void {
    const { slotscope } = this,
      size = slotscope._malloc(4),
      bytes = slotscope._page_exam_trace(size);
    const trace = slotscope.HEAPU8.slice(bytes, bytes + slotscope.HEAPU32[size >> 2]!);
    slotscope._free(size);
    document.body.replaceChildren();
    document.querySelector("link[href='site.css']")?.remove();
    this.showTrace(trace, this.facts.replayFrom, this.facts.record.replace(/^name [^=].*\n/gm, ""));
  }

  // --- the page ---

  private show(): void {
    const { parts, night, isOver } = this.facts,
      { examples, ...shown } = parts;
    for (const [id, items] of Object.entries(shown)) {
      const list = this.lists.get(id) ?? new ItemList(this.slotscope, part(id), (...hit) => void this.act(...hit));
      this.lists.set(id, list);
      list.show(items);
    }
    this.script.placeholder = examples.map(({ value }) => value).join("\n");
    this.script.readOnly = isOver;
    this.night.ariaLabel = night;
    part("end").hidden = !isOver;
    part("busy").textContent = "";
    this.paintNight();
  }

  private paintNight(): void {
    const { slotscope, night } = this;
    if (night.clientWidth === 0) return;
    night.width = Math.round(night.clientWidth * devicePixelRatio);
    night.height = Math.round(night.clientHeight * devicePixelRatio);
    const scale = night.height / NIGHT_HEIGHT,
      list = slotscope._page_exam_night(currentTheme(), night.width / scale, NIGHT_HEIGHT);
    new Painter(slotscope, night.getContext("2d")!).paint(list, 0, scale);
  }
}
