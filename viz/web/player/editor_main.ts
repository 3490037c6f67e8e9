// editor_main.ts -- the entry point of the bundle editor.js; see editor_loader.ts.
import { Editor } from "./editor";

window.SlotscopeEditor = Editor;
