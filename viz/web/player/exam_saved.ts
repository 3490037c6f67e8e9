// exam_saved.ts -- chooses the seed of the exam, and saves the student's actions for each seed across reloads.
import { readAddress, readSeed } from "./address";
import { readStored, store } from "./site_storage";

const LAST_SEED = "exam";
const RANDOM_SEED_MAX = 9999;

export interface Saved {
  record: string;
  draft: string; // the repair script being edited
}

export const randomSeed = (): bigint => BigInt(1 + Math.floor(Math.random() * RANDOM_SEED_MAX));
/** Returns a new exam. Its header must match exam_header_write in lua/classroom/exam/record.c. */
export const emptyExam = (seed: bigint, attempt = 1): Saved => ({
  record: `seed ${seed} rules 2 attempt ${attempt}\n`,
  draft: "",
});

/** Returns the seed in the URL; otherwise that of the last exam; otherwise a random one. */
export function chooseSeed(): bigint {
  return readAddress(location.hash).seed ?? readSeed(readStored(LAST_SEED) ?? "") ?? randomSeed();
}

export function loadExam(seed: bigint): Saved {
  const empty = emptyExam(seed),
    inHistory: Partial<Saved> | null = history.state;
  const record = readStored(`exam ${seed}`) ?? inHistory?.record;
  // Resume a saved exam only if it has this seed and, if release 1.0 saved it (no "rules 2"), at least one action.
  if (!record?.match(`^seed ${seed}( rules 2 attempt [1-9]\\d*\n|\n.)`)) return empty;
  return { record, draft: readStored(`repair ${seed}`) ?? inHistory?.draft ?? "" };
}

/** A busy tab sees another tab's changes late, so it would undo them by storing an unchanged value. */
const update = (name: string, value: string): boolean => readStored(name) === value || store(name, value);

/** Saves the exam, and returns whether storage is available. Without it, history.state keeps the exam across a
 * reload. */
export function saveExam(seed: bigint, saved: Saved): boolean {
  const isStored =
    update(`exam ${seed}`, saved.record) && update(`repair ${seed}`, saved.draft) && store(LAST_SEED, String(seed));
  try {
    if (!isStored || location.hash !== `#seed=${seed}`) history.replaceState(saved, "", `#seed=${seed}`);
  } catch {
    // Ignore the error: browsers limit how often the history may change. The next call saves everything again.
  }
  return isStored;
}
