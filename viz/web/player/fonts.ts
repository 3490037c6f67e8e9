// fonts.ts -- the view's fonts on a canvas, and how wide they make a text.
import type { Slotscope } from "./module";

/** The font families of the faces below, which are in the order of FontFace (viz/draw/draw.h). Later families supply
 * missing letters. */
const SANS = 'Inter, system-ui, "Noto Sans", sans-serif';
const MONO = '"JetBrains Mono", ui-monospace, monospace';
const faces: [number, string][] = [
  [400, SANS],
  [500, SANS],
  [600, SANS],
  [700, SANS],
  [400, MONO],
  [500, MONO],
  [600, MONO],
];

export function fontOf(face: number, size: number): string {
  const [weight, family] = faces[face] ?? [400, SANS];
  return `${weight} ${size}px ${family}`;
}

/** Loads all faces. They must be ready before the first frame, which measures texts. */
export async function loadFonts(): Promise<void> {
  await Promise.all(faces.map((_, face) => document.fonts.load(fontOf(face, 16))));
}

const MEASURED_AT = 100; // px; texts are measured at this font size, and the width is then scaled
const KEPT_MAX = 20000;

/** Returns a function that measures a text in the module's memory, and caches the widths. */
export function createMeasure(
  context: CanvasRenderingContext2D,
): (slotscope: Slotscope, face: number, size: number, chars: number, count: number) => number {
  const widths = new Map<string, number>();
  return (slotscope, face, size, chars, count) => {
    const text = slotscope.UTF8ToString(chars, count);
    const key = `${face}${text}`;
    let width = widths.get(key);
    if (width === undefined) {
      context.font = fontOf(face, MEASURED_AT);
      width = context.measureText(text).width / MEASURED_AT;
      if (widths.size >= KEPT_MAX) widths.clear();
      widths.set(key, width);
    }
    return width * size;
  };
}
