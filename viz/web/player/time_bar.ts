// time_bar.ts -- the bar below a run: play and pause, the clock, the speed, and a canvas with the actions and requests.
// The keyboard and screen readers use an invisible slider that lies over the canvas.
import { type Item, ItemList } from "./content";
import { button, element, setText } from "./dom";
import type { Slotscope } from "./module";
import { Painter } from "./painter";
import { currentZoom } from "./zoom";

// The wide time bar's least and greatest width, and its height, in the px in which time_bar.c draws it.
const WIDE = { least: 572, most: 860, height: 64 };
const NARROW_HEIGHT = 36;

export class TimeBar {
  readonly root = element("div", "transport");
  private readonly play: HTMLElement;
  private readonly canvas = element("canvas", "");
  private readonly slider = Object.assign(element("input", ""), { type: "range", min: "0", step: "any" });
  private readonly chapters = element("p", "chapters unseen");
  private readonly clock = element("span", "clock");
  private readonly speed: ItemList;
  private readonly painter: Painter;
  private scale = 1; // CSS px for one px of the bar

  constructor(private readonly slotscope: Slotscope) {
    const track = element("div", "track"),
      { slider, canvas } = this;
    const scrub = (event: PointerEvent): void => {
      if (canvas.hasPointerCapture(event.pointerId))
        slotscope._page_seek(slotscope._page_time_at(event.offsetX / this.scale));
    };
    this.play = button("", () => slotscope._page_toggle_pause());
    this.speed = new ItemList(slotscope, element("div", "pace controls"));
    this.painter = new Painter(slotscope, canvas.getContext("2d", { alpha: false })!);
    slider.setAttribute("aria-label", "Virtual time");
    slider.addEventListener("input", () => slotscope._page_seek(slider.valueAsNumber));
    canvas.setAttribute("aria-hidden", "true");
    canvas.addEventListener("pointermove", scrub);
    canvas.addEventListener("pointerdown", (event) => {
      canvas.setPointerCapture(event.pointerId);
      scrub(event);
    });
    track.append(canvas, slider);
    this.root.append(this.play, this.speed.root, track, this.chapters);
  }

  show(chapters: string, clock: string, speed: Item[]): void {
    const { slotscope, slider } = this,
      time = slotscope._page_time(),
      stands = slotscope._page_stands() !== 0;
    this.play.className = stands ? "play" : "play pause";
    this.play.setAttribute("aria-label", stands ? "Play" : "Pause");
    slider.max = String(slotscope._page_end());
    slider.valueAsNumber = time;
    slider.setAttribute("aria-valuetext", `${time.toFixed(1)} s`);
    setText(this.chapters, chapters);
    setText(this.clock, clock);
    this.speed.show(speed, { root: this.clock, index: 0 });
    if (this.canvas.clientWidth > 0) this.paint(this.canvas.clientWidth);
  }

  private paint(width: number): void {
    const { slotscope, canvas } = this,
      ratio = window.devicePixelRatio || 1;
    this.scale = Math.max(1, (width * currentZoom()) / WIDE.most);
    const list = slotscope._page_time_bar(width / this.scale);
    if (list === 0) return;
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round((width < WIDE.least ? NARROW_HEIGHT : WIDE.height) * this.scale * ratio);
    this.painter.paint(list, slotscope._page_stage_color(), this.scale * ratio);
  }
}
