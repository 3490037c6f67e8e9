// work_card.ts -- "Your work" on the end card of a lesson or a lab (viz/screens/lesson/work_card.h).
import { button, element, setText } from "./dom";
import { HandInForm } from "./hand_in_form";
import { type Slotscope, withText } from "./module";
import { requestPersistence, storageRisk } from "./persistence";

interface Row {
  label: string;
  marks: ("open" | "correct" | "incorrect")[];
  status: string;
  isOpen: boolean;
}

/** The contents of the work card, from the JSON of web_add_work in viz/web/work.c. */
export interface WorkFacts {
  rows: Row[];
  points: string;
  storage: string;
  isStored: boolean;
  form?: { name: string; message: string; hasFailed: boolean };
}

/** The warning for each StorageRisk. Each must fit on one line on a phone. */
const RISKY_STORAGE = {
  none: "",
  eviction: "saved in this browser, which may delete it",
  frame: "saved, but may be lost when you leave",
};

export class WorkCard {
  readonly root = element("section", "work");
  private readonly points = element("strong", "points");
  private readonly storage = element("span", "storage");
  private readonly rows = element("ul", "");
  private readonly form: HandInForm;
  private shown = "";

  constructor(private readonly slotscope: Slotscope) {
    const summary = element("div", "summary");
    this.form = new HandInForm(
      (name) => withText(slotscope, name, (text) => slotscope._page_work_set_name(text)),
      () => slotscope._page_work_hand_in(),
    );
    summary.append(element("h2", "", "Your work"), this.storage, this.points, this.rows);
    this.root.append(summary, this.form.root);
  }

  show({ rows, points, storage, isStored, form }: WorkFacts): void {
    const showStorage = (): void => setText(this.storage, (isStored && RISKY_STORAGE[storageRisk()]) || storage);
    setText(this.points, points);
    showStorage();
    if (isStored) void requestPersistence().then(showStorage);
    this.form.root.hidden = !form;
    if (form) {
      this.form.showName(form.name);
      this.form.showMessage(form.message, form.hasFailed);
    }
    if (this.shown === JSON.stringify(rows)) return;
    this.shown = JSON.stringify(rows);
    this.rows.replaceChildren(...rows.map((row, index) => this.rowElement(row, index)));
  }

  private rowElement({ label, marks, status, isOpen }: Row, index: number): HTMLElement {
    const row = element("li", ""),
      dots = element("span", "marks"),
      finish = button("Finish", () => this.slotscope._page_work_finish(index));
    if (marks.length > 0) Object.assign(dots, { role: "img", ariaLabel: marks.join(", ") });
    dots.append(...marks.map((mark) => element("span", mark)));
    finish.ariaLabel = `Finish: ${label}`;
    row.append(element("span", "", label), dots, element(isOpen ? "b" : "span", "result", status));
    if (isOpen) row.append(finish);
    return row;
  }
}
