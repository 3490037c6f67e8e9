// editor.ts -- the scenario as a text that can be changed and run again, with mistakes at their lines.
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, HighlightStyle, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { lua } from "@codemirror/legacy-modes/mode/lua";
import { type Diagnostic, lintGutter, setDiagnostics } from "@codemirror/lint";
import { EditorState } from "@codemirror/state";
import { drawSelection, EditorView, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const colors = HighlightStyle.define([
  { tag: tags.comment, color: "var(--text3)" },
  { tag: tags.string, color: "var(--text)" },
  { tag: tags.keyword, color: "var(--text2)", fontWeight: "600" },
]);

export class Editor {
  private readonly view: EditorView;

  constructor(parent: HTMLElement, text: string, run: () => void) {
    const runKey = {
      key: "Mod-Enter",
      run: () => {
        run();
        return true;
      },
    };
    this.view = new EditorView({
      parent,
      state: EditorState.create({
        doc: text,
        extensions: [
          lineNumbers(),
          history(),
          drawSelection(),
          bracketMatching(),
          lintGutter(),
          EditorView.lineWrapping,
          StreamLanguage.define(lua),
          syntaxHighlighting(colors),
          // Esc, then Tab leaves the text: nobody is caught in it.
          keymap.of([runKey, ...defaultKeymap, ...historyKeymap, indentWithTab]),
          EditorView.contentAttributes.of({
            tabindex: "0",
            "aria-label": "Script editor. Press Escape, then Tab, to leave it.",
          }),
        ],
      }),
    });
  }

  get text(): string {
    return this.view.state.doc.toString();
  }

  /** A mistake as the script host tells it: "lesson.lua:9: a node has no ...". Returns its line and words. */
  showMistake(problem: string): { line: number; words: string } | null {
    const { state } = this.view,
      found = /:(\d+): ([\s\S]*)$/.exec(problem);
    const diagnostics: Diagnostic[] = [];
    let told: { line: number; words: string } | null = null;
    if (problem !== "") {
      const number = Math.min(Number(found?.[1] ?? 1), state.doc.lines),
        line = state.doc.line(number);
      told = { line: number, words: found?.[2] ?? problem };
      diagnostics.push({ from: line.from, to: line.to, severity: "error", message: told.words });
    }
    this.view.dispatch(setDiagnostics(state, diagnostics));
    return told;
  }
}
