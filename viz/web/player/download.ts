// download.ts -- gives the user a file. A page cannot find out whether the browser has saved it.
import { element } from "./dom";

export function download(name: string, text: string, type: string): void {
  const link = element("a", "");
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
