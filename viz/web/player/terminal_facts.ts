// terminal_facts.ts -- the types of the JSON that viz/web/terminal.c writes, and its spans as elements. No text is
// parsed as HTML.
import { element } from "./dom";
import { glyphElement, type NodeColors } from "./runs";

export const NO_ROW = -1;

export interface Badge {
  host: number;
  text: string;
  node: NodeColors;
}

export interface Span {
  style: string;
  text: string;
  badge?: Badge;
}

export interface Row {
  id: number;
  kind: "output" | "input" | "action" | "script" | "folded" | "unfolded";
  spans: Span[];
  tail?: Span[]; // the end of the row's text, which moves to a new line as a whole if the row is too wide
  badge?: Badge;
}

export interface TerminalFacts {
  revision: number;
  rowCount: number;
  inputMax: number;
  isPointing: boolean; // the user has pointed at a row of output, and the C code has not cleared that selection
  isRunning: boolean;
  isFromServer: boolean; // the last output is a server's reply, not from a tool or a file
  isInShell: boolean;
  isQuestion: boolean;
  showsFull: boolean;
  wantsFocus: boolean;
  prompt: string;
  shortPrompt: string;
  pending: string; // entered command lines, which wait until the simulator has caught up with the view
  notice: string;
  line: string; // a text that the C code wants in the input field; it is reported only once
  explained: number; // the row that `explanation` is about, or NO_ROW
  explanation: Span[];
}

/** Completions. The new line is `kept`, followed by the `text` of one choice or by the prefix `common` to all. */
export interface Choices {
  kept: string;
  common: string;
  list: { label: string; text: string; badge?: Badge }[];
}

export function badgeElement({ host, text, node }: Badge): HTMLElement {
  const made = glyphElement(text, node);
  made.dataset.host = String(host);
  made.title = `Insert the ID or address of ${text}`;
  return made;
}

export function spanElement({ style, text, badge }: Span): HTMLElement {
  if (badge) return badgeElement({ ...badge, text });
  const made = element("span", "", text);
  made.dataset.style = style;
  return made;
}
