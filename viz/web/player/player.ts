// player.ts -- chooses the view of a page, lets time pass, and keeps the address and the run in step.
import { readAddress, withBeat, writeAddress } from "./address";
import { Dashboard } from "./dashboard";
import { button, element, link } from "./dom";
import { LessonView } from "./lesson";
import { readJson } from "./module";
import { showNotices } from "./notices";
import type { Session, View } from "./session";

/** As LessonRequest in viz/app/lesson.h. */
const NEXT_LESSON = 1;
const ALL_LESSONS = 2;
const MESSAGE_MS = 8000;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const isFramed = window.parent !== window;

export class Player {
  readonly dashboard: Dashboard;
  private readonly lesson: LessonView;
  private readonly message = element("p", "message");
  private messageTimer = 0;
  private view: View | null = null;
  private addressedBeat = 0;
  private stageColor = 0;

  constructor(readonly session: Session) {
    this.lesson = new LessonView(session, this.tools());
    this.dashboard = new Dashboard(session, () => void this.copyLink());
    this.message.setAttribute("role", "status");
  }

  start(): void {
    const { session } = this;
    const obeyMotion = (): void => session.slotscope._page_set_still(Number(reducedMotion.matches));
    reducedMotion.addEventListener("change", obeyMotion);
    obeyMotion();
    document.title = `${session.data.title} - Slotscope`;
    document.body.append(this.message);
    // A page may have been saved with an error in its script; its picture is then empty.
    const problem = session.open(session.run);
    if (problem !== "") session.open({ ...session.run, text: "", trace: undefined });
    this.dashboard.showProblem(problem);
    this.obeyAddress();
    window.addEventListener("hashchange", () => this.obeyAddress());
    this.turn();
  }

  private tools(): HTMLElement[] {
    const { slotscope, data, index } = this.session;
    return [
      button("Dashboard", () => slotscope._page_show_dashboard()),
      button("Copy link", () => void this.copyLink()),
      button("Change the theme", () => slotscope._page_next_theme()),
      ...(document.fullscreenEnabled ? [button("Full screen", toggleFullScreen)] : []),
      ...(isFramed ? [button("Open in a new tab", () => window.open(location.href, "_blank", "noopener"))] : []),
      ...(data.guide ? [link("Guide", data.guide)] : []),
      ...(index ? [link("All lessons", index.href)] : []),
      button("Licenses", showNotices),
    ];
  }

  private announce(text: string): void {
    this.message.textContent = text;
    clearTimeout(this.messageTimer);
    this.messageTimer = window.setTimeout(() => this.message.replaceChildren(), MESSAGE_MS);
  }

  // --- the address ---

  /** What the address does not name is as the page came. */
  private obeyAddress(): void {
    const { session } = this,
      { run, original, data } = session,
      moment = readAddress(location.hash);
    const settings = new Map([...original.settings, ...moment.settings]),
      seed = moment.seed ?? original.seed;
    if (seed !== run.seed || JSON.stringify([...settings]) !== JSON.stringify([...run.settings]))
      this.announce(session.open({ ...run, seed, settings }));
    const beat = moment.time === null ? moment.beat || data.beat : undefined;
    if (beat === undefined) {
      this.dashboard.reach(moment.time ?? data.from);
    } else {
      this.dashboard.stopSeeking();
      const problem = session.showBeat(beat);
      if (problem !== "") this.announce(problem);
    }
    this.addressedBeat = session.beat;
  }

  /** Each beat is an entry of the history, except in a frame, whose history is that of the outer page. */
  private followBeat(): void {
    const { beat } = this.session;
    if (beat === 0 || beat === this.addressedBeat) return;
    this.addressedBeat = beat;
    setAddress(withBeat(location.hash, beat), !isFramed);
  }

  private async copyLink(): Promise<void> {
    const { slotscope, beat, run } = this.session;
    setAddress(writeAddress({ time: slotscope._page_time(), beat, seed: run.seed, settings: run.settings }), false);
    const isCopied = await navigator.clipboard?.writeText(location.href).then(
      () => true,
      () => false,
    );
    this.announce(isCopied ? "The link is copied." : `The link to this moment is ${location.href}`);
  }

  // --- frames ---

  /** As the loop of the window (viz/app/loop_run.c). */
  private turn(): void {
    requestAnimationFrame(() => this.turn());
    const { slotscope, next, index, progress } = this.session;
    if (!this.dashboard.seek()) slotscope._page_turn();
    const request = slotscope._page_take_request();
    const target = request === NEXT_LESSON ? next : request === ALL_LESSONS ? index : null;
    if (target && progress) location.assign(progress.carry(target.href));
    this.show(this.session.beat > 0 ? this.lesson : this.dashboard);
    if (slotscope._page_is_dirty()) this.paint();
    this.followBeat();
  }

  private show(view: View): void {
    if (view === this.view) return;
    this.view?.root.remove();
    this.view = view;
    document.body.prepend(view.root);
    view.enter();
  }

  private paint(): void {
    const { slotscope } = this.session;
    this.view?.paint();
    if (slotscope._page_stage_color() === this.stageColor) return;
    this.stageColor = slotscope._page_stage_color();
    for (const [name, color] of Object.entries(readJson<Record<string, string>>(slotscope, slotscope._page_colors())))
      document.documentElement.style.setProperty(`--${name}`, color);
  }

  /** How many ms each of the next frames takes, 16 ms of wall time apart. */
  async frameTimes(count: number): Promise<number[]> {
    const times: number[] = [];
    while (times.length < count) {
      await new Promise((next) => setTimeout(next, 16));
      const start = performance.now();
      this.session.slotscope._page_turn();
      this.paint();
      times.push(performance.now() - start);
    }
    return times;
  }
}

function setAddress(hash: string, isNewEntry: boolean): void {
  try {
    if (isNewEntry) history.pushState(null, "", hash);
    else history.replaceState(null, "", hash);
  } catch {
    // Browsers limit the rate of changes, and a sandboxed frame has no address. The lesson goes on.
  }
}

function toggleFullScreen(): void {
  void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());
}
