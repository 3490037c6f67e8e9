// terminal.ts -- shows the terminal as HTML text. The C code supplies its rows, explanations, history and completions.
import { button, element, setText } from "./dom";
import { readJson, type Slotscope } from "./module";
import { spanElement, type TerminalFacts } from "./terminal_facts";
import { TerminalLog } from "./terminal_log";
import { TerminalPrompt } from "./terminal_prompt";

const KEYS =
  "Type help for the commands. Tab completes, \u2191 recalls, Esc leaves. Point at a line to explain it. While you type, click a node to insert its ID.";
const ANNOUNCED_ROWS = 12;

export class Terminal {
  readonly root = element("section", "terminal own-keys");
  readonly prompt: TerminalPrompt;
  /** A menu item that switches between abridged and full IDs, for layouts that hide the terminal's own button. */
  readonly menuRow = button("", () => this.full.click());
  private readonly log: TerminalLog;
  private readonly stop = button("Running \u00b7 Ctrl+C interrupts", () => this.prompt.interrupt());
  private readonly full = button("", () => this.slotscope._page_terminal_toggle_full());
  private readonly explanation = element("p", "terminal-explanation");
  private readonly announcement = element("p", "unseen");
  private explained = "";
  private awaitsReply = false;

  /** `leave` moves the focus from the terminal to the surrounding view, so that the view's shortcuts work again. */
  constructor(
    private readonly slotscope: Slotscope,
    private readonly leave: () => void,
  ) {
    const bar = element("div", "terminal-bar"),
      foot = element("div", "terminal-foot"),
      keys = Object.assign(element("p", "terminal-help", KEYS), { id: "terminal-keys" });
    this.log = new TerminalLog(slotscope);
    this.prompt = new TerminalPrompt(slotscope, {
      announce: (text) => this.announcement.replaceChildren(text),
      entered: () => {
        this.awaitsReply = true;
        this.log.follow();
      },
    });
    this.announcement.setAttribute("aria-live", "polite");
    this.menuRow.className = "terminal-menu-row";
    this.root.setAttribute("aria-label", "Terminal");
    bar.append(element("h2", "", "Terminal"), this.stop, this.full);
    foot.append(this.explanation, keys);
    this.root.append(bar, this.log.root, this.prompt.root, foot, this.announcement);
    this.root.addEventListener("click", (event) => this.onClick(event));
    this.root.addEventListener("keydown", (event) => this.onKey(event));
  }

  /** Call this when another run opens, or after the terminal has been put into the document. */
  reset(): void {
    this.log.follow();
    this.prompt.fit();
  }

  show(): void {
    const { slotscope } = this,
      facts = readJson<TerminalFacts>(slotscope, slotscope._page_terminal()),
      version = `${facts.revision} ${slotscope._page_stage_color()}`;
    this.stop.hidden = !facts.isRunning;
    this.full.hidden = facts.isRunning;
    this.root.classList.toggle("running", facts.isRunning);
    for (const each of [this.full, this.menuRow])
      setText(each, facts.showsFull ? "Abridge IDs and times" : "Show full IDs and times");
    this.explain(facts);
    this.prompt.show(facts, version);
    this.log.show(facts, version);
    if (this.awaitsReply && !facts.isRunning && facts.pending === "") {
      this.log.showReply(facts);
      this.announceReply(facts);
    }
    // Do not take the focus from an embedding page or from the editor.
    const mayFocus = window.parent === window || document.hasFocus();
    if (facts.wantsFocus && mayFocus && !document.activeElement?.closest(".own-keys")) this.prompt.offerFocus();
  }

  /** Handles a click on a node by inserting its ID or address. Returns false if the click should open the node's
   * menu. */
  takeNode(host: number): boolean {
    const { prompt } = this,
      inserts = this.slotscope._page_terminal_click_inserts(Number(prompt.field.value !== ""));
    return this.root.isConnected && inserts !== 0 && prompt.insertNode(host);
  }

  /** Moves the focus to the field when the user types or pastes outside it; the browser then inserts the text. */
  takeKey({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
    const isText = ctrlKey || metaKey ? key === "v" : !altKey && /^(\S|Backspace)$/u.test(key);
    if (isText) this.prompt.field.focus();
    return isText;
  }

  private explain({ notice, explanation, isRunning }: TerminalFacts): void {
    const spans = notice === "" ? explanation : [{ style: "notice", text: notice }],
      explained = JSON.stringify(spans);
    if (explained === this.explained) return;
    this.explained = explained;
    this.explanation.setAttribute("aria-live", isRunning ? "off" : "polite");
    this.explanation.replaceChildren(...spans.map(spanElement));
  }

  private announceReply({ prompt, isQuestion, notice }: TerminalFacts): void {
    const { reply } = this.log,
      lead = reply.length > ANNOUNCED_ROWS ? "The output ends with:" : "";
    this.awaitsReply = false;
    if (notice !== "") return;
    this.announcement.replaceChildren([lead, ...reply.slice(-ANNOUNCED_ROWS), isQuestion ? prompt : ""].join("\n"));
  }

  private onClick({ target, detail }: MouseEvent): void {
    const host = (target as Element).closest<HTMLElement>("[data-host]")?.dataset.host,
      isByMouse = detail > 0;
    if (host !== undefined) this.prompt.insertNode(Number(host));
    else if (isByMouse && getSelection()?.isCollapsed) this.prompt.offerFocus();
  }

  private onKey(event: KeyboardEvent): void {
    const { root } = this.log,
      pages = { PageUp: -1, PageDown: 1 }[event.key];
    if (event.key === "Escape") this.leave();
    else if (event.target !== this.prompt.field) this.takeKey(event);
    else if (pages) root.scrollBy(0, pages * root.clientHeight * 0.9);
  }
}
