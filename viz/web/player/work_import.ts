// work_import.ts -- "Continue from a file": merges a hand-in file into the stored work, and deletes nothing.
import { fileButton } from "./dom";
import type { Place } from "./progress";
import { keepStudent, keepWork, readStudent, readWork } from "./student";
import {
  byPoints,
  crc64,
  FORMAT,
  hasSameOptions,
  hasSameQuestions,
  isIntact,
  mergeRecords,
  type RunOptions,
  type WorkRecord,
} from "./work_record";

const FILE_SIZE_MAX = 8 << 20; // must equal HAND_IN_SIZE_MAX in the C code

/** A lesson or lab whose work a page uses. */
export interface ImportTarget extends RunOptions {
  scenario: string;
  key: string; // the key under which the browser stores the work on this scenario
}

export interface ImportResult {
  message: string;
  hasFailed: boolean;
  hasChanged: boolean;
  place?: Place;
}

interface HandIn {
  student: string;
  records: WorkRecord[];
  place?: Place; // where the student was in the course; only the start screen writes it
}

/** An error whose message is shown to the student. */
class Refusal extends Error {}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

async function readHandIn(file: File): Promise<HandIn> {
  const text = await file
    .slice(0, FILE_SIZE_MAX)
    .text()
    .catch(() => null);
  if (text === null) throw new Refusal(`${file.name} cannot be read; download it to this device, and choose it again.`);
  if (!/"slotscope"\s*:\s*"hand-in"/.test(text))
    throw new Refusal(`${file.name} is not a hand-in file; choose the file that Hand in has saved.`);
  const { format, student, records, lesson, beat } = (parseJson(text) ?? {}) as Record<string, unknown>;
  if (typeof format === "number" && format > FORMAT)
    throw new Refusal(`${file.name} is from a newer version of Slotscope; open it on the site that saved it.`);
  if (format !== FORMAT || typeof student !== "string" || !Array.isArray(records) || !records.every(isIntact))
    throw new Refusal(`${file.name} is damaged or was edited, so nothing was restored; choose another copy.`);
  const hasPlace = typeof lesson === "string" && typeof beat === "number" && Number.isSafeInteger(beat) && beat >= 0;
  return { student, records, place: hasPlace ? { lesson, beat } : undefined };
}

/** Rejects a file with another student's name, so that two students' work is not mixed on a shared computer. */
function checkStudent(student: string): void {
  const normalize = (name: string): string => name.normalize("NFKC").toLowerCase().trim().replace(/\s+/g, " ");
  const own = normalize(readStudent());
  if (own !== "" && student !== "" && own !== normalize(student))
    throw new Refusal(
      `This file is from ${student}, but this browser has the name ${readStudent()}; ` +
        "if both are you, clear the name beside Hand in, and choose the file again.",
    );
}

function keep(key: string, text: string): void {
  if (!keepWork(key, text))
    throw new Refusal("The browser's storage is blocked or full, so the file cannot be restored; use another browser.");
}

/** Keeps work that an import replaces, under its key plus a hash. If the work under a lesson's plain key is for other
 * questions, the lesson looks under the hash of its own questions (viz/app/learner_store.c). */
function setAside(key: string, text: string, hash = crc64([text])): void {
  const oldKey = `${key}~old-${BigInt(`0x${hash}`).toString(16)}`,
    displaced = readWork(oldKey);
  if (displaced !== "" && displaced !== text) keep(`${key}~old-${crc64([displaced])}`, displaced);
  keep(oldKey, text);
}

type Outcome = "known" | "restored" | "separate";

function importRecord(key: string, record: WorkRecord): Outcome {
  const text = readWork(key),
    stored = parseJson(text);
  if (!isIntact(stored)) {
    if (text !== "") setAside(key, text);
    keep(key, JSON.stringify(record));
    return "restored";
  }
  const isComparable = hasSameQuestions(record, stored),
    merged = isComparable ? mergeRecords(record, stored) : null;
  if (merged === stored) return "known";
  const [used, unused] = isComparable ? byPoints(record, stored) : [stored, record];
  if (!merged) setAside(key, JSON.stringify(unused), unused.questions);
  keep(key, JSON.stringify(merged ?? used));
  return merged ? "restored" : "separate";
}

const lessons = (count: number): string => `${count} ${count === 1 ? "lesson" : "lessons"}`;

function importHandIn({ student, records, place }: HandIn, targets: ImportTarget[], name: string): ImportResult {
  const found = records.flatMap((record) => {
    const target = targets.find((each) => each.scenario === record.scenario && hasSameOptions(each, record));
    return target ? [{ record, key: target.key }] : [];
  });
  if (found.length === 0)
    throw new Refusal(`${name} has only work on other lessons, or with other settings; choose another file.`);
  checkStudent(student);
  const titles: Record<Outcome, string[]> = { known: [], restored: [], separate: [] };
  for (const { key, record } of found) titles[importRecord(key, record)].push(record.title || record.scenario);
  if (readStudent().trim() === "") keepStudent(student);
  const { restored, separate } = titles,
    unused = records.length - found.length;
  const sentences = [
    restored.length > 0 && `Your work on ${lessons(restored.length)} is restored.`,
    restored.length + separate.length === 0 && "This browser already has that work.",
    separate.length > 0 &&
      `The file and this browser have different editions of: ${separate.join("; ")}. ` +
        "Both are kept, and each lesson uses one that fits it.",
    unused > 0 && `The rest of the file (${lessons(unused)}) is not for this page.`,
  ];
  const hasChanged = restored.length + separate.length > 0;
  return { message: sentences.filter(Boolean).join(" "), hasFailed: false, hasChanged, place };
}

/** Creates the button that imports a hand-in file. `prepare` returns the scenarios, just before storage is read. */
export function importButton(prepare: () => ImportTarget[], report: (result: ImportResult) => void): HTMLButtonElement {
  return fileButton("Continue from a file", async (file) => {
    try {
      const handIn = await readHandIn(file);
      report(importHandIn(handIn, prepare(), file.name));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      report({ message: error.message, hasFailed: true, hasChanged: false });
    }
  });
}
