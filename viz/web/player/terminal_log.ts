// terminal_log.ts -- the terminal's rows. At most ROWS_MAX are in the document; a button at either end loads more. The
// element of an unchanged row is reused, so that a selection and the focus survive new output.
import { button, element, setChildren, setText } from "./dom";
import { readJson, type Slotscope } from "./module";
import { badgeElement, NO_ROW, type Row, spanElement, type TerminalFacts } from "./terminal_facts";

const ROWS_MAX = 400;
const ROWS_A_PAGE = 10;
const END_PX = 8; // if the terminal is scrolled to within this many px of its end, it scrolls along with new output

function rowElement({ kind, spans, tail, badge }: Row): HTMLElement {
  const root = element("div", "terminal-row"),
    text = element("span", "terminal-text");
  text.append(...spans.map(spanElement));
  if (tail) text.appendChild(element("span", "terminal-tail")).append(...tail.map(spanElement));
  root.append(...(badge ? [badgeElement(badge)] : []), text);
  root.dataset.kind = kind;
  root.tabIndex = -1;
  if (kind === "folded" || kind === "unfolded") {
    root.setAttribute("role", "button");
    root.setAttribute("aria-expanded", String(kind === "unfolded"));
  }
  return root;
}

export class TerminalLog {
  readonly root = element("div", "terminal-log");
  private readonly list = element("div", "");
  private readonly earlier = button("", () => this.reveal(this.first - 1));
  private readonly later = button("", () => this.reveal(this.first + this.rows.length));
  private elements = new Map<string, HTMLElement>(); // keyed by the row's JSON
  private rows: HTMLElement[] = [];
  private first = 0;
  private count = 0;
  private version = "";
  private follows = true;
  private start = NO_ROW; // a row that automatic scrolling must keep in view
  private scrolledTo = 0; // the last known scrollTop, to detect scrolling by the user
  private selected = NO_ROW;
  private hovered = NO_ROW;

  constructor(private readonly slotscope: Slotscope) {
    const { root } = this;
    root.tabIndex = 0;
    root.translate = false;
    root.setAttribute("role", "log");
    root.setAttribute("aria-live", "off"); // terminal.ts announces whole replies
    root.setAttribute("aria-label", "Output. Up and Down select and explain a line.");
    root.append(this.earlier, this.list, this.later);
    root.addEventListener("scroll", () => this.noteScroll());
    root.addEventListener("keydown", (event) => this.onKey(event));
    root.addEventListener("click", (event) => this.onClick(event.target as Element));
    root.addEventListener("pointerleave", () => this.point(this.selected, NO_ROW));
    root.addEventListener("pointermove", ({ pointerType, buttons, target }) => {
      if (pointerType === "mouse" && buttons === 0) this.point(this.selected, this.indexOf(target as Node));
    });
    document.addEventListener("copy", (event) => this.onCopy(event));
    new ResizeObserver(() => this.keepInView()).observe(root);
  }

  /** Updates the displayed output. The rows are fetched from the C code again whenever `version` changes. */
  show({ rowCount, explained, isPointing }: TerminalFacts, version: string): void {
    if (!isPointing) this.point(NO_ROW, NO_ROW);
    if (version !== this.version) {
      const selected = this.rowAt(this.selected)?.textContent;
      this.version = version;
      if (rowCount !== this.count) this.start = NO_ROW;
      this.count = rowCount;
      this.load(this.follows ? rowCount : this.first);
      if (this.rowAt(this.selected)?.textContent !== selected) this.point(NO_ROW, NO_ROW);
      if (this.follows) this.scrollToEnd();
    }
    this.mark("explained", explained);
    this.mark("selected", this.selected);
  }

  /** Returns to the newest output. */
  follow(): void {
    this.root.classList.remove("read-back");
    this.follows = true;
    this.start = NO_ROW;
    this.version = "";
    this.point(NO_ROW, NO_ROW);
  }

  /** Scrolls to the start of a server's reply or a help text. Other output stays at its end, which has the result. */
  showReply({ isFromServer }: TerminalFacts): void {
    const input = this.first + this.rows.length - this.reply.length - 1;
    if (!this.follows || !(isFromServer || /\bhelp\s*$/.test(this.rowAt(input)?.textContent ?? ""))) return;
    this.start = input;
    this.scrollToEnd();
  }

  /** The rows since the last input. */
  get reply(): string[] {
    const input = this.rows.map((row) => row.dataset.kind).lastIndexOf("input");
    return this.rows.slice(input + 1).map((row) => row.lastChild!.textContent ?? "");
  }

  // --- the rows that are elements ---

  private load(first: number): void {
    const { slotscope, count } = this,
      elements: typeof this.elements = new Map();
    this.first = Math.max(0, Math.min(first, count - ROWS_MAX));
    for (const row of readJson<Row[]>(slotscope, slotscope._page_terminal_rows(this.first, this.first + ROWS_MAX))) {
      const key = JSON.stringify(row);
      elements.set(key, this.elements.get(key) ?? rowElement(row));
    }
    const focused = this.indexOf(document.activeElement);
    this.elements = elements;
    this.rows = [...elements.values()];
    setChildren(this.list, this.rows);
    if (!this.root.contains(document.activeElement)) this.rowAt(focused)?.focus({ preventScroll: true });
    const rest = count - this.first - this.rows.length;
    this.earlier.hidden = this.first === 0;
    this.later.hidden = rest === 0;
    setText(this.earlier, `Earlier lines: ${this.first.toLocaleString("en")}`);
    setText(this.later, `Later lines: ${rest.toLocaleString("en")}`);
  }

