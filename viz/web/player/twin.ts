// twin.ts -- turns a real cluster's pasted output into a diagnosis and a twin, a scenario that starts like that cluster
// (viz/web/twin.c). The pasted text is never stored.
import { button, element } from "./dom";
import { readJson, type Slotscope, withText } from "./module";
import type { TextRun } from "./runs";

/** A line of a diagnosis, as add_line in viz/web/twin.c writes it. */
export interface Line {
  kind: "healthy" | "unhealthy" | "heading" | "prose" | "command";
  margin: string; // the line's indentation, including the number or dash of a list item
  text: string;
  runs: TextRun[];
}

/** The diagnosis and the twin of a pasted text, from the JSON of page_twin. */
export interface Pasted {
  lines: Line[];
  script: string; // the scenario that starts like the pasted cluster; "" if none can be made
  problem: string;
}

// Matches a line of CLUSTER INFO, redis-cli --cluster or a server log, to detect output pasted into the editor. Error
// replies are not matched, because pasted Lua code may mention them too.
const OUTPUT_LINE = /^(cluster_state:\w+\s|>>> |\[(ERR|WARNING)\] |\d+:[MSC] \d\d )/m;

function readPasted(slotscope: Slotscope, pasted: string): Pasted {
  const json = withText(slotscope, pasted, (text) => slotscope._page_twin(text));
  return readJson<Pasted>(slotscope, json);
}

/** Whether a text has a line of CLUSTER NODES: a node ID, and then an address. */
export function hasNodeLine(text: string): boolean {
  return /\b[0-9a-f]{40} +\S*:\d/.test(text);
}

/** Whether text pasted into a script is the output of a cluster, and not code. `before` precedes the cursor. */
export function isClusterOutput(pasted: string, before: string): boolean {
  if (pasted.includes("[[") || before.lastIndexOf("[[") > before.lastIndexOf("]]")) return false;
  return hasNodeLine(pasted) || OUTPUT_LINE.test(pasted);
}

/** Diagnoses `pasted` at once if it can, and otherwise opens a dialog that asks for a cluster's output. */
export function askForOutput(slotscope: Slotscope, pasted: string, use: (result: Pasted) => void): void {
  const dialog = element("dialog", "twin-dialog"),
    label = element(
      "label",
      "",
      "Paste CLUSTER NODES, CLUSTER INFO, the output of redis-cli --cluster, or a log. It stays in this browser.",
    ),
    field = Object.assign(element("textarea", ""), { value: pasted, spellcheck: false, wrap: "off" }),
    alert = element("p", "problem"),
    row = element("div", "");
  const convert = (): boolean => {
    const result = readPasted(slotscope, field.value);
    alert.textContent = result.problem;
    if (result.problem !== "") return false;
    dialog.close();
    use(result);
    return true;
  };
  if (pasted !== "" && convert()) return;
  const create = button("Diagnose", convert);
  create.className = "primary";
  alert.setAttribute("role", "alert");
  label.append(field);
  row.append(
    button("Cancel", () => dialog.close()),
    create,
  );
  dialog.setAttribute("aria-label", "Diagnose a real cluster");
  dialog.append(element("h2", "", "Diagnose a real cluster"), label, alert, row);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}
