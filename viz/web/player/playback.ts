// playback.ts -- any run as one figure, its narration and a time slider: in the playground, and on small screens.
// viz/web/playback.c describes it. Texts, choices and menus are those of lesson mode, with their styles.
import { type Item, ItemList } from "./content";
import { element } from "./dom";
import { Figure, type FigureFacts, frameOf, Shape, scaleToFit } from "./figure";
import { LessonHeader } from "./lesson_header";
import { belongsToControl, moveInPopup } from "./lesson_input";
import { readJson, type Slotscope } from "./module";
import { NodeMenu } from "./node_menu";
import type { Session, View } from "./session";
import { type Mark, Transport } from "./transport";

/** As page_playback writes it. */
interface PlaybackFacts {
  canSelect: boolean;
  selected: number; // the host whose menu is open, or -1
  items: Item[];
  menu: Item[];
  marks: Mark[];
  figure: FigureFacts;
}

const SIDE_BY_SIDE_HEIGHT = 480; // a lower view has its text beside the figure

export class PlaybackView implements View {
  readonly root = element("main", "lesson playback");
  private readonly slotscope: Slotscope;
  private readonly header: LessonHeader;
  private readonly figure: Figure;
  private readonly content: ItemList;
  private readonly transport: Transport;
  private readonly menu: NodeMenu;

  constructor(
    private readonly session: Session,
    tools: HTMLElement[],
    reach: (seconds: number) => void,
  ) {
    const { slotscope } = session;
    this.slotscope = slotscope;
    this.header = new LessonHeader(tools, () => undefined);
    this.figure = new Figure(slotscope, (host) => slotscope._page_select_host(host));
    this.content = new ItemList(slotscope, element("div", "content"));
    this.transport = new Transport(slotscope, session.data.text === undefined, reach);
    this.menu = new NodeMenu(slotscope, this.figure, this.root);
    this.root.tabIndex = -1;
    this.root.append(this.header.root, this.content.root, this.transport.root, this.figure.root, this.menu.root);
    document.addEventListener("keydown", (event) => this.onKey(event));
    new ResizeObserver(() => this.root.isConnected && this.paint()).observe(this.root);
  }

  enter(): void {
    this.header.show({ number: 0, title: this.session.data.title, state: "", clock: "", beats: 0 }, 0);
    this.slotscope._page_set_playback(1);
    this.figure.forgetSize();
    this.paint();
  }

  /** The text of a frame can change the room of its figure, which is then laid out again. */
  paint(): void {
    const { slotscope, root } = this,
      hadFocus = root.contains(document.activeElement);
    if (this.session.beat > 0) return; // the next frame shows the lesson
    this.fit();
    let list = slotscope._page_frame(),
      facts = readJson<PlaybackFacts>(slotscope, slotscope._page_playback());
    this.showText(facts.items);
    if (this.fit()) {
      list = slotscope._page_frame();
      facts = readJson<PlaybackFacts>(slotscope, slotscope._page_playback());
    }
    this.figure.paint(list);
    this.figure.describe(facts.figure, facts.canSelect, facts.selected);
    this.transport.show(facts.marks);
    this.menu.show(facts.menu, facts.selected);
    if (hadFocus && !root.contains(document.activeElement)) root.focus({ preventScroll: true });
  }

  private showText(items: Item[]): void {
    const { root } = this.content;
    this.content.show(items);
    // While time passes, events follow each other too fast to be read aloud.
    root.setAttribute("aria-live", this.slotscope._page_stands() ? "polite" : "off");
    root.firstElementChild?.setAttribute("aria-live", "polite");
    if (root.scrollHeight > root.clientHeight + 1) root.tabIndex = 0;
    else root.removeAttribute("tabindex");
  }

  /** The shape is the one that is drawn largest. */
  private fit(): boolean {
    const { root } = this;
    root.classList.toggle("low", root.clientHeight <= SIDE_BY_SIDE_HEIGHT && root.clientWidth > root.clientHeight);
    const { clientWidth, clientHeight } = this.figure.root,
      scaleOf = (shape: Shape): number => scaleToFit(frameOf(this.slotscope, shape), clientWidth, clientHeight);
    return this.figure.fit(scaleOf(Shape.Portrait) > scaleOf(Shape.Narrow) ? Shape.Portrait : Shape.Narrow);
  }

  private onKey(event: KeyboardEvent): void {
    if (!this.root.isConnected || event.ctrlKey || event.altKey || event.metaKey || belongsToControl(event)) return;
    const choice = this.root.querySelectorAll<HTMLElement>(".choice")[Number(event.key) - 1];
    if (event.key === " ") this.transport.toggle();
    else if (event.key === "Escape") this.header.closeMenu() || this.slotscope._page_activate(0, 0);
    else if (choice) choice.click();
    else if (!moveInPopup(event)) return;
    event.preventDefault();
  }
}
