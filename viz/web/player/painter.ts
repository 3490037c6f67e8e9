// painter.ts -- paints a draw list (viz/draw/draw.h) on a canvas, with the look of viz/sdl: the same rounding to device
// px, the same hairlines, the same textures.
import { fontOf } from "./fonts";
import type { Slotscope } from "./module";

enum Kind {
  Rect,
  Disc,
  Pie,
  Arc,
  Line,
  Curve,
  Polygon,
  Text,
  Pattern,
  Cells,
  Clip,
  Unclip,
}
enum Pattern {
  None,
  Hatch,
  CrossHatch,
}

// The offsets of a DrawItem's fields, in words of four bytes. viz/web/page.c asserts them.
enum Field {
  Kind,
  X,
  Y,
  W,
  H,
  Radius,
  A0,
  A1,
  Fill,
  StrokeColor,
  StrokeWidth,
  DashOn,
  DashOff,
  DashPhase,
  RoundCaps,
  Pattern,
  Period,
  Weight,
  Face,
  Size,
  Align,
  First,
  Count,
  ColumnsRows,
  Cell,
  Shade,
  Words,
}

interface Box {
  left: number;
  top: number;
  right: number;
  bottom: number;
}

const css = new Map<number, string>();
function cssOf(color: number): string {
  let text = css.get(color);
  if (text === undefined) {
    text = `rgba(${color >>> 24},${(color >>> 16) & 255},${(color >>> 8) & 255},${(color & 255) / 255})`;
    css.set(color, text);
  }
  return text;
}

/** Converts degrees clockwise from 12 o'clock to the radians of the canvas API, which count from 3 o'clock. */
const radians = (degrees: number): number => ((degrees - 90) * Math.PI) / 180;

export class Painter {
  private readonly tiles = new Map<string, CanvasPattern>();
  private readonly cells = document.createElement("canvas");
  private scale = 1;
  private u32: Uint32Array = new Uint32Array();
  private f32: Float32Array = new Float32Array();
  private item = 0; // address of the current DrawItem, in words
  private points = 0;

  constructor(
    private readonly slotscope: Slotscope,
    private readonly context: CanvasRenderingContext2D,
  ) {}

  /** `list` points to a DrawList: four arrays of {items, count, capacity}. */
  paint(list: number, background: number, scale: number): void {
    const { context, slotscope } = this;
    this.scale = scale;
    this.u32 = slotscope.HEAPU32;
    this.f32 = slotscope.HEAPF32;
    const at = list >> 2;
    const [items, count, points, chars, colors] = [0, 1, 3, 6, 9].map((i) => this.u32[at + i]!) as [
      number,
      number,
      number,
      number,
      number,
    ];
    this.points = points >> 2;
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.fillStyle = cssOf((background | 255) >>> 0);
    context.fillRect(0, 0, context.canvas.width, context.canvas.height);
    for (let i = 0; i < count; i++) {
      this.item = (items >> 2) + i * Field.Words;
      this.paintItem(chars, colors);
    }
  }

  private float(field: Field): number {
    return this.f32[this.item + field]!;
  }
  private word(field: Field): number {
    return this.u32[this.item + field]!;
  }
  private snap(value: number): number {
    return Math.floor(value * this.scale + 0.5);
  }
  private x(point: number): number {
    return this.f32[this.points + 2 * (this.word(Field.First) + point)]! * this.scale;
  }
  private y(point: number): number {
    return this.f32[this.points + 2 * (this.word(Field.First) + point) + 1]! * this.scale;
  }

  private box(): Box {
    const x = this.float(Field.X),
      y = this.float(Field.Y),
      w = this.float(Field.W),
      h = this.float(Field.H);
    return { left: this.snap(x), top: this.snap(y), right: this.snap(x + w), bottom: this.snap(y + h) };
  }

  /** Returns the box of a rounded rect. It is rounded from the centre, so its size does not depend on its position. */
  private rigidBox(): Box {
    const x = this.float(Field.X),
      y = this.float(Field.Y),
      w = this.float(Field.W),
      h = this.float(Field.H);
    const width = this.snap(w),
      height = this.snap(h);
    const left = Math.floor((x + w / 2) * this.scale - width / 2 + 0.5);
    const top = Math.floor((y + h / 2) * this.scale - height / 2 + 0.5);
    return { left, top, right: left + width, bottom: top + height };
  }

  /** Returns the stroke width in device px. A hairline gets the scale rounded down, and at least 1. */
  private strokeWidth(): number {
    const width = this.float(Field.StrokeWidth);
    return width === 1 ? Math.max(1, Math.floor(this.scale)) : width * this.scale;
  }

  private fill(): void {
    const color = this.word(Field.Fill);
    if ((color & 255) === 0) return;
    this.context.fillStyle = cssOf(color);
    this.context.fill();
  }

