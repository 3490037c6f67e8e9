// student.ts -- the name under which the student hands in, which all pages of a site remember.
import { readStored, store } from "./site_storage";

const NAME = "work ~name"; // as LEARNER_NAME_KEY in viz/app/learner.h

export const readStudent = (): string => readStored(NAME) ?? "";

export function keepStudent(name: string): void {
  store(NAME, name);
}
