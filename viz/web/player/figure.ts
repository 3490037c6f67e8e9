// figure.ts -- shows a figure: its canvas, its description for screen readers, and a button over each node, client and
// collapsed branch of the run.
import { element, setText } from "./dom";
import { Pointer } from "./input";
import type { Slotscope } from "./module";
import { Painter } from "./painter";

/** The shapes of a figure's area, as in viz/figures/input/input.h. */
export enum Shape {
  Wide,
  Narrow,
  Portrait,
  Terminal, // a figure beside the terminal; its area follows the size of the canvas
  Stage, // the figure of the run screen; its area follows the size of the canvas too
  Screen, // a whole screen as the window draws it
  Start, // the cluster of the start page
}

export interface Size {
  width: number;
  height: number;
}

const SCREEN_WIDTH_MIN = 420; // LAYOUT_WIDTH_MIN in viz/app/app.h
const FREE_FRAME = { width: 374, height: 520 }; // suits the shapes whose area follows the canvas

type Box = [number, number, number, number];

/** A figure's text alternative and positions, from the JSON of web_add_figure in viz/web/content.c. */
export interface FigureFacts {
  description: string;
  hosts: { id: number; name: string; box: Box }[];
  folded?: { title: string; box: Box };
}

/** Returns the size that a canvas must show of a figure with this shape, in the figure's unscaled px. */
export function frameOf(slotscope: Slotscope, shape: Shape): Size {
  const at = slotscope._page_figure_frame(shape) >> 2;
  return { width: slotscope.HEAPF32[at + 2]!, height: slotscope.HEAPF32[at + 3]! };
}

export function scaleToFit(frame: Size, width: number, height: number): number {
  return Math.min(width / frame.width, height / frame.height);
}

export class Figure {
  readonly root = element("div", "figure");
  private readonly canvas = element("canvas", "");
  /** For screen readers, which skip the canvas. The owner of the figure places it in the order of reading. */
  readonly alternative = element("div", "unseen");
  private readonly description = element("p", "");
  private readonly folded = element("button", "folded");
  private readonly painter: Painter;
  private readonly hosts = new Map<number, HTMLButtonElement>();
  readonly pointer: Pointer;
  scale = 1; // CSS px per px of the figure's unscaled layout
  private fitted = "";
  private shape = Shape.Wide;

  constructor(
    private readonly slotscope: Slotscope,
    private readonly select: (host: number) => void,
  ) {
    this.painter = new Painter(slotscope, this.canvas.getContext("2d", { alpha: false })!);
    this.canvas.setAttribute("aria-hidden", "true");
    this.description.id = "figure-description";
    this.alternative.append(element("h2", "", "Figure"), this.description);
    this.pointer = new Pointer(slotscope, (event) => this.place(event));
    this.pointer.listen(this.root, () => this.shape === Shape.Screen);
    this.folded.addEventListener("click", () => slotscope._page_switch_branch());
    this.root.append(this.canvas);
  }

  /** Converts a position in the browser's window to the px of the C code. */
  place({ clientX, clientY }: { clientX: number; clientY: number }): { x: number; y: number } {
    const { left, top } = this.canvas.getBoundingClientRect();
    return { x: (clientX - left) / this.scale, y: (clientY - top) / this.scale };
  }

  /** Makes the next fit() send the canvas's size to the C code again. Call it when another run has opened. */
  forgetSize(): void {
    this.fitted = "";
  }

  /** Sends the figure's shape and the canvas's size to the C code. Returns whether either has changed.
   * Under the browser's zoom, the canvas gets the height that it needs at the scale `kept`. */
  fit(shape: Shape, kept?: number): boolean {
    const { slotscope, canvas } = this,
      ratio = window.devicePixelRatio || 1;
    if (kept) this.makeRoom(shape, kept);
    const [width, height] = [this.root.clientWidth, this.root.clientHeight];
    const fitted = `${shape} ${width} ${height} ${ratio} ${kept}`;
    if (fitted === this.fitted) return false;
    this.fitted = fitted;
    this.shape = shape;
    if (shape <= Shape.Portrait || shape === Shape.Start) slotscope._page_set_shape(shape);
    if (width === 0 || height === 0) return true;
    const frame = frameOf(slotscope, shape),
      unit = kept ?? 1;
    this.root.style.setProperty("--aspect", String(frame.height / frame.width));
    if (shape === Shape.Terminal) this.scale = slotscope._page_fit_beside_terminal(width, height);
    else if (shape === Shape.Stage) this.scale = unit * slotscope._page_fit_stage(width / unit, height / unit);
    else if (shape === Shape.Screen)
      this.scale = Math.min(kept ?? slotscope._page_natural_scale(width, height), width / SCREEN_WIDTH_MIN);
    else this.scale = scaleToFit(frame, width, height);
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    slotscope._page_resize(canvas.width, canvas.height, this.scale * ratio);
    return true;
  }

  private makeRoom(shape: Shape, scale: number): void {
    const frame = shape <= Shape.Portrait ? frameOf(this.slotscope, shape) : FREE_FRAME,
      height = frame.height * Math.min(scale, this.root.clientWidth / frame.width);
    this.root.style.setProperty("--figure-height", `${Math.ceil(height)}px`);
  }

  /** Paints the figure. `list` is the address of a DrawList in WebAssembly memory. */
  paint(list: number): void {
    this.painter.paint(list, this.slotscope._page_stage_color(), this.scale * (window.devicePixelRatio || 1));
  }

  /** `selected` is the host whose menu is open, or -1. Without menus, a click does what `verb` says. */
  describe(facts: FigureFacts, canSelect: boolean, selected: number, hasMenus: boolean, verb = "Insert"): void {
    const hosts = canSelect ? facts.hosts : [];
    setText(this.description, facts.description);
    this.alternative.hidden = facts.description === "";
    for (const [id, target] of this.hosts) {
      if (hosts.some((host) => host.id === id)) continue;
      target.remove();
      this.hosts.delete(id);
    }
    for (const { id, name, box } of hosts) {
      const target = this.hosts.get(id) ?? this.addHost(id);
      target.setAttribute("aria-label", hasMenus ? `Actions for ${name}` : `${verb} ${name}`);
      target.ariaExpanded = hasMenus ? String(id === selected) : null;
      this.cover(target, box);
    }
    if (facts.folded) {
      this.folded.setAttribute("aria-label", `Show the other case: ${facts.folded.title}`);
      this.cover(this.folded, facts.folded.box);
      if (!this.folded.parentElement) this.root.append(this.folded);
    } else {
      this.folded.remove();
    }
  }

  private cover(target: HTMLElement, box: Box): void {
    const [x, y, width, height] = box.map((length) => length * this.scale) as Box;
    target.style.cssText = `left:${x + width / 2}px;top:${y + height / 2}px;width:${width + 8}px;height:${height + 8}px`;
  }

  buttonOf(host: number): HTMLButtonElement | undefined {
    return this.hosts.get(host);
  }

  private addHost(id: number): HTMLButtonElement {
    const target = element("button", "host");
    target.addEventListener("click", () => this.select(id));
    this.hosts.set(id, target);
    this.root.append(target);
    return target;
  }
}
