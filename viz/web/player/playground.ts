// playground.ts -- the editor beside a view of its run. The player puts that view into `pane`.
import { type Address, readSeed, setAddress, unpackText } from "./address";
import { DiagnosisTab } from "./diagnosis";
import { button, element, fileButton, setText } from "./dom";
import { download } from "./download";
import { type Draft, Drafts, newDraft } from "./drafts";
import type { Editor, ScriptError } from "./editor";
import { isSameRun, type Run, readScriptFacts } from "./module";
import { acceptDroppedScripts, readScript } from "./open_script";
import { PlaygroundBar } from "./playground_bar";
import { savePage } from "./save";
import { fileNameOf, titleOf } from "./script_name";
import type { Session } from "./session";
import { askForOutput, hasNodeLine, isClusterOutput } from "./twin";
import { viewedAt } from "./viewed";
import { currentZoom } from "./zoom";

export interface PlaygroundOwner {
  /** A new run is open, and should play from this beat, or from its beginning. */
  play(beat: number): void;
  announce(text: string): void;
  copyLink(): void;
}

/** Returns whether the editor and the run fit side by side. */
const hasRoom = (): boolean => innerWidth > 900 && innerHeight > 480 && currentZoom() === 1;

const SAVED_NAME = "my-run.lua"; // of a scenario that free play has written

const DATE_FORMAT = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

type Tab = "script" | "diagnosis" | "figure";
const TAB_LABELS: Record<Tab, string> = { script: "Script", diagnosis: "Diagnosis", figure: "Figure" };

/** Parses an error message of the form "name.lua:9: a node has no ...". */
function readError(problem: string, name: string, note: string): ScriptError {
  const rest = problem.startsWith(`${name}:`) ? problem.slice(name.length + 1) : problem;
  const [, line = "0", message = rest] = /^(\d+)?:? (.*)$/s.exec(rest) ?? [];
  return { line: Number(line), message, note };
}

function draftOf({ name, text = "", seed, settings }: Run): Draft {
  return newDraft({ name, text, seed: String(seed), settings: Object.fromEntries(settings) });
}

function runOf({ name, text, seed, settings }: Draft): Run {
  return { name, text, seed: BigInt(seed), settings: new Map(Object.entries(settings)) };
}

export class Playground {
  readonly root = element("div", "playground");
  readonly pane = element("div", "pane");
  private readonly dock = element("div", "dock");
  private readonly drafts = new Drafts();
  private readonly bar: PlaygroundBar;
  private readonly editor: Editor;
  private readonly tabs = new Map<Tab, HTMLButtonElement>();
  private readonly diagnosis: DiagnosisTab;
  private readonly status = element("p", "status");
  private readonly storage = element("p", "");
  private draft: Draft;
  private hasDraft = false;
  private error: ScriptError | null = null;
  private failure = ""; // the runtime error of the open run, once it has been shown

