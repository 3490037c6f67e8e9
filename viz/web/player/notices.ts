// notices.ts -- the licenses of everything that the player contains.
import { button, element } from "./dom";

declare global {
  const slotscopeNotices: string; // the text of the licenses; build.mjs defines it at the start of the bundle
}

export function showNotices(): void {
  const dialog = element("dialog", "notices"),
    text = element("pre", "", slotscopeNotices);
  dialog.setAttribute("aria-label", "Licenses");
  text.tabIndex = 0;
  dialog.append(
    button("Close", () => dialog.close()),
    text,
  );
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}