  private stroke(join: CanvasLineJoin = "miter"): void {
    const color = this.word(Field.StrokeColor),
      { context, scale } = this;
    if ((color & 255) === 0 || this.float(Field.StrokeWidth) <= 0) return;
    const on = this.float(Field.DashOn),
      off = this.float(Field.DashOff);
    context.strokeStyle = cssOf(color);
    context.lineWidth = this.strokeWidth();
    context.lineCap = this.word(Field.RoundCaps) & 255 ? "round" : "butt";
    context.lineJoin = join;
    context.setLineDash(on > 0 && off > 0 ? [on * scale, off * scale] : []);
    context.lineDashOffset = this.float(Field.DashPhase) * scale;
    context.stroke();
  }

  private paintItem(chars: number, colors: number): void {
    switch (this.word(Field.Kind) as Kind) {
      case Kind.Rect:
        this.paintRect();
        return;
      case Kind.Disc:
        this.paintDisc();
        return;
      case Kind.Pie:
        this.paintPie();
        return;
      case Kind.Arc:
        this.paintArc();
        return;
      case Kind.Line:
        this.paintLine();
        return;
      case Kind.Curve:
        this.paintCurve();
        return;
      case Kind.Polygon:
        this.paintPolygon();
        return;
      case Kind.Text:
        this.paintText(chars);
        return;
      case Kind.Pattern:
        this.paintPattern();
        return;
      case Kind.Cells:
        this.paintCells(colors);
        return;
      case Kind.Clip:
        this.clip();
        return;
      case Kind.Unclip:
        this.context.restore();
        return;
    }
  }

  private paintRect(): void {
    const { context } = this,
      radius = this.float(Field.Radius) * this.scale;
    const isSharp = radius <= 0,
      box = isSharp ? this.box() : this.rigidBox();
    const width = box.right - box.left,
      height = box.bottom - box.top;
    if (width <= 0 || height <= 0) return;
    context.beginPath();
    context.roundRect(box.left, box.top, width, height, Math.max(0, radius));
    this.fill();
    const stroke = this.strokeWidth(),
      isHairline = this.float(Field.StrokeWidth) <= 1;
    const inset = isHairline ? stroke / 2 : Math.round(stroke) % 2 === 1 ? 0.5 : 0;
    context.beginPath();
    context.roundRect(
      box.left + inset,
      box.top + inset,
      Math.max(0, width - 2 * inset),
      Math.max(0, height - 2 * inset),
      Math.max(0, radius - inset),
    );
    this.stroke();
  }

  private paintDisc(): void {
    const { context, scale } = this,
      w = this.float(Field.W),
      h = this.float(Field.H);
    if (w <= 0 || h <= 0) return;
    context.beginPath();
    context.ellipse(
      (this.float(Field.X) + w / 2) * scale,
      (this.float(Field.Y) + h / 2) * scale,
      (w / 2) * scale,
      (h / 2) * scale,
      0,
      0,
      2 * Math.PI,
    );
    this.fill();
    this.stroke();
  }

  private arcPath(): void {
    const { scale } = this,
      w = this.float(Field.W);
    this.context.arc(
      (this.float(Field.X) + w / 2) * scale,
      (this.float(Field.Y) + this.float(Field.H) / 2) * scale,
      (w / 2) * scale,
      radians(this.float(Field.A0)),
      radians(this.float(Field.A1)),
    );
  }

  private paintPie(): void {
    const { context, scale } = this;
    if (this.float(Field.A1) <= this.float(Field.A0)) return;
    context.beginPath();
    context.moveTo(
      (this.float(Field.X) + this.float(Field.W) / 2) * scale,
      (this.float(Field.Y) + this.float(Field.H) / 2) * scale,
    );
    this.arcPath();
    context.closePath();
    this.fill();
  }

  private paintArc(): void {
    if (this.float(Field.A1) - this.float(Field.A0) >= 360) {
      this.paintDisc();
      return;
    }
    if (this.float(Field.A1) <= this.float(Field.A0)) return;
    this.context.beginPath();
    this.arcPath();
    this.stroke();
  }

  private polyline(): void {
    const { context } = this,
      count = this.word(Field.Count);
    context.beginPath();
    for (let i = 0; i < count; i++) context.lineTo(this.x(i), this.y(i));
  }

  /** A horizontal or vertical line is snapped to the pixel grid, but only across its direction. */
  private paintLine(): void {
    const { context } = this;
    let x0 = this.x(0),
      y0 = this.y(0),
      x1 = this.x(1),
      y1 = this.y(1);
    if (this.word(Field.Count) !== 2 || (x0 !== x1 && y0 !== y1)) {
      this.polyline();
      this.stroke("round");
      return;
    }
    const isOdd = Math.round(this.strokeWidth()) % 2 === 1;
    const crisp = (value: number): number => (isOdd ? Math.floor(value) + 0.5 : Math.floor(value + 0.5));
    if (x0 === x1) x0 = x1 = crisp(x0);
    else y0 = y1 = crisp(y0);
    context.beginPath();
    context.moveTo(x0, y0);
    context.lineTo(x1, y1);
    this.stroke();
  }

