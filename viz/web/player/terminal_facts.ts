// terminal_facts.ts -- what viz/web/terminal.c writes, and its spans as elements. None of it is parsed as HTML.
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
  tail?: Span[]; // a row that is too wide breaks before it
  badge?: Badge;
}

export interface TerminalFacts {
  revision: number;
  rowCount: number;
  inputMax: number;
  isPointing: boolean; // the module ends that, for example when it takes a row as evidence
  isRunning: boolean;
  isFromServer: boolean; // the last output, and not from a tool or a file
  isInShell: boolean;
  isQuestion: boolean;
  showsFull: boolean;
  wantsFocus: boolean;
  prompt: string;
  shortPrompt: string;
  pending: string; // entered, but waiting for a replay
  notice: string;
  line: string; // for the field, once
  explained: number; // a row
  explanation: Span[];
}

/** The `text` of a choice, or what all have in `common`, follows `kept`. */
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
