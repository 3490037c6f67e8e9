// editor_loader.ts -- loads the script editor on demand in the pages of a course website, because a lesson does not
// need it. A standalone page has the editor built in.
import { element } from "./dom";
import type { Editor } from "./editor";

declare global {
  interface Window {
    SlotscopeEditor: typeof Editor;
  }
}

const player = (document.currentScript as HTMLScriptElement).src;
/** The <script> element of the editor, once it is loaded. "Save as a file" must include it. */
export const editorScripts: Element[] = [];

/** Loads the editor if necessary. Returns false if it cannot be loaded. */
export async function loadEditor(): Promise<boolean> {
  if (window.SlotscopeEditor !== undefined) return true;
  const script = element("script", "");
  script.src = new URL("editor.js", player).href;
  const { type } = await new Promise<Event>((resolve) => {
    for (const name of ["load", "error"]) script.addEventListener(name, resolve);
    document.head.append(script);
  });
  if (type === "load") editorScripts[0] = script;
  return type === "load";
}
