// assignment.ts -- "Your work" on the start screen: the points, and one hand-in file with the work on all scenarios.
// The C code is not loaded on this page, so the file's format and name duplicate lua/classroom/work/hand_in.h.
import { element, setText } from "./dom";
import { download } from "./download";
import { downloadSentence, HandInForm } from "./hand_in_form";
import { requestPersistence, storageWarning } from "./persistence";
import type { Progress } from "./progress";
import { keepStudent, readResets, readStudent, readWork } from "./student";
import { type ImportTarget, importButton } from "./work_import";
import { awaitsScore, FORMAT, type WorkRecord } from "./work_record";

const NAME_PART_BYTES = 60;

/** The learner's stored work on one scenario, with the score that its end card has shown. */
export interface Work {
  text: string;
  points: number;
  maximum: number;
  done: boolean;
  questions: string; // a hash of the scenario's questions, to detect that they have changed
}

export interface Entry {
  title: string;
  work: Work | null;
  isMissing: boolean; // the learner has answered in this lesson, but this page cannot read the stored answers
}

export function findWork(scenario: string): Work | null {
  const text = readWork(scenario);
  try {
    const { points, maximum, done, questions } = JSON.parse(text) as Work;
    return Number.isInteger(points) && Number.isInteger(maximum) ? { text, points, maximum, done, questions } : null;
  } catch {
    return null;
  }
}

export const pointsText = (points: number, maximum?: number): string =>
  `${points}${maximum === undefined ? "" : ` of ${maximum}`} ${(maximum ?? points) === 1 ? "point" : "points"}`;

/** Work that was restored from a file after a reset does not have that reset yet. */
function recordOf({ text }: Work): WorkRecord {
  const record = JSON.parse(text) as WorkRecord;
  return { ...record, resets: Math.max(record.resets ?? 0, readResets(record.scenario)) || undefined };
}

function namePart(text: string): string {
  const joined = text.match(/[A-Za-z0-9\u00c0-\u1fff\u2070-\u{10ffff}]+/gu)?.join("-") ?? "";
  const { read } = new TextEncoder().encodeInto(joined, new Uint8Array(NAME_PART_BYTES));
  return joined.slice(0, read).replace(/-$/, "");
}

export class Assignment {
  readonly root = element("section", "work");
  private readonly points = element("strong", "points");
  private readonly storage = element("span", "storage");
  private readonly contents = element("p", "");
  private readonly missing = element("p", "failed");
  private readonly warning = element("p", "");
  private readonly form = new HandInForm(keepStudent, (name) => this.handIn(name.trim()));
  private works: Work[] = [];

  /** `refresh` is called after the user has chosen a hand-in file to import. */
  constructor(
    private readonly title: string,
    private readonly progress: Progress,
    targets: ImportTarget[],
    refresh: () => void,
  ) {
    const summary = element("div", "summary"),
      restore = element("div", "restore"),
      result = element("p", "");
    const choose = importButton(
      () => targets,
      ({ message, hasFailed, place }) => {
        if (place) progress.resume(place);
        refresh();
        setText(result, message);
        result.classList.toggle("failed", hasFailed);
      },
    );
    result.setAttribute("role", "status");
    restore.append(choose, result);
    summary.append(
      element("h2", "", "Your work"),
      this.storage,
      this.points,
      this.contents,
      this.missing,
      this.warning,
    );
    this.root.id = "work";
    this.root.append(summary, this.form.root, restore);
  }

  show(entries: Entry[]): void {
    const { isStored } = this.progress,
      works = entries.flatMap(({ work }) => work ?? []),
      missing = entries.filter(({ isMissing }) => isMissing).map(({ title }) => title);
    const sum = (field: "points" | "maximum"): number => works.reduce((total, work) => total + work[field], 0);
    this.works = works;
    this.root.classList.toggle("empty", isStored && works.length + missing.length === 0);
    this.form.root.hidden = works.length === 0;
    const total = pointsText(sum("points"), works.length === entries.length ? sum("maximum") : undefined),
      warn = (): void => setText(this.warning, isStored ? storageWarning() : "");
    setText(this.points, works.some(awaitsScore) ? "points not added up yet" : total);
    warn();
    if (isStored && works.length > 0) void requestPersistence().then(warn);
    setText(this.storage, isStored ? "saved in this browser" : "not saved: the browser's storage is blocked or full");
    setText(this.contents, `The file will contain your answers in ${works.length} of ${entries.length} lessons.`);
    const advice = `This page lacks answers of: ${missing.join("; ")}. Open each, and hand it in on its end card.`;
    setText(this.missing, missing.length > 0 ? advice : "");
    this.form.showName(readStudent());
    this.form.showMessage("Saves a file for your teacher. Nothing is sent.", false);
  }

  private handIn(student: string): void {
    if (student === "") {
      this.form.showMessage("Enter your name or student number first.", true);
    } else {
      const name = `${namePart(student) || "student"}-${namePart(this.title) || "work"}.slotscope.json`,
        records = this.works.map(recordOf),
        { lesson, beat } = this.progress;
      const file = { slotscope: "hand-in", format: FORMAT, student, lesson, beat, records };
      download(name, `${JSON.stringify(file)}\n`, "application/json");
      this.form.showMessage(downloadSentence(name), false);
    }
  }
}
