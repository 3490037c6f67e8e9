// lesson_layout.ts -- chooses the positions of the text and the terminal, and the shape of the figure.
import { frameOf, Shape, type Size, scaleToFit } from "./figure";
import type { Slotscope } from "./module";

// The approximate space that lesson.css gives to the header and the text, in CSS px.
const HEADER = 48;
const TEXT_BELOW = 150;
const COLUMN = 290;
const FIGURE_SHARE = 0.64; // of the width, beside the text
const LEGIBLE_SCALE = 0.65; // the smallest text of a figure then has 13 px, as on a small phone
const PORTRAIT_PREFERENCE = 1.08; // the narrow figure is preferred to the portrait one if larger by this factor
const PORTRAIT_GAIN = 1.25; // the portrait figure has smaller nodes and labels than the wide one, by up to this factor
const STAGE_GAIN = 0.6; // per 100% of zoom; the figure of a run sizes its nodes by its width
const UPRIGHT_MIN = 1.1; // the ratio of height to width above which a window is upright
const STACKED_BELOW = 640; // CSS px; in a narrower window, the terminal is below the figure
const LOW_BELOW = 500; // CSS px; in a window of less height, the terminal is beside both figure and text

/** The position of the text: below the figure, beside it, or below it in an upright window. */
export type Layout = "below" | "beside" | "upright";

export function chooseLayout(slotscope: Slotscope, width: number, height: number, isLong: boolean): [Layout, Shape] {
  if (height > width * UPRIGHT_MIN) return ["upright", Shape.Portrait];
  const [wide, narrow] = [frameOf(slotscope, Shape.Wide), frameOf(slotscope, Shape.Narrow)];
  const beside = scaleToFit(narrow, Math.min(width - COLUMN, width * FIGURE_SHARE), height - HEADER);
  const above = scaleToFit(narrow, width, height - HEADER - TEXT_BELOW);
  if (isLong) return height > width * 0.85 ? ["upright", Shape.Narrow] : ["beside", Shape.Narrow];
  // The wide figure has the most labels, so it is shown whenever it is legible.
  if (scaleToFit(wide, width, height - HEADER - TEXT_BELOW) >= Math.min(LEGIBLE_SCALE, Math.max(beside, above)))
    return ["below", Shape.Wide];
  return [above > beside ? "below" : "beside", Shape.Narrow];
}

/** Returns the scale that a figure keeps under the browser's zoom: the largest that it has in a window of this size. */
export function unzoomedScale(slotscope: Slotscope, { width, height }: Size): number {
  return Math.max(1, scaleToFit(frameOf(slotscope, Shape.Narrow), width * FIGURE_SHARE, height - HEADER));
}

/** Returns the scale of a run's figure under the browser's zoom. */
export const zoomedStageScale = (scale: number, zoom: number): number => scale * (1 + STAGE_GAIN * (zoom - 1));

/** Chooses the widest shape that fits into `width` at this scale, and the scale to draw it at. */
export function chooseZoomedShape(slotscope: Slotscope, width: number, scale: number): [Shape, number] {
  const shape = [Shape.Wide, Shape.Narrow].find((it) => frameOf(slotscope, it).width * scale <= width);
  return shape === undefined ? [Shape.Portrait, scale * PORTRAIT_GAIN] : [shape, scale];
}

/** Chooses the figure's shape on a phone. A question's many answers can leave so little height that the narrow shape
 * can be drawn larger than the portrait one. */
export function chooseShapeAboveChoices(slotscope: Slotscope, { width, height }: Size): Shape {
  const scale = (shape: Shape): number => scaleToFit(frameOf(slotscope, shape), width, height);
  return scale(Shape.Narrow) > scale(Shape.Portrait) * PORTRAIT_PREFERENCE ? Shape.Narrow : Shape.Portrait;
}

/** The position of the terminal: beside the figure, below it, or beside the figure and the text in a low window. */
export type TerminalLayout = "wide" | "stacked" | "low";

export function chooseTerminalLayout({ width, height }: Size): TerminalLayout {
  if (width < STACKED_BELOW || height > width * UPRIGHT_MIN) return "stacked";
  return height < LOW_BELOW ? "low" : "wide";
}

/** A phone's keyboard covers the window without resizing it. terminal_layout.css keeps the view above the keyboard. */
export function followKeyboard(): void {
  const viewport = window.visualViewport,
    { style } = document.documentElement;
  for (const type of ["resize", "scroll"])
    viewport?.addEventListener(type, () => {
      const isZoomed = viewport.scale > 1.01;
      style.setProperty("--visible-top", isZoomed ? "" : `${viewport.offsetTop}px`);
      style.setProperty("--visible-height", isZoomed ? "" : `${viewport.height}px`);
    });
}
