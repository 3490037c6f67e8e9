// terminal_prompt.ts -- the terminal's input line, with its history, its completions and buttons for a touch screen.
import { button, element, setChildren, setText } from "./dom";
import { readJson, type Slotscope, withText } from "./module";
import { glyphElement } from "./runs";
import type { Choices, TerminalFacts } from "./terminal_facts";

export const isTouchScreen = matchMedia("(pointer: coarse)");

export class TerminalPrompt {
  readonly root = element("div", "terminal-prompt");
  readonly field = element("textarea", "");
  private readonly above = element("p", "terminal-question");
  private readonly prompt = element("span", "");
  private readonly keys = element("div", "terminal-keys");
  private readonly choices = element("div", "terminal-choices");
  private readonly recallKey = button("\u2191", () => this.recall(1));
  private readonly interruptKey = button("Ctrl+C", () => this.interrupt());
  private facts: TerminalFacts | null = null;
  private version = "";
  private listed = "";
  private back = 0; // how many lines back in the history the field is; 0 for the new line being typed
  private recalled = ""; // the line last recalled from the history; if the user edits it, it becomes the draft
  private draft = "";

  constructor(
    private readonly slotscope: Slotscope,
    private readonly owner: { entered(): void; announce(text: string): void },
  ) {
    const { field } = this,
      line = element("label", "terminal-line"),
      run = button("Run", () => this.enter());
    Object.assign(field, {
      rows: 1,
      spellcheck: false,
      autocomplete: "off",
      autocapitalize: "off",
      enterKeyHint: "go",
    });
    field.setAttribute("autocorrect", "off");
    field.setAttribute("aria-label", "Command");
    field.setAttribute("aria-describedby", "terminal-prompt terminal-keys");
    field.addEventListener("keydown", (event) => !event.isComposing && this.onKey(event) && event.preventDefault());
    field.addEventListener("beforeinput", (event) => this.beforeInput(event));
    field.addEventListener("input", () => this.refresh());
    field.addEventListener("selectionchange", () => isTouchScreen.matches && this.suggest());
    this.prompt.id = "terminal-prompt";

    this.recallKey.setAttribute("aria-label", "Previous command");
    run.setAttribute("aria-label", "Run the command");
    // These buttons must not take the focus, which would open or close a phone's keyboard.
    for (const each of [this.keys, run]) each.addEventListener("mousedown", (event) => event.preventDefault());
    line.append(this.prompt, field);
    this.root.translate = false;
    this.root.append(this.above, line, run, this.keys);
    window.addEventListener("resize", () => this.fit());
  }

  show(facts: TerminalFacts, version: string): void {
    const isShort = isTouchScreen.matches,
      question = isShort && facts.isQuestion ? facts.prompt : "";
    this.facts = facts;
    if (facts.line !== "") this.setLine(facts.line);
    this.field.placeholder = facts.rowCount === 0 ? "Type a command, or help" : "";
    this.prompt.dataset.style = facts.isQuestion ? "note" : "prompt";
    setText(this.above, facts.pending === "" ? question : facts.prompt + facts.pending);
    setText(this.prompt, facts.pending !== "" ? "" : isShort ? facts.shortPrompt : facts.prompt);
    if (version !== this.version && isShort) this.suggest();
    this.version = version;
  }

  /** Focuses the field, except on a touch screen, where only a tap on the field should open the keyboard. */
  offerFocus(): void {
    if (!isTouchScreen.matches) this.field.focus({ preventScroll: true });
  }

  // --- the line ---

  private get before(): string {
    return this.field.value.slice(0, this.field.selectionStart);
  }

  setLine(text: string): void {
    this.replace(text, 0, this.field.value.length);
  }

  /** Inserts a node's ID or address at the cursor. Returns false if the host is a client. */
  insertNode(host: number): boolean {
    const { slotscope } = this,
      word = withText(slotscope, this.before, (before) => slotscope._page_terminal_node_word(before, host)),
      text = slotscope.UTF8ToString(word);
    if (text !== "") this.replace(text, this.field.selectionStart);
    return text !== "";
  }

  private replace(text: string, from: number, to = this.field.selectionEnd): void {
    const { field } = this;
    field.setRangeText(text, from, to, "end");
    this.offerFocus();
    this.refresh();
    if (field.selectionEnd === field.value.length) field.scrollTop = field.scrollHeight;
  }

  private refresh(): void {
    this.fit();
    this.suggest();
  }

