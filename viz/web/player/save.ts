// save.ts -- "Save as a file": downloads a copy of this page that contains the current run and the player's code.
import { element } from "./dom";
import { download } from "./download";
import { editorScripts } from "./editor_loader";
import type { RunData } from "./session";

/** The page's original elements, before the player changes them. */
const [head, body] = [[...document.head.children], [...document.body.children]];

/** Copies an element, and inlines the script or stylesheet that it loads. A file:// page cannot read these, and keeps a
 * link. */
async function embed(original: Element): Promise<Element> {
  const copy = original.cloneNode(true) as Element;
  const isScript = original instanceof HTMLScriptElement,
    address = isScript ? original.src : original.matches("link[rel=stylesheet]") && (original as HTMLLinkElement).href;
  if (!address) return copy;
  const response = address.startsWith("file:") ? null : await fetch(address).catch(() => null);
  if (response?.ok) return element(isScript ? "script" : "style", "", await response.text());
  copy.setAttribute(isScript ? "src" : "href", address);
  return copy;
}

async function markupOf(elements: Element[], data: RunData): Promise<{ html: string; isComplete: boolean }> {
  const copies = await Promise.all(elements.filter((each) => !each.matches("link:not([rel=stylesheet])")).map(embed));
  for (const copy of copies) if (copy.id === "run") copy.textContent = JSON.stringify(data).replaceAll("<", "\\u003c");
  return {
    html: copies.map((copy) => copy.outerHTML).join("\n"),
    isComplete: !copies.some((copy) => copy.matches("[src], [href]")),
  };
}

/** Downloads the page with this run, and returns a message for the user. */
export async function savePage(data: RunData): Promise<string> {
  const [top, rest] = await Promise.all([markupOf([...head, ...editorScripts], data), markupOf(body, data)]);
  const language = encodeURIComponent(document.documentElement.lang);
  const html = `<!doctype html>\n<html lang="${language}">\n<head>\n${top.html}\n</head>\n<body lang="en">\n${rest.html}\n</body>\n</html>\n`;
  const name = `${data.name.replace(/\.lua$/, "")}.html`;
  download(name, html, "text/html");
  return top.isComplete && rest.isComplete
    ? `${name} is saved. It contains the script and the simulator.`
    : `${name} is saved. It needs the player of this page, so share a link instead of the file.`;
}