  private paintCurve(): void {
    this.context.beginPath();
    this.context.moveTo(this.x(0), this.y(0));
    this.context.quadraticCurveTo(this.x(1), this.y(1), this.x(2), this.y(2));
    this.stroke();
  }

  private paintPolygon(): void {
    this.polyline();
    this.context.closePath();
    this.fill();
    this.stroke();
  }

  private paintText(chars: number): void {
    const { context } = this,
      color = this.word(Field.Fill),
      count = this.word(Field.Count);
    if (count === 0 || (color & 255) === 0) return;
    const text = this.slotscope.UTF8ToString(chars + this.word(Field.First), count);
    context.font = fontOf(this.word(Field.Face), this.float(Field.Size) * this.scale);
    context.fillStyle = cssOf(color);
    let x = this.float(Field.X) * this.scale;
    if (this.word(Field.Align) !== 0) x -= context.measureText(text).width / (this.word(Field.Align) === 1 ? 2 : 1);
    context.fillText(text, Math.floor(x + 0.5), this.snap(this.float(Field.Y)));
  }

  private paintPattern(): void {
    const { context } = this,
      box = this.box();
    const period = this.float(Field.Period) * this.scale;
    if (period < 1 || box.right <= box.left || box.bottom <= box.top) return;
    context.fillStyle = this.tile(
      this.word(Field.Pattern) as Pattern,
      period,
      this.float(Field.Weight) * this.scale,
      this.word(Field.Fill),
    );
    context.beginPath();
    context.roundRect(
      box.left,
      box.top,
      box.right - box.left,
      box.bottom - box.top,
      Math.max(0, this.float(Field.Radius) * this.scale),
    );
    context.fill();
  }

  /** Returns a fill pattern, such as hatching, that repeats over the whole screen. One tile holds a few periods. */
  private tile(pattern: Pattern, period: number, weight: number, color: number): CanvasPattern {
    const key = `${pattern} ${period} ${weight} ${color}`;
    const known = this.tiles.get(key);
    if (known) return known;
    const periods = 8,
      size = Math.max(1, Math.round(period * Math.SQRT2 * periods)),
      step = size / periods;
    const canvas = document.createElement("canvas");
    canvas.width = canvas.height = size;
    const context = canvas.getContext("2d")!;
    context.strokeStyle = cssOf(color);
    context.lineWidth = weight;
    context.beginPath();
    for (let x = -size - 2 * step; x <= 2 * size + 2 * step; x += step) {
      context.moveTo(x + size, -size);
      context.lineTo(x - 2 * size, 2 * size);
      if (pattern !== Pattern.CrossHatch) continue;
      context.moveTo(x - size, -size);
      context.lineTo(x + 2 * size, 2 * size);
    }
    context.stroke();
    const made = this.context.createPattern(canvas, "repeat")!;
    if (this.tiles.size >= 64) this.tiles.clear();
    this.tiles.set(key, made);
    return made;
  }

  /** Paints a grid of coloured squares by enlarging an image with one pixel for each, then shades the grid lines. */
  private paintCells(colors: number): void {
    const { context, cells } = this,
      size = this.word(Field.ColumnsRows),
      columns = size & 0xffff,
      rows = size >>> 16;
    const first = (colors >> 2) + this.word(Field.First),
      cell = this.float(Field.Cell);
    const image = new ImageData(columns, rows),
      bytes = new DataView(image.data.buffer);
    for (let i = 0; i < columns * rows; i++) bytes.setUint32(i * 4, this.u32[first + i]!);
    cells.width = columns;
    cells.height = rows;
    cells.getContext("2d")!.putImageData(image, 0, 0);
    const x = this.float(Field.X),
      y = this.float(Field.Y);
    const left = this.snap(x),
      top = this.snap(y),
      right = this.snap(x + columns * cell),
      bottom = this.snap(y + rows * cell);
    context.imageSmoothingEnabled = false;
    context.drawImage(cells, left, top, right - left, bottom - top);
    const shade = this.float(Field.Shade),
      line = Math.max(1, Math.floor(this.scale));
    if (shade <= 0) return;
    context.fillStyle = cssOf(((this.word(Field.Fill) & 0xffffff00) | Math.round(shade * 255)) >>> 0);
    for (let i = 1; i <= columns; i++) context.fillRect(this.snap(x + i * cell) - line, top, line, bottom - top);
    for (let i = 1; i <= rows; i++) {
      const edge = this.snap(y + i * cell) - line;
      for (let k = 0; k < columns; k++) {
        const from = this.snap(x + k * cell);
        context.fillRect(from, edge, this.snap(x + (k + 1) * cell) - line - from, line);
      }
    }
  }

  private clip(): void {
    const { context } = this,
      box = this.box();
    context.save();
    context.beginPath();
    context.rect(box.left, box.top, Math.max(0, box.right - box.left), Math.max(0, box.bottom - box.top));
    context.clip();
  }
}
