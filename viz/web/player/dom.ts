// dom.ts -- helpers that create and update elements. A scenario's strings are always inserted as text, never as HTML.

export function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className: string,
  text = "",
): HTMLElementTagNameMap[K] {
  const made = document.createElement(tag);
  made.className = className;
  made.textContent = text; // never innerHTML: the text may come from a scenario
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

/** Shows a long text over the page, until the user closes it. */
export function showDialog(title: string, text: HTMLElement): void {
  const dialog = element("dialog", "text-dialog");
  dialog.setAttribute("aria-label", title);
  text.tabIndex = 0;
  dialog.append(
    element("h2", "", title),
    button("Close", () => dialog.close()),
    text,
  );
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

const lastTexts = new WeakMap<Element, string>();

/** Sets an element's text only if it has changed, so that a translation by the browser is not overwritten. */
export function setText(target: Element, text: string): void {
  if (lastTexts.get(target) !== text) target.textContent = text;
  lastTexts.set(target, text);
}

/** Sets the children of an element. One that is already in place is not moved, so it keeps its focus and selection. */
export function setChildren(parent: Element, children: Element[]): void {
  const wanted = new Set(children);
  for (const child of [...parent.children]) if (!wanted.has(child)) child.remove();
  for (const [place, child] of children.entries())
    if (parent.children[place] !== child) parent.insertBefore(child, parent.children[place] ?? null);
}

/** Copies a text to the clipboard. Returns false if the browser does not allow it. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** Creates a button that lets the user choose a file. */
export function fileButton(label: string, use: (file: File) => Promise<void>): HTMLButtonElement {
  const picker = Object.assign(element("input", ""), { type: "file", hidden: true });
  picker.addEventListener("change", async () => {
    const file = picker.files?.[0];
    try {
      if (file) await use(file);
    } finally {
      picker.value = ""; // so that the same file can be chosen again
    }
  });
  return button(label, () => {
    document.body.append(picker); // Safari on iOS reports no change of a detached input
    picker.click();
  });
}
