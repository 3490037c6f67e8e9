// download.ts -- gives the user a file. A page cannot find out whether the browser has saved it.
import { element } from "./dom";

/** The object URL must stay valid for long, because Safari reads it only after the user has allowed the download. */
const ADDRESS_LIFETIME_MS = 10 * 60 * 1000;

export function download(name: string, text: string, type: string): void {
  const link = element("a", "");
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), ADDRESS_LIFETIME_MS);
}