  /** Fits the field's height to its text. Its parent's height is fixed meanwhile, or else the output would scroll. */
  fit(): void {
    const { field } = this,
      line = field.parentElement!;
    line.style.height = `${line.offsetHeight}px`;
    field.style.height = "";
    if (field.value !== "") field.style.height = `${field.scrollHeight}px`;
    line.style.height = "";
  }

  private recall(step: number): void {
    const { slotscope } = this,
      back = Math.max(0, this.back + step),
      line = back > 0 ? slotscope._page_terminal_history(back) : 0;
    if (back > 0 && line === 0) return;
    if (this.back === 0 || this.field.value !== this.recalled) this.draft = this.field.value;
    this.back = back;
    this.setLine(back > 0 ? slotscope.UTF8ToString(line) : this.draft);
    this.recalled = this.field.value;
  }

  // --- entering ---

  private submit(text: string): boolean {
    this.owner.entered();
    return withText(this.slotscope, text, (pointer) => this.slotscope._page_terminal_submit(pointer)) !== 0;
  }

  private clear(): void {
    this.back = 0;
    this.setLine("");
  }

  private enter(): void {
    if (this.submit(this.field.value.replace(/\n$/, ""))) this.clear();
  }

  /** Handles Ctrl+C. If a line is typed and no command is running, this only discards the line. */
  interrupt(): void {
    if (this.facts?.isRunning || this.field.value === "") this.slotscope._page_terminal_interrupt();
    this.owner.entered();
    this.clear();
  }

  /** Handles Enter, which some keyboards report only in this event. A paste that is too long is submitted at once, so
   * that the C code refuses it with a message. */
  private beforeInput(event: InputEvent): void {
    const limit = this.facts?.inputMax ?? Number.POSITIVE_INFINITY;
    if (event.inputType === "insertLineBreak") this.enter();
    else if (event.data && event.data.length > limit) this.submit(event.data);
    else return;
    event.preventDefault();
  }

  /** Handles a key in the field. Returns false if the key is left to the browser. */
  private onKey({ key, ctrlKey, shiftKey, altKey, metaKey }: KeyboardEvent): boolean {
    const { value, selectionStart, selectionEnd } = this.field;
    if (shiftKey || altKey || metaKey) return false;
    const name = ctrlKey ? `^${key.toUpperCase()}` : key;
    if (name === "Enter") this.enter();
    else if (name === "Tab" && value !== "") this.complete();
    else if (name === "ArrowUp" && !this.before.includes("\n")) this.recall(1);
    else if (name === "ArrowDown" && !value.includes("\n", selectionEnd)) this.recall(-1);
    else if (name === "^C" && selectionStart === selectionEnd) this.interrupt();
    else if (name === "^D" && value === "") this.slotscope._page_terminal_end_input();
    else if (name === "^U") this.replace("", 0);
    else if (name === "^L" && !this.facts?.isQuestion) this.submit("clear");
    else return false;
    return true;
  }

  // --- completion ---

  private readChoices(read: (before: number) => number): Choices {
    return readJson<Choices>(this.slotscope, withText(this.slotscope, this.before, read));
  }

  private complete(): void {
    const choices = this.readChoices(this.slotscope._page_terminal_complete);
    if (choices.common !== "") this.replace(choices.kept + choices.common, 0);
    if (choices.common === "" || choices.list.length > 1) this.list(choices);
    this.owner.announce(choices.list.map(({ label }) => label).join(", ") || "No completion. Esc leaves the terminal.");
  }

  private suggest(): void {
    const { facts, choices } = this,
      hasKeys = isTouchScreen.matches,
      canInterrupt = facts?.isRunning || !facts?.isInShell || this.field.value !== "";
    this.list(hasKeys ? this.readChoices(this.slotscope._page_terminal_suggest) : { kept: "", common: "", list: [] });
    setChildren(
      this.keys,
      hasKeys ? [this.recallKey, choices, ...(canInterrupt ? [this.interruptKey] : [])] : [choices],
    );
  }

  private list({ kept, list }: Choices): void {
    const listed = JSON.stringify([kept, list]);
    if (listed === this.listed) return;
    this.listed = listed;
    this.choices.scrollLeft = 0;
    this.choices.replaceChildren(
      ...list.map(({ label, text, badge }) => {
        const key = button(label === badge?.text ? "" : label, () => this.replace(kept + text, 0));
        if (badge) key.prepend(glyphElement(badge.text, badge.node));
        return key;
      }),
    );
  }
}
