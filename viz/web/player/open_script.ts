// open_script.ts -- reads a script from a file that the user chooses or drops.
import { SCRIPT_BYTES_MAX } from "./address";

/** Unlike File.text, a FileReader understands the UTF-16 that some Windows programs write. */
export function readScript(file: File): Promise<{ text: string } | { problem: string }> {
  return new Promise((resolve) => {
    const refuse = (reason: string): void => resolve({ problem: `${file.name} ${reason}.` }),
      reader = new FileReader();
    reader.onerror = () => refuse("cannot be read");
    reader.onload = () => {
      const text = (reader.result as string).replace(/\r\n?/g, "\n");
      if (text.includes("\0")) refuse("is not a text file; choose a .lua file");
      else resolve({ text });
    };
    if (file.size > SCRIPT_BYTES_MAX) refuse("is larger than 1 MiB, which is the limit");
    else reader.readAsText(file);
  });
}

/** Calls `open` for a .lua file that is dropped on `area`. The editor still inserts the text of any other file. */
export function acceptDroppedScripts(area: HTMLElement, open: (file: File) => void): void {
  area.addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  const drop = (event: DragEvent): void => {
    const file = event.dataTransfer?.files[0];
    if (!file || !/\.lua$/i.test(file.name)) return;
    event.preventDefault(); // CodeMirror then ignores the event too
    open(file);
  };
  area.addEventListener("drop", drop, { capture: true });
}
