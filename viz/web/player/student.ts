// student.ts -- keeps the student's name and work in the browser's storage, under the keys that viz/app/learner.h uses.
import { readStored, removeStored, store } from "./site_storage";

const PREFIX = "work ";
export const NAME_KEY = "~name";

export const readWork = (key: string): string => readStored(PREFIX + key) ?? "";
/** Stores a work record, and returns whether that succeeded. */
export const keepWork = (key: string, text: string): boolean => store(PREFIX + key, text);
export const removeAllWork = (): void => removeStored(PREFIX);

export const readStudent = (): string => readWork(NAME_KEY);

export function keepStudent(name: string): void {
  keepWork(NAME_KEY, name);
}
