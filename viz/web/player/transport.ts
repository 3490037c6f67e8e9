// transport.ts -- play and pause, the time slider with its marks, and the clock.
import { button, element, setText } from "./dom";
import { readScriptFacts, type Slotscope } from "./module";

export interface Mark {
  time: number;
  label: string;
}

const LABEL_GAP = 12; // CSS px

export class Transport {
  readonly root = element("div", "transport");
  private readonly play = button("", () => this.toggle());
  private readonly slider = Object.assign(element("input", ""), { type: "range", min: "0", step: "any" });
  private readonly marks = element("div", "marks");
  private readonly clock = element("span", "time");
  private isDragged = false;
  private end = 0;
  private marked = "";

  constructor(
    private readonly slotscope: Slotscope,
    private readonly isTrace: boolean,
    private readonly reach: (seconds: number) => void,
  ) {
    const track = element("div", "track"),
      { slider } = this;
    slider.setAttribute("aria-label", "Virtual time");
    slider.addEventListener("input", () => reach(Math.min(Number(slider.valueAsNumber.toFixed(3)), this.end)));
    slider.addEventListener("pointerdown", () => {
      this.isDragged = true;
    });
    for (const type of ["pointerup", "pointercancel"])
      window.addEventListener(type, () => {
        this.isDragged = false;
      });
    this.marks.setAttribute("aria-hidden", "true"); // the narration names the same events
    track.append(this.marks, slider);
    this.root.append(this.play, track, this.clock);
  }

  /** A cluster runs on after its script, but a trace begins again. */
  toggle(): void {
    const { slotscope } = this,
      stands = slotscope._page_stands() !== 0;
    if (stands && this.isTrace && slotscope._page_time() >= this.end) this.reach(0);
    slotscope._page_set_paused(Number(!stands));
  }

  show(marks: Mark[]): void {
    const { slotscope, slider } = this,
      time = slotscope._page_time(),
      stands = slotscope._page_stands() !== 0,
      text = `${time.toFixed(1)} s`;
    this.play.className = stands ? "play" : "play pause";
    this.play.setAttribute("aria-label", stands ? "Play" : "Pause");
    setText(this.clock, text);
    if (this.isDragged) return; // the scale must not change under a finger
    this.end = slotscope._page_end();
    slider.max = String(this.end);
    slider.valueAsNumber = time;
    slider.setAttribute("aria-valuetext", text);
    const { failure, failedAt } = readScriptFacts(slotscope);
    this.showMarks(marks, failure === "" ? null : failedAt);
  }

  /** A label that would touch an earlier one is left out. */
  private showMarks(marks: Mark[], failedAt: number | null): void {
    const width = this.marks.clientWidth,
      xOf = (time: number): number => Math.round((width * time) / (this.end || 1));
    const marked = JSON.stringify([marks.map(({ time, label }) => [xOf(time), label]), xOf(failedAt ?? -this.end)]);
    if (marked === this.marked) return;
    this.marked = marked;
    const place = (className: string, x: number, text = ""): HTMLElement => {
      const made = element("span", className, text);
      made.style.left = `${x}px`;
      return made;
    };
    const labels = marks.map(({ time, label }) => place("label", xOf(time), label));
    this.marks.replaceChildren(...marks.map(({ time }) => place("tick", xOf(time))), ...labels);
    if (failedAt !== null) this.marks.append(place("failure", xOf(failedAt)));
    const boxes = labels.map((label) => label.getBoundingClientRect()),
      [left, right] = [this.play.getBoundingClientRect().right, this.root.getBoundingClientRect().right],
      taken: DOMRect[] = [];
    for (const [i, box] of boxes.entries()) {
      const touches = taken.some((other) => box.left < other.right + LABEL_GAP && other.left < box.right + LABEL_GAP);
      if (touches || box.left < left || box.right > right) labels[i]?.remove();
      else taken.push(box);
    }
  }
}
