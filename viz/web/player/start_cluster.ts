// start_cluster.ts -- runs the cluster of the start page. A click on a node opens free play, in which that node crashes.
import { button, setText } from "./dom";
import { Figure, Shape } from "./figure";
import type { LessonFacts } from "./lesson";
import { openRun, readJson, type Slotscope } from "./module";
import type { RunData } from "./session";
import { currentTheme } from "./theme";

const LIFETIME = 600; // seconds; the run then starts again, so that its trace does not grow
const NODE = /^n\d+$/;

export class StartCluster {
  private readonly figure: Figure;
  private readonly caption: HTMLElement;
  private readonly pause = button("", () => this.setPaused(!this.isPaused));
  private hosts: { id: number; name: string }[] = [];
  private isPaused = false;
  private isInView = true;
  private theme = -1;

  constructor(
    private readonly slotscope: Slotscope,
    private readonly data: RunData,
    private readonly root: HTMLElement,
  ) {
    this.figure = new Figure(slotscope, (host) => this.crash(host));
    this.figure.pointer.isEnabled = false;
    this.caption = root.querySelector("figcaption span")!;
    this.pause.className = "motion";
  }

  start(): void {
    this.open();
    this.root.querySelector(".still")!.replaceWith(this.figure.root);
    this.figure.root.append(this.figure.alternative);
    this.caption.after(this.pause);
    this.setPaused(matchMedia("(prefers-reduced-motion: reduce)").matches);
    new IntersectionObserver((entries) => {
      this.isInView = entries.at(-1)!.isIntersecting;
    }).observe(this.root);
    this.turn();
  }

  private open(): void {
    const { name, text, seed } = this.data;
    openRun(this.slotscope, { name, text, seed: BigInt(seed), settings: new Map() }, true);
    this.slotscope._page_set_shape(Shape.Start);
    this.slotscope._page_show_cluster();
    this.figure.forgetSize();
  }

  private setPaused(isPaused: boolean): void {
    const verb = matchMedia("(hover: none)").matches ? "Tap" : "Click";
    this.isPaused = isPaused;
    this.pause.title = this.pause.ariaLabel = isPaused ? "Resume" : "Pause";
    setText(this.caption, `This cluster is ${isPaused ? "paused" : "running"}. ${verb} a node to crash it.`);
  }

  private crash(host: number): void {
    const link = document.createElement("a"); // site.js adds to a link what the storage cannot pass on
    link.href = `free-play.html#crash=${this.hosts.find(({ id }) => id === host)?.name}`;
    this.root.append(link);
    link.click();
    link.remove();
  }

  private turn(): void {
    requestAnimationFrame(() => this.turn());
    const { slotscope, figure } = this;
    if (slotscope._page_time() > LIFETIME) this.open();
    slotscope._page_set_paused(Number(this.isPaused || !this.isInView));
    slotscope._page_turn();
    if (this.theme !== currentTheme()) {
      this.theme = currentTheme();
      slotscope._page_set_theme(this.theme);
    }
    if (!figure.fit(Shape.Start) && !slotscope._page_is_dirty()) return;
    figure.paint(slotscope._page_frame());
    const facts = readJson<LessonFacts>(slotscope, slotscope._page_lesson()).figure!,
      hosts = facts.hosts.filter(({ name }) => NODE.test(name));
    this.hosts = hosts;
    figure.describe({ ...facts, hosts }, true, -1, false, "Crash");
  }
}
