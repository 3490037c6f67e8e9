// player.ts -- runs the frame loop of a page, and keeps the URL and the run consistent.
import { type Address, readAddress, setAddress, unpackText, withBeat, withoutWork, writeAddress } from "./address";
import { button, element, link } from "./dom";
import { loadEditor } from "./editor_loader";
import { showKeys } from "./keys";
import { LessonView } from "./lesson";
import { isModuleFailure, isSameRun, type Run, readJson, restartModule, withText } from "./module";
import { showNotices } from "./notices";
import { Playground } from "./playground";
import { titleOf } from "./script_name";
import type { Session } from "./session";
import { copyLink } from "./share";
import { withCarried } from "./site_links";
import { readStored, removeStored, store } from "./site_storage";
import { chooseTheme, currentTheme, themeButton } from "./theme";
import { type ImportResult, type ImportTarget, importButton } from "./work_import";

/** Requests of the C code to open another page. The values must match LessonRequest in viz/screens/lesson/control/lesson.h. */
const NEXT_LESSON = 1;
const ALL_LESSONS = 2;
const SETUP = 3;
const EDITOR = 4;
const PREVIOUS = 5;
const MESSAGE_MS = 8000;
const MESSAGE_KEY = "message"; // storage key of a message to show after a reload
const NOT_SAVED = "Answers to an edited script are not saved, and cannot be handed in.";
const SCRIPT_LINK = "This link opens the editor, which shows the answers. To open it, choose Edit the script.";
const OTHER_RUN =
  "This link plays the lesson with another seed or other settings, which shows its answers. " +
  "If you follow it, the lesson's open questions earn no point.";
const NO_EDITOR = "To edit this run, go back to the results, press C, and replace run by view in that command.";
const STOPPED = "The simulator has stopped, probably for lack of memory. Use fewer nodes or a shorter run.";

const HIDES_MESSAGES_KEY = "hides messages";
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const isFramed = window.parent !== window;

const withOptions = (run: Run, { seed, settings }: Address): Run => ({
  ...run,
  seed: seed ?? run.seed,
  settings: new Map([...run.settings, ...settings]),
});

export class Player {
  private readonly lesson: LessonView;
  private readonly importButton = importButton(
    () => this.prepareImport(),
    (result) => this.finishImport(result),
  );
  private playground: Playground | null = null; // created when it is first opened
  private isWaiting = false; // frames pause while the editor loads, a script is unpacked, or WebAssembly restarts
  private readonly message = element("p", "message");
  private messageTimer = 0;
  private addressedBeat = 0;
  private hidesMessages = readStored(HIDES_MESSAGES_KEY) === "1";
  private theme = -1; // the theme that was last sent to the C code

  constructor(readonly session: Session) {
    const { slotscope } = session;
    const edit = session.data.text === undefined ? [] : [button("Edit the script", () => this.askForEditor())],
      copy = session.data.folder ? [] : [button("Copy link", () => void this.copyLink())];
    this.lesson = new LessonView(session, [
      ...edit,
      ...copy,
      button("Keyboard shortcuts", () => showKeys(slotscope)),
      ...this.tools(),
    ]);
    this.message.setAttribute("role", "status");
    slotscope.work.onSave = () => this.followWork();
  }

  start(): void {
    const { session } = this;
    reducedMotion.addEventListener("change", () => this.obeyMotion());
    this.obeyMotion();
    document.title = `${session.data.title} - Slotscope`;
    document.body.append(this.message);
    window.addEventListener("error", (event) => void this.recover(event, event.error));
    window.addEventListener("unhandledrejection", (event) => void this.recover(event, event.reason));
    // A page may have been saved with an error in its script, which the playground then shows.
    const problem = session.open(session.run);
    if (problem !== "" && session.data.folder) {
      this.message.textContent = problem;
      return;
    }
    if (problem !== "") session.openEmpty();
    this.announce(readStored(MESSAGE_KEY) ?? "");
    removeStored(MESSAGE_KEY);
    if (problem !== "" && session.data.text === undefined) this.announce(problem);
    this.followTheme();
    void this.obeyAddress(problem !== "");
    window.addEventListener("pagehide", () => session.slotscope._page_work_save());
    window.addEventListener("hashchange", () => void this.obeyAddress());
    this.turn();
  }

  private obeyMotion(): void {
    this.session.slotscope._page_set_still(Number(reducedMotion.matches));
    if (this.hidesMessages) this.session.slotscope._page_hide_messages();
  }

