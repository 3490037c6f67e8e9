// node_menu.ts -- the menu of a node. It appears beside the node, and has the focus while it is open.
import { type Item, ItemList } from "./content";
import { element } from "./dom";
import type { Figure } from "./figure";
import type { Slotscope } from "./module";

const GAP = 8;

export class NodeMenu {
  readonly root = element("div", "popup node-menu");
  private readonly items: ItemList;
  private selected = -1;

  /** A click in `view` outside any button closes the menu. */
  constructor(
    slotscope: Slotscope,
    private readonly figure: Figure,
    view: HTMLElement,
  ) {
    this.items = new ItemList(slotscope, this.root);
    view.addEventListener("click", (event) => {
      if (this.selected >= 0 && !(event.target as Element).closest("button")) slotscope._page_activate(0, 0);
    });
  }

  /** Shows the menu with these items. `selected` is the host whose menu is open, or -1. */
  show(items: Item[], selected: number): void {
    const { root } = this,
      hadFocus = root.contains(document.activeElement);
    this.items.show(items);
    if (selected === this.selected) return;
    if (hadFocus) this.figure.buttonOf(this.selected)?.focus();
    this.selected = selected;
    if (selected < 0) return;
    const anchor = (this.figure.buttonOf(selected) ?? this.figure.root).getBoundingClientRect();
    const [right, bottom] = [innerWidth - root.offsetWidth - GAP, innerHeight - root.offsetHeight - GAP];
    const left = anchor.right + GAP <= right ? anchor.right + GAP : anchor.left - GAP - root.offsetWidth;
    const top = Math.min(left < GAP ? anchor.bottom + GAP : anchor.top, bottom);
    // Measure where (0, 0) is: some browsers place a fixed element relative to its CSS container, not the window.
    root.style.left = root.style.top = "0";
    const origin = root.getBoundingClientRect();
    root.style.left = `${Math.max(left, GAP) - origin.left}px`;
    root.style.top = `${Math.max(top, GAP) - origin.top}px`;
    root.querySelector("button")?.focus();
  }
}
