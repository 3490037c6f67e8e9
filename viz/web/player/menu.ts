// menu.ts -- the menu of a node or a button. It appears beside that, and has the focus while it is open.
import { type Item, ItemList } from "./content";
import { element } from "./dom";
import type { Figure } from "./figure";
import type { Slotscope } from "./module";

const GAP = 8;

/** From the JSON of page_lesson. */
export interface MenuFacts {
  kind: number;
  host: number; // the host that the menu belongs to, or -1
  isForm: boolean; // each heading is followed by a row of choices
  items: Item[];
}

export class Menu {
  readonly root = element("div", "popup run-menu");
  private readonly items: ItemList;
  private shown = "";
  private anchor: HTMLElement | null = null;

  /** A click in `view` outside any button closes the menu. */
  constructor(
    slotscope: Slotscope,
    private readonly figure: Figure,
    private readonly view: HTMLElement,
  ) {
    this.items = new ItemList(slotscope, this.root);
    view.addEventListener("click", (event) => {
      if (this.shown !== "" && !(event.target as Element).closest("button, .run-menu")) slotscope._page_activate(0, 0);
    });
  }

  show(facts?: MenuFacts): void {
    const { root } = this,
      hadFocus = root.contains(document.activeElement),
      shown = facts ? `${facts.kind} ${facts.host}` : "";
    this.items.show(facts?.items ?? []);
    if (shown === this.shown) return;
    if (hadFocus) this.anchor?.focus();
    this.shown = shown;
    if (!facts) return;
    root.classList.toggle("form", facts.isForm);
    root.classList.toggle("controls", facts.isForm);
    this.anchor = this.figure.buttonOf(facts.host) ?? this.view.querySelector(`[data-menu="${facts.kind}"]`);
    const anchor = (this.anchor ?? this.figure.root).getBoundingClientRect();
    const [right, bottom] = [innerWidth - root.offsetWidth - GAP, innerHeight - root.offsetHeight - GAP];
    const beside = anchor.right + GAP <= right ? anchor.right + GAP : anchor.left - GAP - root.offsetWidth,
      below = anchor.bottom + GAP <= bottom ? anchor.bottom + GAP : anchor.top - GAP - root.offsetHeight;
    const [left, top] =
      facts.host < 0
        ? [Math.min(anchor.left, right), below]
        : [beside, Math.min(beside < GAP ? anchor.bottom + GAP : anchor.top, bottom)];
    // Measure where (0, 0) is: some browsers place a fixed element relative to its CSS container, not the window.
    root.style.left = root.style.top = "0";
    const origin = root.getBoundingClientRect();
    root.style.left = `${Math.max(left, GAP) - origin.left}px`;
    root.style.top = `${Math.max(top, GAP) - origin.top}px`;
    (root.querySelector<HTMLElement>(".chosen") ?? root.querySelector("button"))?.focus();
  }
}