  private async recover(event: Event, error: unknown): Promise<void> {
    if (!isModuleFailure(error)) return;
    event.preventDefault();
    this.isWaiting = true;
    await restartModule(this.session.slotscope);
    this.theme = -1;
    this.obeyMotion();
    this.session.openEmpty();
    this.isWaiting = false;
    this.play(1);
    if (this.isEditing) this.playground?.showProblem(STOPPED);
    else this.announce(STOPPED);
  }

  private tools(): HTMLElement[] {
    const { data, index } = this.session;
    return [
      this.importButton,
      themeButton(),
      ...(document.fullscreenEnabled ? [button("Full screen", toggleFullScreen)] : []),
      ...(isFramed ? [button("Open in a new tab", () => window.open(location.href, "_blank", "noopener"))] : []),
      ...(data.guide ? [link("Guide", data.guide)] : []),
      ...(index ? [link("All lessons", index.href)] : []),
      ...(index ? [link("Accessibility", new URL("accessibility.html", index.href).href)] : []),
      button("Licenses", showNotices),
    ];
  }

  private announce(text: string): void {
    this.message.textContent = text;
    clearTimeout(this.messageTimer);
    this.messageTimer = window.setTimeout(() => this.message.replaceChildren(), MESSAGE_MS);
  }

  // --- continuing from a file ---

  private importTargets(): ImportTarget[] {
    const { slotscope } = this.session,
      target = readJson<ImportTarget | null>(slotscope, slotscope._page_work_target());
    return target ? [{ ...target, key: slotscope.work.folder + target.key }] : [];
  }

  private prepareImport(): ImportTarget[] {
    this.session.slotscope._page_work_save();
    return this.importTargets();
  }

  /** Reloads the page if the import changed anything, because the module restores work only when the page opens. */
  private finishImport({ message, hasChanged }: ImportResult): void {
    this.announce(message);
    if (!hasChanged) return;
    store(MESSAGE_KEY, message);
    this.isWaiting = true;
    location.reload();
  }

  // --- the playground ---

  private get isEditing(): boolean {
    return this.playground?.root.isConnected ?? false;
  }

  /** If the script would reveal answers, the first request only warns. That may have been the request of a link. */
  private askForEditor(): void {
    if (!this.session.slotscope._page_work_may_show_script()) return;
    if (!this.isEditing && readAddress(location.hash).isEditing) void this.obeyAddress();
    else this.setEditing(true);
  }

  /** Opens or closes the playground. The run is unchanged, unless the playground has a saved draft of another
   * script and `keepsRun` is false. */
  private setEditing(isEditing: boolean, keepsRun = false): void {
    const { beat, run, original, shared, isShared, isEdited, data } = this.session,
      { seed, settings } = run;
    const linked = shared && isShared ? shared.address : readAddress("");
    const hasOptions = !isEditing && run.text === original.text;
    setAddress(
      writeAddress({ ...linked, time: null, isEditing, beat, ...(hasOptions ? { seed, settings } : {}) }),
      !isFramed,
    );
    if (!isEditing && isEdited && beat > 0)
      this.announce(NOT_SAVED + (data.examples || shared ? "" : " Reload the page to return to the original."));
    if (!isEditing) this.closePlayground();
    else void this.openPlayground(linked, keepsRun).then((isNew) => isNew && this.play(beat));
  }

  /** Opens the playground, and returns whether that has opened a new run. */
  private async openPlayground(address: Address, keepsRun = false): Promise<boolean> {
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
    const isNew = await this.playground.open(address, keepsRun);
    this.isWaiting = false;
    return isNew;
  }

  /** Moves the lesson out of the playground at once, because it ignores keys while it is not in the document. */
  private closePlayground(): void {
    if (!this.isEditing) return;
    this.playground?.root.remove();
    this.show();
  }

  /** Shows a newly opened run from a beat. */
  private play(beat: number): void {
    this.session.showBeat(Math.max(beat, 1));
    this.show(true);
  }

  // --- the address ---