  private rowAt(index: number): HTMLElement | undefined {
    return this.rows[index - this.first];
  }

  private indexOf(node: Node | null): number {
    const place = this.rows.findIndex((row) => row.contains(node));
    return place < 0 ? NO_ROW : this.first + place;
  }

  private mark(name: string, index: number): void {
    const marked = this.list.querySelector(`.${name}`);
    if (marked === this.rowAt(index)) return;
    marked?.classList.remove(name);
    this.rowAt(index)?.classList.add(name);
  }

  // --- scrolling ---

  private scrollToEnd(): void {
    this.root.scrollTop = this.root.scrollHeight;
    const start = this.rowAt(this.start)?.getBoundingClientRect();
    if (start) this.root.scrollTop += Math.min(0, start.top - this.root.getBoundingClientRect().top);
    this.scrolledTo = this.root.scrollTop;
  }

  private noteScroll(): void {
    if (this.version === "") return; // ignore stale scroll events just after a jump to the newest output
    const { scrollTop, scrollHeight, clientHeight } = this.root;
    if (this.start !== NO_ROW && scrollTop > this.scrolledTo) {
      this.start = NO_ROW;
      this.follows = false;
    }
    if (scrollHeight - scrollTop - clientHeight < END_PX) this.follows = this.first + this.rows.length === this.count;
    else if (scrollTop < this.scrolledTo) this.follows = false;
    // When the user scrolls up to read older output, make room for it: the CSS class "read-back" shrinks the figure.
    if (!this.follows && this.selected === NO_ROW && scrollTop < this.scrolledTo) this.root.classList.add("read-back");
    this.scrolledTo = scrollTop;
  }

  /** Keeps the selected row or the end in view when the log is resized, unless that would move a row under the
   * mouse. */
  private keepInView(): void {
    if (this.hovered !== NO_ROW) return;
    if (this.selected !== NO_ROW) this.rowAt(this.selected)?.scrollIntoView({ block: "nearest" });
    else if (this.follows) this.scrollToEnd();
  }

  private reveal(wanted: number): void {
    const index = Math.max(0, Math.min(wanted, this.count - 1));
    this.follows = index >= this.count - 1;
    if (!this.rowAt(index)) this.load(index - ROWS_MAX / 2);
    this.rowAt(index)?.focus();
    this.point(index, NO_ROW);
  }

  // --- pointing ---

  private point(selected: number, hovered: number): void {
    if (selected === this.selected && hovered === this.hovered) return;
    this.selected = selected;
    this.hovered = hovered;
    this.slotscope._page_terminal_point(hovered === NO_ROW ? selected : hovered);
  }

  private onClick(target: Element): void {
    const index = this.indexOf(target);
    if (index === NO_ROW || target.closest("[data-host]") || this.selection) return;
    if (this.slotscope._page_terminal_toggle_fold(index)) this.follows = false;
    else this.point(index === this.selected ? NO_ROW : index, this.hovered);
  }

  private onKey(event: KeyboardEvent): void {
    const focused = this.indexOf(event.target as Node),
      row = this.rowAt(focused),
      from = row ? focused : this.count;
    const target = {
      ArrowUp: from - 1,
      ArrowDown: from + 1,
      PageUp: from - ROWS_A_PAGE,
      PageDown: from + ROWS_A_PAGE,
      Home: 0,
      End: this.count,
    }[event.key];
    if (target !== undefined && !event.shiftKey) this.reveal(target);
    else if (row && ["Enter", " "].includes(event.key)) (row.querySelector<HTMLElement>("[data-host]") ?? row).click();
    else return;
    event.preventDefault();
  }

  // --- copying ---

  /** The selected text, if it begins or ends in a row. */
  get selection(): Range | null {
    const selection = getSelection();
    if (!selection || selection.isCollapsed) return null;
    const isInside = this.list.contains(selection.anchorNode) || this.list.contains(selection.focusNode);
    return isInside ? selection.getRangeAt(0) : null;
  }

  /** How many bytes of a row's text precede a place in the document. */
  private bytesBefore(row: HTMLElement, node: Node, offset: number): number {
    const range = new Range();
    range.selectNodeContents(row.lastChild!);
    if (range.comparePoint(node, offset) <= 0) range.setEnd(node, offset);
    return this.slotscope.lengthBytesUTF8(range.toString());
  }

  private onCopy(event: ClipboardEvent): void {
    const { slotscope, selection } = this,
      rows = this.rows.filter((row) => selection?.intersectsNode(row)),
      [first, last] = [rows[0], rows.at(-1)];
    if (!selection || !first || !last) return;
    const text = slotscope._page_terminal_copy(
      this.indexOf(first),
      this.bytesBefore(first, selection.startContainer, selection.startOffset),
      this.indexOf(last),
      this.bytesBefore(last, selection.endContainer, selection.endOffset),
    );
    event.clipboardData?.setData("text/plain", slotscope.UTF8ToString(text));
    event.preventDefault();
  }
}
