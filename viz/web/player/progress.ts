// progress.ts -- tracks which scenarios of the course are done, and which lesson the button Continue opens.
import { carry, takeCarried } from "./site_links";
import { readStored, store } from "./site_storage";

const NAME = "course"; // the key of the progress in localStorage, and in the query string of a link
const NUMBERED = "progress"; // the key under which release 1.0 stored its progress
const NUMBERED_LESSONS = 20;

interface State {
  resetAt: number; // when the user last reset the progress; this and changedAt are ms since 1970
  changedAt: number;
  lesson: string; // the scenario opened last; "" if none
  beat: number; // the beat reached in the lesson opened last, from 1; 0 if that lesson is finished
  done: string[];
  answered: string[]; // the lessons that have saved answers, even if the start screen cannot read them
}

export type Place = Pick<State, "lesson" | "beat">;

const EMPTY: State = { resetAt: 0, changedAt: 0, lesson: "", beat: 1, done: [], answered: [] };

/** Returns the name for a lesson that release 1.0 stored by its number. No file can have such a name. */
export const numberedName = (number: number): string => `/${number}`;

function decode(text: string | null): State {
  try {
    const { resetAt, changedAt, lesson, beat, done, answered } = JSON.parse(text ?? "") as State;
    const hasNames =
      [done, answered].every(Array.isArray) && [lesson, ...done, ...answered].every((name) => typeof name === "string");
    const hasNumbers = [resetAt, changedAt, beat].every(Number.isSafeInteger);
    return hasNames && hasNumbers ? { resetAt, changedAt, lesson, beat, done, answered } : EMPTY;
  } catch {
    return EMPTY;
  }
}

/** Decodes the progress of release 1.0. Bit n of `bits` is set if lesson n is done. A `number` beyond the last lesson
 * means that the last lesson is finished. */
function decodeNumbered(text: string | null): State {
  if (!text || !/^\d{1,15}(-\d{1,15}){4}$/.test(text)) return EMPTY;
  const [resetAt = 0, changedAt = 0, number = 0, beat = 1, bits = 0] = text.split("-").map(Number);
  const done = [...Array(32).keys()].filter((each) => bits & (1 << each)).map(numberedName);
  const lesson = number === 0 ? "" : numberedName(number > NUMBERED_LESSONS ? 0 : number);
  return { resetAt, changedAt, lesson, beat, done, answered: [] };
}

const union = (a: string[], b: string[]): string[] => [...new Set([...a, ...b])].sort();

/** Merges two states, because several tabs and pages write them. Progress from before a reset is dropped. */
function merge(a: State, b: State): State {
  if (a.resetAt !== b.resetAt) return a.resetAt > b.resetAt ? a : b;
  return {
    ...(a.changedAt > b.changedAt ? a : b),
    done: union(a.done, b.done),
    answered: union(a.answered, b.answered),
  };
}

export class Progress {
  isStored = false;
  private state: State;
  private recorded = ""; // the position in the lesson that this page stored last, to avoid storing it again
  private hasFinished = false;

  constructor() {
    const numbered = merge(decodeNumbered(takeCarried(NUMBERED)), decodeNumbered(readStored(NUMBERED)));
    this.state = merge(numbered, decode(takeCarried(NAME)));
    this.synchronize();
  }

  get lesson(): string {
    return this.state.lesson;
  }

  get beat(): number {
    return this.state.beat;
  }

  isDone(lesson: string): boolean {
    return this.state.done.includes(lesson);
  }

  hasAnswers(lesson: string): boolean {
    return this.state.answered.includes(lesson);
  }

  /** Takes in what other pages have stored, and stores the result. */
  synchronize(): void {
    this.state = merge(this.state, decode(readStored(NAME)));
    const text = JSON.stringify(this.state);
    this.isStored = store(NAME, text);
    carry(NAME, text, this.isStored);
  }

  /** Records the position in a lesson. Once the lesson is done and its end was reached, going back changes nothing. */
  record(lesson: string, beat: number, { isDone, isAtEnd }: { isDone: boolean; isAtEnd: boolean }): void {
    const place = `${beat} ${isDone} ${isAtEnd}`;
    if (this.hasFinished || place === this.recorded) return;
    this.recorded = place;
    this.hasFinished = isDone && isAtEnd;
    this.synchronize();
    this.change({ lesson, beat: this.hasFinished ? 0 : beat, done: union(this.state.done, isDone ? [lesson] : []) });
  }

  /** Takes over the place from a hand-in file, unless this browser has one. */
  resume({ lesson, beat }: Place): void {
    this.synchronize();
    if (this.state.lesson === "") this.change({ lesson, beat });
  }

  recordAnswer(lesson: string): void {
    this.synchronize();
    this.change({ answered: union(this.state.answered, [lesson]) });
  }

  reset(): void {
    this.synchronize();
    this.change({ ...EMPTY, resetAt: Math.max(Date.now(), this.state.resetAt + 1) });
  }

  private change(fields: Partial<State>): void {
    this.state = { ...this.state, ...fields, changedAt: Math.max(Date.now(), this.state.changedAt + 1) };
    this.synchronize();
  }
}