  constructor(
    private readonly session: Session,
    private readonly owner: PlaygroundOwner,
    more: HTMLElement[],
  ) {
    const run = (): void => this.run(session.beat),
      tabs = element("nav", "tabs own-keys"),
      footer = element("footer", "");
    const tools = [
      button("Paste CLUSTER NODES", () => this.diagnose("")),
      button("Save as a file", () => void this.save()),
      button("Copy link", () => owner.copyLink()),
    ];
    this.draft = draftOf(session.run);
    const saveScript = button("Download the script", () =>
      download(fileNameOf(this.shown, session.original), this.shown.text, "text/x-lua"),
    );
    const openScript = fileButton("Open a script", (file) => this.openFile(file));
    acceptDroppedScripts(this.root, (file) => void this.openFile(file));
    this.bar = new PlaygroundBar({ run, scripts: () => this.scriptRows() }, tools, [openScript, saveScript, ...more]);
    this.editor = new window.SlotscopeEditor({
      run,
      edited: () => this.keep({ ...this.shown, text: this.editor.text, isEdited: true }),
      seek: (seconds) => session.slotscope._page_seek(seconds),
      pasted: (text, before) => isClusterOutput(text, before) && this.diagnose(text),
    });
    this.editor.root.classList.add("own-keys");
    this.root.dataset.tab = "script";
    for (const [tab, label] of Object.entries(TAB_LABELS) as [Tab, string][])
      this.tabs.set(tab, Object.assign(tabs.appendChild(button(label, () => this.showTab(tab))), { name: tab }));
    this.diagnosis = new DiagnosisTab(session.slotscope);
    this.status.setAttribute("role", "status");
    footer.append(this.status, this.storage);
    this.root.append(this.bar.root, tabs, this.editor.root, this.diagnosis.root, footer, this.dock, this.pane);
    const arrange = (): boolean => this.root.classList.toggle("tabbed", !hasRoom());
    arrange();
    window.addEventListener("resize", arrange);
    window.addEventListener("pagehide", () => this.keepActions());
    document.addEventListener("keydown", (event) => {
      if (!this.root.isConnected || event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
      if (!(event.target as Element).closest("dialog, .terminal")) run();
    });
  }

  /** What the editor shows: the draft, and while that is running, the user's actions. */
  private get shown(): Draft {
    const { draft, session } = this;
    if (draft.text !== session.run.text) return draft;
    const { text, isFreePlay } = readScriptFacts(session.slotscope);
    if (text === undefined) return draft;
    return { ...draft, text, isEdited: true, ...(isFreePlay ? { name: SAVED_NAME, settings: {} } : {}) };
  }

  /** The run as the editor has it, which may not have been started. */
  get edited(): Run {
    return runOf(this.shown);
  }

  /** The place of the terminal, below the editor. A small screen has none. */
  get terminalDock(): HTMLElement | null {
    return this.root.isConnected && hasRoom() ? this.dock : null;
  }

  get isRunning(): boolean {
    return isSameRun(runOf(this.draft), this.session.run);
  }

  // --- scripts ---

  /** Shows the script of a link, or else the one that was last edited here, or with `keepsRun` the one that is running.
   * Returns whether it has opened a new run. */
  async open(address: Address, keepsRun: boolean): Promise<boolean> {
    if (keepsRun) {
      document.body.prepend(this.root);
      if (!this.hasDraft || !this.isRunning) this.load(draftOf(this.session.run));
      this.showTab("script");
      return false;
    }
    const linked = address.script === null ? null : await this.readLink(address, address.script);
    const kept = this.hasDraft ? this.draft : this.drafts.list()[0];
    // A file that was saved later than the draft takes its place. The draft stays among the earlier edits.
    const isStale = viewedAt !== null && (kept?.savedAt ?? 0) < viewedAt;
    const isKept = kept && (this.hasDraft || (!isStale && (kept.isEdited || kept.name !== this.session.original.name)));
    const draft = isKept ? kept : draftOf({ ...this.session.run, text: this.session.original.text });
    const seed = String(address.seed ?? draft.seed),
      settings = { ...draft.settings, ...Object.fromEntries(address.settings) };
    const wanted = linked ?? { ...draft, seed, settings };
    const isNew = !this.root.isConnected || wanted.text !== this.draft.text;
    if (!this.root.isConnected) document.body.prepend(this.root);
    if (isNew) this.load(wanted);
    this.draft = wanted;
    this.bar.seed.value = wanted.seed;
    const hasStarted = !this.isRunning && this.start();
    if (isNew && !this.error) this.showTab(linked || this.session.data.examples ? "figure" : "script");
    return hasStarted;
  }

  private async readLink(address: Address, packed: string): Promise<Draft | null> {
    const result = await unpackText(packed, "script");
    if ("problem" in result) {
      this.owner.announce(result.problem);
      return null;
    }
    const { original } = this.session,
      { text } = result;
    const { name, seed, settings } = address;
    const draft = this.drafts.merged(
      draftOf({ name: name ?? original.name, text, seed: seed ?? original.seed, settings }),
    );
    if (!draft.isEdited && this.drafts.list().some(({ isEdited }) => isEdited))
      this.owner.announce("This script is from the link. Your own edits are under Examples.");
    return draft;
  }

  private load(draft: Draft): void {
    this.draft = draft;
    this.hasDraft = true;
    this.editor.load(draft.text);
    this.diagnosis.show(null);
    this.bar.seed.value = draft.seed;
    this.error = null;
    this.failure = "";
    this.refresh();
  }

  /** Stores the running script with the user's actions, so that it is among the earlier edits. */
  private keepActions(): void {
    const { changes, isFreePlay } = readScriptFacts(this.session.slotscope);
    if (this.root.isConnected && changes > 0 && !isFreePlay) this.drafts.keep(this.shown);
  }

  private choose(draft: Draft): void {
    this.keepActions();
    this.load(draft);
    this.keep(draft.isEdited ? this.drafts.merged(draft) : draft);
    this.run(1);
  }

  private async openFile(file: File): Promise<void> {
    const result = await readScript(file);
    if ("problem" in result) this.owner.announce(result.problem);
    else this.choose({ ...newDraft({ name: file.name, text: result.text, seed: "1", settings: {} }), isEdited: true });
  }

  /** Saves a draft. If the URL names a script, seed, setting or time, it is reset, so a reload opens the draft. */
  private keep(draft: Draft): void {
    this.draft = this.drafts.keep(draft);
    if (/(script|seed|set|t)=/.test(location.hash)) setAddress("#edit", false);
    this.refresh();
  }

  private scriptRows(): HTMLElement[] {
    const { original, data } = this.session;
    const edits = this.drafts.list().filter(({ isEdited, id }) => isEdited && id !== this.draft.id);
    const examples = (data.examples ?? []).map(({ title, name, text }) =>
      button(title, () => this.choose(newDraft({ name, text, seed: "1", settings: {} }))),
    );
    const isExample = data.examples?.some(({ text }) => text === original.text);
    return [
      ...(isExample ? [] : [button("The original script", () => this.choose(draftOf(original)))]),
      ...examples,
      ...(edits.length > 0 ? [element("h2", "", "Your earlier edits")] : []),
      ...edits.map((draft) => this.editRow(draft)),
    ];
  }

  private editRow(draft: Draft): HTMLElement {
    const row = element("div", "edit"),
      title = titleOf(draft),
      date = draft.savedAt ? DATE_FORMAT.format(draft.savedAt) : "",
      open = button(title, () => this.choose(draft));
    const remove = button("Delete", () => confirm(`Delete "${title}" from this browser?`) && this.drafts.remove(draft));
    open.append(element("small", "", date));
    remove.ariaLabel = `Delete ${title} ${date}`;
    row.append(open, remove);
    return row;
  }

  private diagnose(output: string): true {
    askForOutput(this.session.slotscope, output, (pasted) => {
      const text = pasted.script;
      if (text !== "")
        this.choose({ ...newDraft({ name: "twin.lua", text, seed: "1", settings: {} }), isEdited: true });
      this.diagnosis.show(pasted);
      this.refresh();
      this.showTab("diagnosis");
    });
    return true;
  }

  private async save(): Promise<void> {
    const { shown } = this,
      { text, seed, settings } = shown,
      { data, original } = this.session,
      name = fileNameOf(shown, original);
    const title = text === data.text ? data.title : titleOf(shown);
    const isSeedGiven = this.session.isSeedChosen(runOf(shown));
    this.owner.announce(await savePage({ name, title, text, seed, isSeedGiven, settings, from: 0, beat: 1 }));
  }

  // --- running ---

  private run(beat: number): void {
    const seed = readSeed(this.bar.seed.value.trim());
    if (seed === null) {
      this.owner.announce("The seed must be a whole number from 0 to 18446744073709551615.");
      return;
    }
    const { shown } = this;
    if (String(seed) !== shown.seed || shown !== this.draft)
      this.keep({ ...shown, seed: String(seed), isEdited: true });
    if (!this.start()) return;
    this.showTab("figure");
    this.owner.play(beat);
  }

  /** Opens the edited script, and returns whether it succeeded. After a syntax error, the previous run stays. */
  private start(): boolean {
    const problem = this.session.open(runOf(this.draft));
    this.failure = "";
    if (problem === "") this.diagnosis.forgetRun();
    this.showProblem(problem, this.session.run.text === "" ? "" : "The figure shows the previous run.");
    return problem === "";
  }

  /** Shows a script's error message in the editor, or clears it if `problem` is "". */
  showProblem(problem: string, note = "", isAtRunTime = false): void {
    this.error = problem === "" ? null : readError(problem, this.draft.name, note);
    this.editor.showError(this.error);
    if (problem !== "" && !isAtRunTime) this.showTab("script");
    this.refresh();
  }

  /** Updates the status line and the editor's marks. Call it after each frame. */
  refresh(): void {
    const { text, times, line, changes, failure, failedAt } = readScriptFacts(this.session.slotscope),
      { draft, session } = this;
    const isCurrent = draft.text === session.run.text;
    if (isCurrent && failure !== "" && failure !== this.failure) {
      this.failure = failure;
      this.showProblem(failure, `The run stops here, at ${failedAt.toFixed(1)} s.`, true);
    }
    this.diagnosis.refresh(draft.text, !isCurrent || changes > 0);
    if (isCurrent) this.editor.follow(text ?? draft.text);
    this.editor.showTimes(isCurrent ? times : []);
    this.editor.markLine(isCurrent ? line : 0);
    const { error } = this,
      settings = Object.entries(draft.settings).map(([name, value]) => `${name}=${value}`);
    const place = error && error.line > 0 ? ` in line ${error.line}` : "";
    const state = isCurrent ? [draft.name, ...settings].join("  ") : "Changed since the last run";
    setText(this.status, error ? `Error${place}: ${error.message}` : state);
    const kept = this.drafts.isStored ? "Kept in this browser" : "Not kept: storage is unavailable";
    setText(this.storage, draft.isEdited ? kept : "");
    this.root.classList.toggle("has-error", error !== null);
    this.root.classList.toggle("needs-storage", draft.isEdited && !this.drafts.isStored);
  }

  /** Switches to a tab. A large screen always shows the figure, so there the Figure tab shows the script. */
  private showTab(tab: Tab): void {
    const { pasted } = this.diagnosis;
    this.root.dataset.tab = tab;
    this.root.classList.toggle("has-diagnosis", pasted !== null || hasNodeLine(this.session.run.text ?? ""));
    this.root.classList.toggle("diagnosis-only", tab === "diagnosis" && pasted?.script === "");
    for (const [each, control] of this.tabs) control.setAttribute("aria-pressed", String(each === tab));
  }
}
