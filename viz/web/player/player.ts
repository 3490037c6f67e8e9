// player.ts -- chooses the view of a page, lets time pass, and keeps the address and the run in step.
import { type Address, packScript, readAddress, setAddress, withBeat, writeAddress } from "./address";
import { Dashboard } from "./dashboard";
import { button, copyText, element, link } from "./dom";
import { loadEditor } from "./editor_loader";
import { LessonView } from "./lesson";
import { isModuleFailure, readJson, readScriptFacts, restartModule } from "./module";
import { showNotices } from "./notices";
import { Playground } from "./playground";
import { Seeker } from "./seek";
import type { Session, View } from "./session";
import { hasNodeLine } from "./twin";

/** As LessonRequest in viz/app/lesson.h. */
const NEXT_LESSON = 1;
const ALL_LESSONS = 2;
const MESSAGE_MS = 8000;
const STOPPED = "The simulator has stopped, probably for lack of memory. Use fewer nodes or a shorter run.";

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
/** A phone or an upright tablet, which has no room for the dashboard. */
const isSmall = matchMedia("(max-width: 900px), (max-height: 480px), (orientation: portrait) and (pointer: coarse)");
const isFramed = window.parent !== window;

export class Player {
  readonly dashboard: Dashboard;
  private readonly lesson: LessonView;
  private readonly dashboardButton: HTMLElement;
  private readonly seeker: Seeker;
  private playground: Playground | null = null; // made when it first opens
  private isWaiting = false; // for the editor, for a script to be unpacked, or for the module to restart
  private readonly message = element("p", "message");
  private messageTimer = 0;
  private view: View | null = null;
  private addressedBeat = 0;
  private stageColor = 0;

  constructor(readonly session: Session) {
    const { slotscope } = session;
    this.dashboardButton = button("Dashboard", () => slotscope._page_show_dashboard());
    this.seeker = new Seeker(slotscope);
    this.lesson = new LessonView(session, [this.dashboardButton, ...this.actions("Copy link"), ...this.tools()]);
    this.dashboard = new Dashboard(session, this.actions("Copy link to this moment"));
    this.message.setAttribute("role", "status");
  }

  start(): void {
    const { session } = this;
    reducedMotion.addEventListener("change", () => this.obeyMotion());
    this.obeyMotion();
    document.title = `${session.data.title} - Slotscope`;
    document.body.append(this.message, this.seeker.root);
    window.addEventListener("error", (event) => void this.recover(event, event.error));
    window.addEventListener("unhandledrejection", (event) => void this.recover(event, event.reason));
    // A page may have been saved with an error in its script, which the playground then shows.
    const problem = session.open(session.run);
    if (problem !== "") session.openEmpty();
    if (problem !== "" && session.data.text === undefined) this.announce(problem);
    void this.obeyAddress(problem !== "");
    window.addEventListener("hashchange", () => void this.obeyAddress());
    this.turn();
  }

  private obeyMotion(): void {
    this.session.slotscope._page_set_still(Number(reducedMotion.matches));
  }

  private async recover(event: Event, error: unknown): Promise<void> {
    if (!isModuleFailure(error)) return;
    event.preventDefault();
    this.isWaiting = true;
    this.seeker.cancel();
    await restartModule(this.session.slotscope);
    this.obeyMotion();
    this.session.openEmpty();
    this.isWaiting = false;
    this.show(this.chooseView(), true);
    if (this.isEditing) this.playground?.showProblem(STOPPED);
    else this.announce(STOPPED);
  }

  private actions(copyLabel: string): HTMLElement[] {
    const edit = button("Edit the script", () => this.setEditing(true));
    return [...(this.session.data.text === undefined ? [] : [edit]), button(copyLabel, () => void this.copyLink())];
  }

