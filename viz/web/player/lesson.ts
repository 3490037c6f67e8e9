// lesson.ts -- lesson mode in a page: when it is shown, reduced motion, and the links of a page of the site.
import { element } from "./dom";
import { type Slotscope, withText } from "./module";

/** As LessonRequest in viz/app/lesson.h. */
const NEXT_LESSON = 1;
const ALL_LESSONS = 2;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export class Lesson {
  // site.ts adds these to the head of its pages.
  private readonly index = document.querySelector<HTMLLinkElement>("link[rel=index]");
  private readonly next = document.querySelector<HTMLLinkElement>("link[rel=next]");
  private suspended = 0; // the beat to show when the window is no longer as small as a phone
  private wasShown = false;

  /** `isWanted`: nothing has asked for the dashboard. */
  constructor(
    private readonly slotscope: Slotscope,
    private readonly phoneSized: MediaQueryList,
    public isWanted: boolean,
  ) {
    const obey = (): void => slotscope._page_set_still(Number(reducedMotion.matches));
    reducedMotion.addEventListener("change", obey);
    obey();
  }

  /** From 1; 0 in the dashboard. */
  get beat(): number {
    return this.slotscope._page_beat();
  }

  links(): HTMLElement[] {
    const pairs = [
      [this.index, "All lessons"],
      [this.next, "Next lesson"],
    ] as const;
    return pairs.flatMap(([link, label]) =>
      link ? [Object.assign(element("a", "button", label), { href: link.href })] : [],
    );
  }

  /** After a run has been opened. */
  attach(): void {
    if (this.index) withText(this.slotscope, this.next?.title ?? "", (text) => this.slotscope._page_set_course(text));
  }

  /** Returns what is wrong with the number, or "". A phone plays a lesson in the dashboard. */
  show(beat: number): string {
    this.isWanted = true;
    if (this.phoneSized.matches && beat === 1) return "";
    this.slotscope._page_show_beat(beat);
    if (this.beat === 0) return beat > 1 ? `There is no beat ${beat}: this scenario has no beats.` : "";
    return this.beat < beat ? `There is no beat ${beat}: this lesson has ${this.beat - 1}.` : "";
  }

  /** Before each frame: follows the size of the window, the key V, and the buttons of the end card. */
  update(): void {
    const isPhone = this.phoneSized.matches;
    if (isPhone && this.beat > 0) {
      this.suspended = this.beat;
      this.slotscope._page_show_dashboard();
    } else if (!isPhone && this.suspended > 0) {
      this.slotscope._page_show_beat(this.suspended);
      this.suspended = 0;
    }
    const isShown = this.beat > 0;
    if (isShown !== this.wasShown) this.isWanted = isShown;
    this.wasShown = isShown;
    document.body.classList.toggle("lesson", isShown);
    const request = this.slotscope._page_take_request();
    const link = request === NEXT_LESSON ? this.next : request === ALL_LESSONS ? this.index : null;
    if (link) location.assign(link.href);
  }
}
