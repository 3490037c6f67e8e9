// seek.ts -- simulates up to a requested moment, a little in each frame, so that the page stays responsive.
import { button, element } from "./dom";
import type { Slotscope } from "./module";

const REACH_MS = 30; // time spent simulating in one frame

export class Seeker {
  readonly root = element("div", "progress");
  private wanted = -1;

  constructor(private readonly slotscope: Slotscope) {
    this.root.append(
      element("p", "", "Simulating up to this moment."),
      button("Stop here", () => this.stop()),
    );
    this.root.hidden = true;
  }

  reach(seconds: number): void {
    this.wanted = seconds;
  }

  get isUnderWay(): boolean {
    return this.wanted >= 0;
  }

  cancel(): void {
    this.wanted = -1;
    this.root.hidden = true;
  }

  private stop(): void {
    this.reach(this.slotscope._page_end());
  }

  /** Simulates for up to REACH_MS. Returns false if no seek is in progress. */
  advance(): boolean {
    if (this.wanted < 0) return false;
    const end = performance.now() + REACH_MS;
    let isUnderWay = true;
    while (isUnderWay && performance.now() < end) isUnderWay = this.slotscope._page_reach(this.wanted) !== 0;
    if (isUnderWay) this.root.hidden = false;
    else this.cancel();
    return true;
  }
}
