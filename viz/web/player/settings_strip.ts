// settings_strip.ts -- shows the settings that a beat assumes (viz/screens/lesson/settings_strip.h) as HTML.
import { button, element } from "./dom";

export interface Chip {
  text: string;
  isNew: boolean;
}

export class SettingsStrip {
  readonly root = element("div", "settings");
  private readonly list = element("div", "");
  private readonly more = button("", () => this.turn());
  private chips: Chip[] = [];
  private first = 0;

  constructor() {
    this.more.title = "More settings";
    this.root.append(this.list, this.more);
    this.root.hidden = true;
    new ResizeObserver(() => this.fit()).observe(this.root);
  }

  show(chips: Chip[]): void {
    if (JSON.stringify(chips) === JSON.stringify(this.chips)) return;
    this.chips = chips;
    this.first = 0;
    this.root.hidden = chips.length === 0;
    this.fit();
    if (!this.more.classList.contains("new")) return;
    this.first = chips.findIndex(({ isNew }) => isNew); // a changed setting did not fit, so start the list with it
    this.fit();
  }

  private turn(): void {
    this.first = (this.first + Math.max(this.list.childElementCount, 1)) % this.chips.length;
    this.fit();
    this.more.focus();
  }

  /** Shows as many settings as fit, and the number of the remaining ones on the button after them. */
  private fit(): void {
    const { chips, first, list, more } = this,
      shown = [...chips.slice(first), ...chips.slice(0, first)];
    list.replaceChildren(...shown.map(({ text, isNew }) => element("span", isNew ? "new" : "", text)));
    more.hidden = true;
    more.className = "";
    while (shown.length > 0 && list.scrollWidth > list.clientWidth) {
      list.lastElementChild!.remove();
      if (shown.pop()!.isNew) more.className = "new";
      more.hidden = false;
      more.textContent = `+${chips.length - shown.length}`;
    }
  }
}
