// dom.ts -- elements of the page. Whatever a scenario says goes in as text, never as markup.

export function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className: string,
  text = "",
): HTMLElementTagNameMap[K] {
  const made = document.createElement(tag);
  made.className = className;
  made.textContent = text; // what a scenario says is text, never markup
  return made;
}

export function button(text: string, act: () => void): HTMLButtonElement {
  const made = element("button", "", text);
  made.type = "button";
  made.addEventListener("click", act);
  return made;
}

export function link(text: string, address: string): HTMLAnchorElement {
  return Object.assign(element("a", "button", text), { href: address });
}

const lastTexts = new WeakMap<Element, string>();

/** Leaves the element alone while its text stays the same, since the browser may have translated it. */
export function setText(target: Element, text: string): void {
  if (lastTexts.get(target) !== text) target.textContent = text;
  lastTexts.set(target, text);
}

/** A child that is already in its place is not moved, so it keeps the focus and a selection. */
export function setChildren(parent: Element, children: Element[]): void {
  const wanted = new Set(children);
  for (const child of [...parent.children]) if (!wanted.has(child)) child.remove();
  for (const [place, child] of children.entries())
    if (parent.children[place] !== child) parent.insertBefore(child, parent.children[place] ?? null);
}

/** False if the browser does not allow it. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