  private tools(): HTMLElement[] {
    const { slotscope, data, index } = this.session;
    return [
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

  // --- the playground ---

  private get isEditing(): boolean {
    return this.playground?.root.isConnected ?? false;
  }

  /** The run stays as it is, unless the playground has kept another one. */
  private setEditing(isEditing: boolean): void {
    const { lessonBeat: beat, run, original } = this.session,
      { seed, settings } = run;
    const hasOptions = !isEditing && run.text === original.text;
    setAddress(writeAddress({ isEditing, beat, ...(hasOptions ? { seed, settings } : {}) }), !isFramed);
    if (!isEditing) this.playground?.root.remove();
    else void this.openPlayground(readAddress("")).then((isNew) => isNew && this.play(beat));
  }

  /** Returns whether it has opened a new run. */
  private async openPlayground(address: Address): Promise<boolean> {
    this.isWaiting = true;
    if (!(await loadEditor())) {
      this.isWaiting = false;
      this.announce("The editor could not be loaded. Check your connection, and try again.");
      return false;
    }
    this.playground ??= new Playground(
      this.session,
      {
        play: (beat) => this.play(beat),
        announce: (text) => this.announce(text),
        copyLink: () => void this.copyLink(),
      },
      [button("Close the editor", () => this.setEditing(false)), ...this.tools()],
    );
    const isNew = await this.playground.open(address);
    this.isWaiting = false;
    return isNew;
  }

  /** After a new run has been opened. */
  private play(beat: number): void {
    this.seeker.cancel();
    this.session.showBeat(Math.max(beat, 1));
    this.show(this.chooseView(), true);
  }

  // --- the address ---

  /** What the address does not name is as the page came. */
  private async obeyAddress(hasProblem = false): Promise<void> {
    const { session } = this,
      { run, original, data } = session,
      address = readAddress(location.hash);
    if (data.text !== undefined && (address.isEditing || data.examples || hasProblem)) {
      await this.openPlayground(address);
    } else {
      this.playground?.root.remove();
      const settings = new Map([...original.settings, ...address.settings]),
        seed = address.seed ?? original.seed;
      const isSame = seed === run.seed && JSON.stringify([...settings]) === JSON.stringify([...run.settings]);
      if (!isSame && run.text === original.text) this.announce(session.open({ ...run, seed, settings }));
    }
    const beat = address.time === null ? address.beat || data.beat || Number(this.isEditing) : 0;
    if (beat === 0) {
      session.slotscope._page_set_paused(Number(address.time !== null));
      this.seeker.reach(address.time ?? data.from);
    } else {
      this.seeker.cancel();
      const problem = session.showBeat(beat);
      if (problem !== "") this.announce(problem);
    }
    this.addressedBeat = session.beat;
    if (session.run !== run && this.view) this.show(this.chooseView(), true);
  }

  /** Each beat is an entry of the history, except in the playground, in a lab, and in a frame, which shares it. */
  private followBeat(): void {
    const beat = this.session.lessonBeat;
    if (beat === 0 || beat === this.addressedBeat) return;
    this.addressedBeat = beat;
    setAddress(withBeat(location.hash, beat), !isFramed && !this.isEditing && !this.lesson.isLab);
  }

  /** In the playground, the link has the text of the editor; its moment counts only if that text is running. */
  private async copyLink(): Promise<void> {
    const { session, isEditing } = this,
      { slotscope, original } = session,
      beat = isEditing ? session.lessonBeat : session.beat,
      playground = isEditing ? this.playground : null;
    const { name, text = "", seed, settings } = playground?.edited ?? session.run,
      moment = playground?.isRunning === false ? {} : { time: slotscope._page_time(), beat };
    const hasScript = isEditing || text !== (original.text ?? "");
    const script = hasScript ? { script: await packScript(text), name: name === original.name ? null : name } : {};
    setAddress(writeAddress({ ...moment, ...script, seed, settings }), false);
    const isCopied = await copyText(location.href);
    const sentences = [
      isCopied ? "The link is copied." : "The link is in the address bar; copy it from there.",
      hasScript && "It contains the script, the seed, the settings and this moment.",
      hasScript && hasNodeLine(text) && "The script has the node IDs, addresses and host names of your cluster.",
      readScriptFacts(slotscope).changes > 0 && "Changes by hand are not part of it.",
    ];
    this.announce(sentences.filter(Boolean).join(" "));
  }

  // --- frames ---

  /** As the loop of the window (viz/app/loop_run.c). */
  private turn(): void {
    requestAnimationFrame(() => this.turn());
    const { slotscope, next, index, progress } = this.session;
    if (this.isWaiting) return;
    // The first frame does not wait for the script to run ahead.
    if (!this.seeker.advance() && this.view) slotscope._page_turn();
    const request = slotscope._page_take_request();
    const target = request === NEXT_LESSON ? next : request === ALL_LESSONS ? index : null;
    if (target && progress) location.assign(progress.carry(target.href));
    this.show(this.chooseView());
    if (slotscope._page_is_dirty()) this.paint();
    this.followBeat();
  }

  private chooseView(): View {
    const hasDashboard = !this.isEditing && !isSmall.matches;
    this.dashboardButton.style.display = hasDashboard && !this.session.slotscope._page_conceals() ? "" : "none";
    if (!hasDashboard && !this.seeker.isUnderWay && this.session.beat === 0)
      this.session.slotscope._page_leave_dashboard();
    return this.session.beat > 0 || !hasDashboard ? this.lesson : this.dashboard;
  }

  private show(view: View, isNewRun = false): void {
    const parent = this.playground?.root.isConnected ? this.playground.pane : document.body,
      isInPlace = view === this.view && view.root.parentElement === parent;
    this.lesson.setDock(this.playground?.terminalDock ?? null);
    this.session.slotscope._page_terminal_show_script(Number(this.isEditing));
    if (!isInPlace) {
      this.view?.root.remove();
      parent.prepend(view.root);
    }
    this.view = view;
    if (isInPlace && !isNewRun) return;
    view.enter();
    if (this.isEditing) this.playground?.refresh();
  }

  private paint(): void {
    const { slotscope } = this.session;
    this.view?.paint();
    if (this.isEditing) this.playground?.refresh();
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

function toggleFullScreen(): void {
  void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());
}
