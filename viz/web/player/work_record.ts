// work_record.ts -- checks and merges records of a learner's work. The start screen does not load the C code, so this
// duplicates the format and the checksum of lua/classroom/work/record_json.c.

interface WorkEntry {
  kind: string;
  number?: number;
  part?: number;
  choice?: number;
  points?: number;
  time?: number;
  text?: string;
  node?: string;
}

export interface WorkRecord {
  format: number;
  scenario: string;
  title: string;
  version: string;
  edition: string;
  questions: string; // a hash of the lesson's questions; zero if not all were known when the record was saved
  seed: string;
  settings: Record<string, string>;
  points: number;
  maximum: number;
  done: boolean;
  entries: WorkEntry[];
  ids?: string[]; // random, so that `grade` can report a copy; this and `resets` are outside the checksum
  resets?: number;
  checksum: string;
}

export const FORMAT = 1;
const ENTRIES_MAX = 20000;
const CRC_POLYNOMIAL = 0x95ac9329ac4bc9b5n;
const ACTIONS = ["typed", "evidence", "continue", "skip", "command", "lua", "rewind"];
const ANSWERS = ["prediction", "answer", "card", "try", "goal"];

// --- the checksum ---

function encode(value: string | number | bigint): number[] {
  if (typeof value === "string") return [...new TextEncoder().encode(value), 0];
  const rest = BigInt(value) >> 7n,
    low = Number(BigInt(value) & 127n);
  return rest > 0n ? [low | 128, ...encode(rest)] : [low];
}

export function crc64(values: (string | number | bigint)[]): string {
  let crc = 0n;
  for (const byte of values.flatMap(encode)) {
    crc ^= BigInt(byte);
    for (let bit = 0; bit < 8; bit++) crc = (crc >> 1n) ^ (crc & 1n ? CRC_POLYNOMIAL : 0n);
  }
  return crc.toString(16).padStart(16, "0");
}

const sortedSettings = ({ settings }: Pick<WorkRecord, "settings">): [string, string][] =>
  Object.entries(settings).sort(([a], [b]) => (a < b ? -1 : 1));

function valuesOf(entry: WorkEntry): (string | number)[] {
  const { kind, text = "", node = "", number = 0, part = 0, choice = 0, points = 0, time = 0 } = entry;
  return [kind, text, node, number, part, choice, points, time];
}

function checksumOf(record: WorkRecord): string {
  const { scenario, title, version, edition, seed, points, maximum, done, questions, entries } = record,
    settings = sortedSettings(record);
  const head = [BigInt(`0x${edition}`), BigInt(seed), points, maximum, Number(done), BigInt(`0x${questions}`)];
  return crc64([scenario, title, version, ...head, settings.length, ...settings.flat(), ...entries.flatMap(valuesOf)]);
}

export function isIntact(value: unknown): value is WorkRecord {
  try {
    const record = value as WorkRecord;
    return record.format === FORMAT && record.entries.length <= ENTRIES_MAX && record.checksum === checksumOf(record);
  } catch {
    return false; // a field of the JSON record is missing, or has the wrong type
  }
}

// --- merging ---

export type RunOptions = Pick<WorkRecord, "seed" | "settings">;

export const hasSameOptions = (a: RunOptions, b: RunOptions): boolean =>
  a.seed === b.seed && JSON.stringify(sortedSettings(a)) === JSON.stringify(sortedSettings(b));

const knowsQuestions = ({ questions }: Pick<WorkRecord, "questions">): boolean => /[^0]/.test(questions);

export const hasSameQuestions = (a: WorkRecord, b: WorkRecord): boolean =>
  knowsQuestions(a) && knowsQuestions(b) ? a.questions === b.questions : a.edition === b.edition;

/** Returns true for a merged record that has no score yet. Only the lesson can score it; until then its maximum is
 * 0. */
export const awaitsScore = (record: Pick<WorkRecord, "maximum" | "questions">): boolean =>
  record.maximum === 0 && knowsQuestions(record);

const isAction = ({ kind }: WorkEntry): boolean => ACTIONS.includes(kind);

/** Returns a key for comparing entries. It ignores points, and the time of all but actions, so a goal counts only
 * once. */
const identityOf = (entry: WorkEntry): string =>
  JSON.stringify(valuesOf({ ...entry, points: 0, time: isAction(entry) ? entry.time : 0 }));

function continues(later: WorkRecord, earlier: WorkRecord): boolean {
  const identities = later.entries.map(identityOf);
  return earlier.entries.every((entry, i) => identityOf(entry) === identities[i]);
}

/** Orders two records. `preferred` comes first, unless `other` has more points or still awaits its score. */
export function byPoints(preferred: WorkRecord, other: WorkRecord): [WorkRecord, WorkRecord] {
  return awaitsScore(other) || other.points > preferred.points ? [other, preferred] : [preferred, other];
}

/** Merges two records of work on the same questions; null if that is impossible. First answers count, so the better
 * record goes first, and the result has at least the points of each. A lab's commands become two attempts. */
export function mergeRecords(file: WorkRecord, stored: WorkRecord): WorkRecord | null {
  if (continues(stored, file)) return stored;
  if (continues(file, stored)) return file;
  const [first, second] = byPoints(file, stored),
    known = new Set(first.entries.map(identityOf));
  const isNew = (entry: WorkEntry): boolean => !known.has(identityOf(entry));
  if (!second.entries.some(isNew)) return first;
  const isLab = second.entries.some(isAction);
  // A lab's commands are replayed, so both records must come from the same scenario text and program version.
  if (isLab && (first.edition !== second.edition || first.version !== second.version)) return null;
  const added = second.entries.filter((entry) => isAction(entry) || isNew(entry));
  const merged = { ...first, entries: [...first.entries, ...(isLab ? [{ kind: "rewind" }] : []), ...added] };
  merged.ids = [...new Set([first.ids ?? [], second.ids ?? []].flat())];
  merged.resets = Math.max(first.resets ?? 0, second.resets ?? 0);
  if (added.some(({ kind }) => ANSWERS.includes(kind)))
    Object.assign(merged, { points: 0, maximum: 0, done: first.done || second.done });
  return merged.entries.length <= ENTRIES_MAX ? { ...merged, checksum: checksumOf(merged) } : null;
}
