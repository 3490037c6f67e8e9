// student.ts -- keeps the student's name and work in the browser's storage, under the keys that viz/app/learner.h uses.
import { readStored, removeStored, store } from "./site_storage";

const PREFIX = "work ";
export const NAME_KEY = "~name";

export const readWork = (key: string): string => readStored(PREFIX + key) ?? "";
/** Stores a work record, and returns whether that succeeded. */
export const keepWork = (key: string, text: string): boolean => store(PREFIX + key, text);

/** Returns how often the work on a scenario was reset. viz/app/learner_store.c reads the same key. */
export const readResets = (scenario: string): number => Number(readWork(`${scenario}~resets`)) || 0;

/** Removes all work and the name, but counts the reset for each of these scenarios that had work. */
export function resetWork(scenarios: string[]): void {
  const counts = scenarios.map((name) => [name, readResets(name) + Number(readWork(name) !== "")] as const);
  removeStored(PREFIX);
  for (const [name, count] of counts) if (count > 0) keepWork(`${name}~resets`, String(count));
}

export const readStudent = (): string => readWork(NAME_KEY);

export function keepStudent(name: string): void {
  keepWork(NAME_KEY, name);
}
