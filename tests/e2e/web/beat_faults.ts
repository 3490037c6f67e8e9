// beat_faults.ts -- what is wrong with the beat that a page shows. Both functions run inside the page, so they use no imports.

interface Box {
  left: number;
  top: number;
  right: number;
  bottom: number;
}

declare global {
  interface Window {
    /** The texts of the figure's last frame, in px of its canvas. */
    figureTexts: (Box & { text: string; size: number })[];
  }
}

/** Before the page loads. A frame begins with setTransform. */
export function recordFigureTexts(): void {
  const context = CanvasRenderingContext2D.prototype,
    { fillText, setTransform } = context;
  const isFigure = (drawn: CanvasRenderingContext2D): boolean => drawn.canvas.matches(".figure canvas");
  context.setTransform = function (this: CanvasRenderingContext2D, ...matrix: unknown[]) {
    if (isFigure(this)) window.figureTexts = [];
    Reflect.apply(setTransform, this, matrix);
  };
  context.fillText = function (text, x, y) {
    const size = Number(/([\d.]+)px/.exec(this.font)?.[1]),
      right = x + this.measureText(text).width;
    if (isFigure(this) && text.trim() !== "")
      window.figureTexts.push({ text, size, left: x, right, top: y - size * 0.7, bottom: y });
    fillText.call(this, text, x, y);
  };
}

/** `least` is the smallest size of a text in the figure, in CSS px. `missing` is what only the sentence has. */
export function beatFaults(least: number): { faults: string[]; missing: string[] } {
  const faults: string[] = [],
    missing: string[] = [];
  const find = (selector: string): HTMLElement | null => document.querySelector(selector);
  const meet = (a: Box, b: Box): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  const holds = (outer: Box, inner: Box): boolean =>
    Math.min(inner.left - outer.left, inner.top - outer.top, outer.right - inner.right, outer.bottom - inner.bottom) >=
    -1;

  // In an upright window, the text scrolls behind Back and Next.
  const fold = find('[data-layout="upright"] > nav')?.getBoundingClientRect().top ?? innerHeight;
  const boxOf = (name: string): Box => {
    const { left, top, right, bottom } = find(name)!.getBoundingClientRect();
    return { left, top, right, bottom: name === ".content" && find(".scrolls") ? Math.min(bottom, fold) : bottom };
  };
  const parts = [".lesson-header", ".figure", ".content", ".lesson > nav"]
    .filter((name) => find(name)?.checkVisibility())
    .map((name) => ({ name, box: boxOf(name) }));
  for (const [i, { name, box }] of parts.entries()) {
    if (!holds({ left: 0, top: 0, right: innerWidth, bottom: innerHeight }, box))
      faults.push(`${name} leaves the window`);
    for (const other of parts.slice(0, i)) if (meet(box, other.box)) faults.push(`${name} overlaps ${other.name}`);
  }
  const content = find(".content")!,
    sentence = find(".content > :is(.sentence, .question, .title), .work h2");
  if (content.scrollWidth > content.clientWidth) faults.push("the text is wider than its room");
  if (!sentence?.textContent) return { faults: [...faults, "there is no sentence"], missing };
  if (!holds(boxOf(".content"), sentence.getBoundingClientRect())) faults.push("the sentence is cut off");
  if (find(".lesson.end")) return { faults, missing };

  const canvas = find(".figure canvas") as HTMLCanvasElement,
    texts = window.figureTexts;
  if (!find("#figure-description")?.textContent) faults.push("the figure has no text alternative");
  for (const [i, drawn] of texts.entries()) {
    if (!holds({ left: 0, top: 0, right: canvas.width, bottom: canvas.height }, drawn))
      faults.push(`"${drawn.text}" is cut off`);
    for (const other of texts.slice(0, i))
      if (meet(drawn, other)) faults.push(`"${drawn.text}" overlaps "${other.text}"`);
  }
  const smallest = Math.min(...texts.map(({ size }) => size)) / devicePixelRatio;
  if (smallest < least) faults.push(`the figure has text of ${smallest.toFixed(1)} px`);

  // A verdict and the goal of a turn may also name what an earlier picture has shown.
  if (find(".content :is(.right, .wrong)") || find(".lesson-header .state")?.textContent) return { faults, missing };
  const shown = `${texts.map(({ text }) => text).join("\n")}\n${find("#figure-description")?.textContent}`;
  const nodes = [...sentence.querySelectorAll(".glyph")].map((glyph) => glyph.textContent ?? "");
  const keys = [...sentence.querySelectorAll("code")].flatMap((code) => code.textContent?.match(/\S*:\S*/g) ?? []);
  for (const name of nodes) if (!texts.some(({ text }) => text === name)) missing.push(`the node ${name} is not drawn`);
  for (const key of keys) if (!shown.includes(key)) missing.push(`the key ${key} is not drawn`);
  return { faults, missing };
}
