// keys.ts -- the list of keys that F1 shows. The C code makes it from the tables that handle the keys.
import { element, showDialog } from "./dom";
import { readJson, type Slotscope } from "./module";

export function showKeys(slotscope: Slotscope): void {
  const { title, rows } = readJson<{ title: string; rows: [string, string][] }>(slotscope, slotscope._page_keys()),
    list = element("dl", "");
  list.append(...rows.flatMap(([keys, help]) => [element("dt", "", keys), element("dd", "", help)]));
  showDialog(`Keys: ${title}`, list);
}
