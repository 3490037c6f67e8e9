// runs.ts -- turns a scenario's text, which the C code has split into styled pieces ("runs"), into HTML elements. The
// text is never parsed as HTML.
import { element } from "./dom";

export interface NodeColors {
  fill: string;
  edge: string;
  ink: string;
  isReplica: boolean;
  isDown: boolean;
}

/** A piece of text in one style, from the JSON of web_add_runs in viz/web/content.c. */
export interface TextRun {
  face: "plain" | "name" | "term" | "code";
  text: string;
  node?: NodeColors;
}

const NUMBER_AND_UNIT = /(\d) (ms|s|min|[kMG]B)\b/g; // the space in "5 ms" becomes a non-breaking one

function runElement({ face, text, node }: TextRun): Node {
  if (face === "plain") return document.createTextNode(text.replace(NUMBER_AND_UNIT, "$1\u00a0$2"));
  const made = node
    ? glyphElement(text, node)
    : element(face === "code" ? "code" : face === "term" ? "strong" : "b", "", text);
  made.translate = !node && face !== "code";
  made.role = "none"; // or else Orca repeats each styled word after a new sentence
  return made;
}

export function glyphElement(name: string, node: NodeColors): HTMLElement {
  const made = element("b", `glyph${node.isReplica ? " replica" : ""}${node.isDown ? " down" : ""}`, name);
  made.translate = false;
  made.style.cssText = `background:${node.fill};border-color:${node.edge};color:${node.ink}`;
  return made;
}

export function runElements(runs: TextRun[]): Node[] {
  const made = runs.map(runElement);
  // Chromium hides a lone space between two elements from screen readers, so a term takes the space beside it.
  for (const [i, { face, text }] of runs.entries()) {
    if (face !== "plain" || text !== " ") continue;
    if (runs[i - 1]?.face === "term") made[i - 1]!.textContent += " ";
    else if (runs[i + 1]?.face === "term") made[i + 1]!.textContent = ` ${made[i + 1]!.textContent}`;
    else continue;
    made[i]!.textContent = "";
  }
  return made;
}
