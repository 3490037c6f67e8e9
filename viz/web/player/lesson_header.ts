// lesson_header.ts -- above a lesson: its progress, title, settings and clock, and a menu of tools.
import { button, element, setText } from "./dom";
import { type Chip, SettingsStrip } from "./settings_strip";

export interface HeaderFacts {
  place: string; // the numbers of the lesson and the beat, such as "#10.7"
  settings: Chip[];
  motion: "" | "Pause" | "Resume" | "Replay";
  title: string;
  state: string;
  clock: string;
  beats: number;
  firstBeat: number; // the range of the progress bar: a part of the lesson, or else all beats and the end card
  lastBeat: number;
}

export class LessonHeader {
  readonly root = element("header", "lesson-header");
  private readonly progress = element("div", "beats");
  private readonly title = element("h1", "");
  private readonly place = element("span", "place");
  private readonly settings = new SettingsStrip();
  private readonly motion: HTMLButtonElement;
  private readonly state = element("span", "state");
  private readonly clock = element("span", "clock");
  private readonly more = element("details", "more");
  private firstBeat = 1;

  /** The run screen's `setup` and `buttons`, and a question's `skip`, are shown among its own parts. */
  constructor(
    [setup, buttons, skip]: [HTMLElement, HTMLElement, HTMLElement],
    tools: HTMLElement[],
    index: HTMLLinkElement | null,
    showBeat: (beat: number) => void,
    controlMotion: () => void,
  ) {
    const summary = element("summary", "", "\u2022\u2022\u2022"),
      list = element("div", "popup");
    summary.setAttribute("aria-label", "Menu");
    list.append(...tools);
    this.title.lang = document.documentElement.lang;
    this.more.append(summary, list);
    this.progress.setAttribute("role", "progressbar");
    this.progress.setAttribute("aria-label", "Beat");
    this.progress.addEventListener("pointerup", (event) => {
      const index = [...this.progress.children].indexOf(event.target as Element);
      if (event.pointerType === "mouse" && index >= 0) showBeat(index + this.firstBeat);
    });
    document.addEventListener("click", (event) => event.target !== summary && this.closeMenu());
    this.motion = button("", controlMotion);
    this.motion.className = "motion";
    this.root.append(
      this.progress,
      ...(index ? [Object.assign(element("a", "home"), { href: index.href, ariaLabel: "Start page" })] : []),
      this.title,
      setup,
      this.place,
      this.state,
      this.settings.root,
      this.clock,
      skip,
      this.motion,
      buttons,
      this.more,
    );
  }

  /** Closes the menu, and returns whether it was open. */
  closeMenu(): boolean {
    const wasOpen = this.more.open;
    this.more.open = false;
    return wasOpen;
  }

  show(facts: HeaderFacts, beat: number): void {
    const { progress } = this,
      count = facts.lastBeat - facts.firstBeat + 1,
      step = beat - facts.firstBeat + 1;
    this.firstBeat = facts.firstBeat;
    setText(this.title, facts.title);
    setText(this.place, facts.place);
    this.motion.hidden = facts.motion === "";
    this.motion.title = this.motion.ariaLabel = facts.motion;
    setText(this.state, facts.state);
    setText(this.clock, facts.clock);
    this.settings.show(facts.settings);
    const value = `${step} of ${count}`;
    if (progress.getAttribute("aria-valuetext") === value) return;
    progress.hidden = facts.beats === 0;
    progress.setAttribute("aria-valuetext", value);
    progress.setAttribute("aria-valuenow", String(step));
    progress.setAttribute("aria-valuemax", String(count));
    progress.replaceChildren(
      ...Array.from({ length: count }, (_, i) => element("span", i + 1 < step ? "past" : i + 1 === step ? "now" : "")),
    );
  }
}
