// notices.ts -- the licenses of everything that the player contains.
import { element, showDialog } from "./dom";

declare global {
  const slotscopeNotices: string; // the text of the licenses; build.mjs defines it at the start of the bundle
}

export function showNotices(): void {
  showDialog("Licenses", element("pre", "", slotscopeNotices));
}
