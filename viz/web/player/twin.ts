// twin.ts -- a pasted CLUSTER NODES text becomes a twin with a diagnosis (viz/web/twin.c). The text stays in the page.
import { button, element } from "./dom";
import { readJson, type Slotscope, withText } from "./module";
import { runElements, type TextRun } from "./runs";

/** As page_explain writes it. */
interface Line {
  kind: "healthy" | "unhealthy" | "heading" | "prose" | "command";
  margin: string; // the indentation, with the number of an item
  text: string;
  runs: TextRun[];
}

const ITEM_MARGIN = 3; // a deeper line belongs to the item above it

/** Whether a text has a line of CLUSTER NODES: a node ID, and then an address. */
export function hasNodeLine(text: string): boolean {
  return /\b[0-9a-f]{40} +\S*:\d/.test(text);
}

/** Whether text pasted into a script is such output, and not a part of a script. `before` precedes the cursor. */
export function isNodeTable(pasted: string, before: string): boolean {
  return hasNodeLine(pasted) && !pasted.includes("[[") && before.lastIndexOf("[[") <= before.lastIndexOf("]]");
}

/** Makes the twin of `pasted` at once if it can, and otherwise asks for a text. */
export function askForTwin(slotscope: Slotscope, pasted: string, use: (script: string) => void): void {
  const dialog = element("dialog", "twin-dialog"),
    label = element("label", "", "Paste the output of CLUSTER NODES. It stays in this browser."),
    field = Object.assign(element("textarea", ""), { value: pasted, spellcheck: false, wrap: "off" }),
    alert = element("p", "problem"),
    row = element("div", "");
  const convert = (): boolean => {
    const json = withText(slotscope, field.value, (text) => slotscope._page_twin(text));
    const { script, problem } = readJson<{ script: string; problem: string }>(slotscope, json);
    alert.textContent = problem;
    if (problem !== "") return false;
    dialog.close();
    use(script);
    return true;
  };
  if (pasted !== "" && convert()) return;
  const create = button("Create the twin", convert);
  create.className = "primary";
  alert.setAttribute("role", "alert");
  label.append(field);
  row.append(
    button("Cancel", () => dialog.close()),
    create,
  );
  dialog.setAttribute("aria-label", "Copy a real cluster");
  dialog.append(element("h2", "", "Copy a real cluster"), label, alert, row);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

function lineElement({ kind, text, runs }: Line): HTMLElement {
  if (kind === "command") return Object.assign(element("pre", "", text), { translate: false });
  const made = element(kind === "prose" ? "p" : kind === "heading" ? "h3" : "h2", kind);
  // A glyph would show the node at the moment of the figure, not of the diagnosis.
  made.append(...runElements(runs.map(({ face, text }) => ({ face, text }))));
  return made;
}

/** What `slotscope explain` says about the open script. */
export function diagnosisElements(slotscope: Slotscope): HTMLElement[] {
  const { lines, problem } = readJson<{ lines: Line[]; problem: string }>(slotscope, slotscope._page_explain());
  const elements: HTMLElement[] = problem === "" ? [] : [element("p", "problem", problem)];
  for (const line of lines) {
    const isItem = /\d/.test(line.margin);
    if (isItem && elements.at(-1)?.tagName !== "OL") elements.push(element("ol", ""));
    if (isItem) elements.at(-1)?.append(element("li", ""));
    if (line.margin.length > ITEM_MARGIN) elements.at(-1)?.lastElementChild?.append(lineElement(line));
    else elements.push(lineElement(line));
  }
  return elements;
}