  /** Opens the run and the moment that the URL names. Whatever the URL omits keeps the page's original value. */
  private async obeyAddress(hasProblem = false): Promise<void> {
    if (this.session.data.folder) return;
    const { session } = this,
      { run, data } = session,
      address = readAddress(location.hash);
    const isPlayground = address.script === null && (data.examples || hasProblem);
    const wantsEditor = data.text !== undefined && (address.isEditing || isPlayground),
      isRefused = wantsEditor && !this.isEditing && !session.slotscope._page_work_may_show_script();
    let hasAgreed = false,
      isDeclined = false;
    if (isRefused) {
      this.announce(SCRIPT_LINK);
    } else if (wantsEditor) {
      await this.openPlayground(address);
    } else {
      this.closePlayground();
      if (this.showsOpenAnswers(address)) {
        hasAgreed = confirm(OTHER_RUN);
        if (hasAgreed) session.slotscope._page_work_forfeit();
        else setAddress(writeAddress(Object.assign(address, { seed: null, settings: new Map() })), false);
        isDeclined = !hasAgreed; // also in a frame that allows no dialogs
      }
      if (address.script === null && address.work === null) this.openAddressed(address, null, null);
      else await this.openLinked(address);
    }
    const beat = address.time === null ? address.beat || data.beat || Number(this.isEditing) : 0;
    if (beat === 0) {
      session.slotscope._page_reach(address.time ?? data.from, Number(!data.plays));
      withText(session.slotscope, address.request ?? "", (text) => session.slotscope._page_link_request(text));
    } else {
      const problem = session.showBeat(beat);
      if (hasAgreed) session.slotscope._page_work_accept_link();
      if (problem !== "") this.announce(problem);
    }
    if (isDeclined) this.announce("The seed and the settings of this link are not used, so no point is lost.");
    if (address.crash !== null) this.crash(address.crash);
    else if (data.endsTour && location.hash === "") this.introduce();
    this.addressedBeat = session.beat;
    if (session.run !== run && this.lesson.root.isConnected) this.show(true);
  }

  /** Returns whether the address replaces the page's own run, which has open questions, by a variant of it. */
  private showsOpenAnswers(address: Address): boolean {
    const { original, run, slotscope } = this.session,
      isVariant = address.script === null && !isSameRun(withOptions(original, address), original);
    return isVariant && isSameRun(run, original) && slotscope._page_work_has_open() !== 0;
  }

  private async openLinked(address: Address): Promise<void> {
    const unpack = async (packed: string | null, what: "script" | "record"): Promise<string | null> => {
      const result = packed === null ? null : await unpackText(packed, what);
      if (result && "problem" in result) this.announce(result.problem);
      return result && "text" in result ? result.text : null;
    };
    this.isWaiting = true;
    const [script, work] = [await unpack(address.script, "script"), await unpack(address.work, "record")];
    this.isWaiting = false;
    this.openAddressed(address, script, work);
  }

  /** Opens the run that the address describes. An edited script is kept, unless the link contains a script. */
  private openAddressed(address: Address, script: string | null, work: string | null): void {
    const { session } = this,
      { original } = session,
      isShared = script !== null;
    const source = isShared ? { name: address.name ?? original.name, text: script, settings: new Map() } : original;
    const run = withOptions({ ...source, seed: original.seed }, address);
    const isOpen = isSameRun(run, session.run) && isShared === session.isShared && work === null;
    if (isOpen || (session.isEdited && !isShared)) return;
    session.shared = isShared ? { text: script, address: { ...address, work: null } } : null;
    const problem = session.open(run, work ?? "");
    if (problem !== "") this.announce(problem);
    else document.title = `${isShared ? titleOf(run) : session.data.title} - Slotscope`;
  }

