// work_store.ts -- the LearnerStore of a page (viz/web/work.c). Only the module reads a record.
import { download } from "./download";
import { downloadSentence } from "./hand_in_form";
import { requestPersistence } from "./persistence";
import { keepWork, NAME_KEY, readWork } from "./student";

export class WorkStore {
  /** Before each key. It separates the scripts of links from those of the site. */
  folder = "";
  /** After a record has changed. */
  onSave = (): void => undefined;
  private readonly confirmLeaving = (event: Event): void => event.preventDefault();

  load(key: string): string {
    return readWork(key === NAME_KEY ? key : this.folder + key);
  }

  save(key: string, text: string): boolean {
    if (key === NAME_KEY) return keepWork(key, text);
    const isStored = keepWork(this.folder + key, text);
    if (isStored) void requestPersistence();
    this.guard(!isStored);
    this.onSave();
    return isStored;
  }

  /** Returns a sentence about the result. */
  deliver(name: string, text: string): string {
    download(name, text, "application/json");
    this.guard(false);
    return downloadSentence(name);
  }

  /** The browser asks before it leaves work that is neither stored nor handed in. */
  private guard(isAtRisk: boolean): void {
    if (isAtRisk) window.addEventListener("beforeunload", this.confirmLeaving);
    else window.removeEventListener("beforeunload", this.confirmLeaving);
  }
}
