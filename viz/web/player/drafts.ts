// drafts.ts -- the scripts of a page's playground, kept in localStorage.
//
// Each script that is opened is a draft of its own, so no example, link or other tab overwrites an edit.
import { readSeed } from "./address";
import { readStored, store } from "./site_storage";

export interface Draft {
  id: string;
  name: string;
  text: string;
  seed: string;
  settings: Record<string, string>;
  isEdited: boolean;
}

const NAME = `drafts ${location.pathname.split("/").at(-1)}`;
const DRAFTS_MAX = 20;

export function newDraft(script: Omit<Draft, "id" | "isEdited">): Draft {
  return { ...script, id: crypto.getRandomValues(new Uint32Array(2)).join("-"), isEdited: false };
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

  keep(draft: Draft): void {
    const others = this.list().filter(({ id, isEdited }) => isEdited && id !== draft.id);
    this.drafts = [draft, ...others].slice(0, DRAFTS_MAX);
    this.isStored = store(NAME, JSON.stringify(this.drafts));
  }
}
