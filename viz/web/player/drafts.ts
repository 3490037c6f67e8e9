// drafts.ts -- the scripts of a page's playground, kept in localStorage.
//
// Each script that is opened is a draft of its own, so no example, link or other tab overwrites an edit. Only the user
// deletes one.
import { readSeed } from "./address";
import { readStored, store } from "./site_storage";

export interface Draft {
  id: string;
  name: string;
  text: string;
  seed: string;
  settings: Record<string, string>;
  isEdited: boolean;
  savedAt?: number; // when this text was first stored, as Date.now() gives it
}

const NAME = `drafts ${location.pathname.split("/").at(-1)}`;

const newId = (): string => crypto.getRandomValues(new Uint32Array(2)).join("-");

export function newDraft(script: Omit<Draft, "id" | "isEdited">): Draft {
  return { ...script, id: newId(), isEdited: false };
}

function isDraft(value: Partial<Draft> | null): value is Draft {
  const hasTexts = [value?.id, value?.name, value?.text, value?.seed].every((field) => typeof field === "string");
  return hasTexts && readSeed(value?.seed ?? "") !== null && value?.settings instanceof Object;
}

/** The drafts, the latest first. If the browser refuses storage, they last until the page is closed. */
export class Drafts {
  /** Whether the last attempt to save a draft in localStorage succeeded. */
  isStored = true;
  private drafts: Draft[] = [];

  list(): Draft[] {
    const stored = this.isStored ? readStored(NAME) : null;
    try {
      if (stored !== null) this.drafts = (JSON.parse(stored) as Draft[]).filter(isDraft);
    } catch {
      // The stored value is not a list of drafts, and is ignored.
    }
    return this.drafts;
  }

  /** Returns the draft as it is stored. If another tab has changed it meanwhile, it becomes a draft of its own. */
  keep(draft: Draft): Draft {
    const stored = this.list().find(({ id }) => id === draft.id),
      isSame = stored?.text === draft.text,
      hasConflict = stored?.isEdited && !isSame && stored.savedAt !== draft.savedAt;
    const kept = { ...draft, id: hasConflict ? newId() : draft.id, savedAt: isSame ? stored.savedAt : Date.now() };
    this.write([kept, ...this.drafts.filter(({ id, isEdited }) => isEdited && id !== kept.id)]);
    return kept;
  }

  /** Gives a draft the identity of an edit with the same text, so that the list has that text only once. */
  merged(draft: Draft): Draft {
    const same = this.list().find(({ isEdited, text }) => isEdited && text === draft.text);
    return same ? { ...draft, id: same.id, savedAt: same.savedAt, isEdited: true } : draft;
  }

  remove(draft: Draft): void {
    this.write(this.list().filter(({ id }) => id !== draft.id));
  }

  private write(drafts: Draft[]): void {
    this.drafts = drafts;
    this.isStored = store(NAME, JSON.stringify(drafts));
  }
}
