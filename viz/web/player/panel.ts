// panel.ts -- the side panel with Details. A tab is HTML if the C code lists its items, and else a canvas.
import { type Item, ItemList } from "./content";
import { element, setChildren, setText } from "./dom";
import type { Figure } from "./figure";
import type { Slotscope } from "./module";
import { Painter } from "./painter";
import { currentZoom } from "./zoom";

/** From the JSON of web_add_run in viz/web/run.c. */
export interface PanelFacts {
  tabs: Item[];
  name: string;
  caption: string;
  items?: Item[];
  first: number; // the item to which the keys have scrolled
}

const CANVAS_WIDTH = { least: 600, usual: 1000 }; // in the px in which a tab is drawn

export class Panel {
  readonly root = element("section", "panel");
  private readonly tabs: ItemList;
  private readonly items: ItemList;
  private readonly caption = element("p", "caption");
  private readonly canvas = element("canvas", "");
  private readonly painter: Painter;
  private scrolled = "";

  constructor(
    private readonly slotscope: Slotscope,
    private readonly figure: Figure,
  ) {
    this.tabs = new ItemList(slotscope, element("div", "panel-tabs"));
    this.items = new ItemList(slotscope, element("div", "panel-items"));
    this.items.root.tabIndex = 0; // so that the keyboard can scroll it
    this.canvas.setAttribute("role", "img");
    this.painter = new Painter(slotscope, this.canvas.getContext("2d", { alpha: false })!);
    figure.pointer.listen(this.canvas, () => true);
  }

  /** Call this after each frame of the C code, which forgets the canvas's clickable areas. */
  show({ tabs, name, caption, items, first }: PanelFacts): void {
    const { root } = this.items;
    this.root.ariaLabel = "Details";
    this.tabs.show(tabs);
    setChildren(this.root, [this.tabs.root, ...(items ? [root] : [this.caption, this.canvas])]);
    if (!items) {
      this.canvas.ariaLabel = name;
      setText(this.caption, caption);
      this.paint();
      return;
    }
    this.items.show(items);
    if (this.scrolled !== `${name} ${first}`)
      root.scrollTop = first && ((root.children[first] as HTMLElement)?.offsetTop ?? 0);
    this.scrolled = `${name} ${first}`;
  }

  private paint(): void {
    const { slotscope, canvas, figure } = this,
      { left, top, width, height } = canvas.getBoundingClientRect(),
      ratio = window.devicePixelRatio || 1;
    if (width === 0 || height === 0) return;
    const scale = Math.min(width / CANVAS_WIDTH.least, Math.max(1, (width * currentZoom()) / CANVAS_WIDTH.usual)),
      { x, y } = figure.place({ clientX: left, clientY: top });
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    const list = slotscope._page_panel(x, y, width / figure.scale, height / figure.scale, scale / figure.scale);
    this.painter.paint(list, slotscope._page_panel_color(), scale * ratio);
  }
}