  /** Opens free play afresh with the settings of its setup, and puts them into the address. */
  private startSetup(): void {
    const { session } = this,
      { slotscope } = session,
      lines = slotscope.UTF8ToString(slotscope._page_setup()).matchAll(/^(#?)(\w+)=(.*)$/gm),
      settings = new Map(session.original.settings);
    // An address adds to the page's own settings, so it must name a default that replaces one of them.
    for (const [, isDefault, name = "", value = ""] of lines)
      if (!isDefault || settings.has(name)) settings.set(name, value);
    const problem = session.open({ ...session.run, settings });
    this.announce(problem);
    if (problem !== "") return;
    setAddress(writeAddress({ ...readAddress(location.hash), time: null, work: null, settings }), !isFramed);
    session.showBeat(1);
    slotscope._page_restart_free_play();
    this.show(true);
  }

  /** Removes the actions of a shared link from the URL once newer work is saved, so that a reload restores that. */
  private followWork(): void {
    const { progress, nameInCourse, scenario } = this.session;
    if (nameInCourse !== "") progress?.recordAnswer(scenario);
    const { work, time } = readAddress(location.hash);
    if (work !== null || (time !== null && this.session.beat > 0)) setAddress(withoutWork(location.hash), false);
  }

  /** Puts the beat into the address. Each beat gets a history entry, except in the playground, in a lab, and in a
   * frame, which shares the history of its parent. */
  private followBeat(): void {
    const beat = this.session.beat;
    if (beat === 0 || beat === this.addressedBeat) return;
    this.addressedBeat = beat;
    setAddress(withBeat(location.hash, beat), !isFramed && !this.isEditing && !this.lesson.isLab);
  }

  /** A part has no end card, so it is finished when the learner goes on from its last beat. */
  private leave(address: string): void {
    const { slotscope, progress, nameInCourse, isPart, beat } = this.session;
    if (isPart && nameInCourse !== "")
      progress?.record(nameInCourse, beat, { isDone: Boolean(slotscope._page_is_part_done()), isAtEnd: true });
    location.assign(withCarried(address));
  }

  /** Carries out the click on a node of the start page. The address then forgets it, so that a reload continues. */
  private crash(name: string): void {
    const { slotscope } = this.session;
    setAddress("#", false);
    if (!withText(slotscope, name, (pointer) => slotscope._page_crash(pointer)))
      this.announce(`There is no running node ${name} to crash.`);
  }

  /** Begins free play afresh at the end of the tour. The address then has a fragment, so that a reload continues. */
  private introduce(): void {
    setAddress("#free", false);
    this.session.slotscope._page_introduce();
  }

  private async copyLink(): Promise<void> {
    this.announce(await copyLink(this.session, this.isEditing ? this.playground : null));
  }

  private copyCommand(): void {
    const { slotscope } = this.session,
      command = slotscope.UTF8ToString(slotscope._page_take_copied());
    if (command === "") return;
    this.announce(command);
    navigator.clipboard?.writeText(command).then(
      () => this.announce(`Copied: ${command}`),
      () => undefined,
    );
  }

  // --- frames ---

  /** One iteration of the frame loop, like that of the window (viz/app/loop.c). */
  private turn(): void {
    requestAnimationFrame(() => this.turn());
    const { slotscope, next, previous, index } = this.session;
    if (this.isWaiting) return;
    if (this.lesson.root.isConnected) slotscope._page_turn(); // playback starts after the first frame
    const request = slotscope._page_take_request();
    const target = request === NEXT_LESSON ? next : request === ALL_LESSONS ? index : null;
    if (target) this.leave(target.href);
    if (request === PREVIOUS && previous) location.assign(withCarried(`${previous.href}#beat=last`));
    if (request === SETUP) this.startSetup();
    if (request === EDITOR && this.session.data.folder) this.announce(NO_EDITOR);
    else if (request === EDITOR) this.setEditing(!this.isEditing, true);
    if (this.session.data.folder) this.copyCommand();
    this.followTheme();
    this.rememberMessages();
    this.show();
    if (slotscope._page_is_dirty()) this.paint();
    this.followBeat();
  }

  /** Synchronizes two themes: the module's, which F10 changes, and the page's, which the menu, the system and other
   * tabs change. */
  private rememberMessages(): void {
    const hides = Boolean(this.session.slotscope._page_hides_messages());
    if (hides !== this.hidesMessages) store(HIDES_MESSAGES_KEY, hides ? "1" : "0");
    this.hidesMessages = hides;
  }

  private followTheme(): void {
    const { slotscope } = this.session;
    if (this.theme >= 0 && slotscope._page_theme() !== this.theme) chooseTheme(slotscope._page_theme());
    if (this.theme === currentTheme()) return;
    this.theme = currentTheme();
    slotscope._page_set_theme(this.theme);
  }

  private show(isNewRun = false): void {
    const { lesson } = this,
      parent = this.playground?.root.isConnected ? this.playground.pane : document.body,
      isInPlace = lesson.root.parentElement === parent;
    lesson.setDock(this.playground?.terminalDock ?? null);
    this.session.slotscope._page_terminal_show_script(Number(this.isEditing));
    if (isInPlace && !isNewRun) return;
    if (!isInPlace) parent.prepend(lesson.root);
    lesson.enter();
    this.importButton.style.display = this.importTargets().length > 0 ? "" : "none";
    if (this.isEditing) this.playground?.refresh();
  }

  private paint(): void {
    this.lesson.paint();
    if (this.isEditing) this.playground?.refresh();
  }

  /** For benchmarks: measures the ms that each of the next frames takes, with a pause of 16 ms before each. */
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
