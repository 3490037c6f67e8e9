// diagnosis.ts -- the playground's tab that diagnoses a real cluster's pasted output, and also its simulated twin.
import { button, copyText, element, setText } from "./dom";
import { readJson, type Slotscope } from "./module";
import { runElements } from "./runs";
import type { Line, Pasted } from "./twin";

const ITEM_MARGIN = 3; // characters; a line that is indented further belongs to the list item above it

/** Joins consecutive commands into one block, because they are a script whose checks only work as a whole. */
function joinCommands(lines: Line[]): Line[] {
  const joined: Line[] = [];
  for (const line of lines) {
    const last = joined.at(-1);
    if (line.kind === "command" && last?.kind === "command") last.text += `\n${line.text}`;
    else joined.push({ ...line });
  }
  return joined;
}

function commandBlock(text: string): HTMLElement {
  const block = element("div", "commands"),
    code = Object.assign(element("pre", "", text), { translate: false });
  const copy = button("Copy", async () => {
    const isCopied = await copyText(text);
    if (!isCopied) getSelection()?.selectAllChildren(code);
    copy.textContent = isCopied ? "Copied" : "Selected";
  });
  copy.addEventListener("blur", () => copy.replaceChildren("Copy"));
  block.append(copy, code);
  return block;
}

function lineElement({ kind, text, runs }: Line): HTMLElement {
  if (kind === "command") return commandBlock(text);
  if (kind !== "prose" && kind !== "heading") return element("h2", kind, text);
  const made = element(kind === "prose" ? "p" : "h3", kind);
  // Show node names as plain text: a node's symbol would show its state in the running figure, not in this diagnosis.
  made.append(...runElements(runs.map(({ face, text }) => ({ face, text }))));
  return made;
}

function outlineElement(lines: Line[]): HTMLElement {
  const root = element("div", "outline");
  for (const line of joinCommands(lines)) {
    const list = /\d/.test(line.margin) ? "ol" : line.margin.includes("-") ? "ul" : null;
    if (list && root.lastElementChild?.localName !== list) root.append(element(list, ""));
    if (list) root.lastElementChild?.append(element("li", ""));
    const item = line.margin.length > ITEM_MARGIN ? root.lastElementChild?.querySelector("li:last-child") : null;
    (item ?? root).append(lineElement(line));
  }
  return root;
}

function subjectOf(pasted: Pasted | null, isChanged: boolean): string {
  if (!pasted) return "The pasted text is not stored. Paste it again for the diagnosis of the real cluster.";
  if (pasted.script === "")
    return "Diagnosis of the pasted text. No twin can be made from it, so nothing is simulated.";
  return isChanged
    ? "Diagnosis of the pasted text, not of your changes to the simulated twin."
    : "Diagnosis of the pasted text. It does not follow the script or the figure, which simulate what could happen next.";
}

export class DiagnosisTab {
  readonly root = element("section", "diagnosis own-keys");
  private readonly simulated = element("details", "");
  private readonly result = element("div", "");
  private readonly subject = element("p", "subject");
  pasted: Pasted | null = null;
  private isOutdated = false;

  constructor(private readonly slotscope: Slotscope) {
    this.root.tabIndex = 0;
    this.root.setAttribute("aria-label", "Diagnosis");
    this.simulated.append(element("summary", "", "The simulated twin at the end of its script"), this.result);
    this.simulated.addEventListener("toggle", () => this.explainScript());
  }

  /** Shows the diagnosis of pasted output. `pasted` is null if the script comes from a link or an earlier visit. */
  show(pasted: Pasted | null): void {
    this.pasted = pasted;
    this.root.replaceChildren(this.subject);
    if (pasted) this.root.append(outlineElement(pasted.lines));
    if (pasted?.script !== "") this.root.append(this.simulated);
    this.root.scrollTop = 0;
    this.forgetRun();
  }

  forgetRun(): void {
    this.simulated.open = false;
    this.result.replaceChildren();
  }

  /** Updates the tab for the editor's text. `isOutdated`: the run is of another text, or was changed by hand. */
  refresh(script: string, isOutdated: boolean): void {
    const isChanged = Boolean(this.pasted?.script) && (isOutdated || script !== this.pasted?.script);
    setText(this.subject, subjectOf(this.pasted, isChanged));
    this.subject.classList.toggle("changed", isChanged);
    if (isOutdated === this.isOutdated) return;
    this.isOutdated = isOutdated;
    this.explainScript();
  }

  private explainScript(): void {
    const { slotscope, result } = this;
    result.replaceChildren();
    if (!this.simulated.open) return;
    if (this.isOutdated) {
      result.append(element("p", "", "The run differs from the script. Put your changes into the script, and run it."));
      return;
    }
    const { lines, problem } = readJson<{ lines: Line[]; problem: string }>(slotscope, slotscope._page_explain());
    result.append(problem === "" ? outlineElement(lines) : element("p", "problem", problem));
  }
}
