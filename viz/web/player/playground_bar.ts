// playground_bar.ts -- the toolbar of the playground: scripts, Run, seed and tools. What does not fit goes into a menu.
import { button, element } from "./dom";
import { moveInPopup } from "./lesson_input";

export interface BarOwner {
  /** Returns the rows of the menu "Examples". It is called each time the menu opens. */
  scripts(): HTMLElement[];
  run(): void;
}

const hasRoom = matchMedia("(min-width: 1200px)");

function dropdown(label: string, className: string): { root: HTMLDetailsElement; list: HTMLElement } {
  const root = element("details", `dropdown ${className}`),
    summary = element("summary", "", label),
    list = element("div", "popup");
  root.append(summary, list);
  const close = (): void => {
    if (list.contains(document.activeElement)) summary.focus();
    root.open = false;
  };
  // Close the menu before a clicked item acts, so that a dialog that it opens returns the focus to the menu's button.
  const closeOnClick = ({ target }: Event): void => {
    if (!root.contains(target as Node) || (target as Element).matches("button, a")) close();
  };
  document.addEventListener("click", closeOnClick, true);
  root.addEventListener("keydown", (event) => {
    if (event.key === "Escape") close();
    else if (moveInPopup(event)) event.preventDefault();
  });
  return { root, list };
}

export class PlaygroundBar {
  readonly root = element("header", "playground-bar own-keys");
  readonly seed = Object.assign(element("input", ""), { inputMode: "numeric", autocomplete: "off" });

  /** `tools` appear in the bar if they fit, and otherwise in the menu. `more` are always in the menu. */
  constructor(owner: BarOwner, tools: HTMLElement[], more: HTMLElement[]) {
    const brand = element("h1", "", "Slotscope "),
      examples = dropdown("Examples", "examples"),
      menu = dropdown("\u2022\u2022\u2022", "tools-menu"),
      run = button("Run", () => owner.run()),
      seed = element("label", "seed", "Seed"),
      row = element("div", "row");
    brand.append(element("span", "", "Playground"));
    run.className = "primary run";
    run.setAttribute("aria-keyshortcuts", "Control+Enter");
    seed.append(this.seed);
    this.seed.addEventListener("change", () => owner.run());
    examples.root.firstElementChild?.addEventListener("click", () => examples.list.replaceChildren(...owner.scripts()));
    menu.root.firstElementChild?.setAttribute("aria-label", "Menu");
    const arrange = (): void => {
      menu.list.replaceChildren(...more);
      (hasRoom.matches ? row : menu.list).prepend(seed, ...tools);
    };
    hasRoom.addEventListener("change", arrange);
    arrange();
    this.root.append(brand, examples.root, run, element("span", "hint", "Ctrl Enter"), row, menu.root);
  }
}
