// print.ts -- prints a page as slides, one for each step of its run. A second module plays the run, so printing changes
// neither the page nor the learner's work.
import { type Item, ItemList } from "./content";
import { element } from "./dom";
import { frameOf, Shape } from "./figure";
import { createMeasure } from "./fonts";
import type { LessonFacts } from "./lesson";
import { readJson, readScriptFacts, type Slotscope, startModuleNow } from "./module";
import { Painter } from "./painter";
import { Session } from "./session";
import { LIGHT_THEME } from "./theme";
import { viewedAt } from "./viewed";

const PIXEL_RATIO = 1.5;
const TEXTS: Item["kind"][] = ["sentence", "premise", "question", "heading", "title", "text", "note", "warning"];
const PRINTED: Item["kind"][] = [...TEXTS, "choice", "move", "takeaway", "slider", "field"];

/** Opens the page's run in a new module, which reads the learner's work if `hasWork`, but never saves any. */
function copyOf(session: Session, hasWork: boolean): Slotscope | null {
  const measure = createMeasure(element("canvas", "").getContext("2d")!),
    slotscope: Slotscope = startModuleNow({ textWidth: (...text) => measure(slotscope, ...text) }),
    copy = new Session(slotscope, session.data);
  const { text = session.run.text, isFreePlay } = readScriptFacts(session.slotscope);
  session.slotscope._page_work_save();
  slotscope.work.load = (key) => (hasWork ? session.slotscope.work.load(key) : "");
  slotscope.work.save = () => true;
  copy.shared = session.shared;
  // Free play has no end, but the script of its actions has one.
  if (copy.open(isFreePlay ? { ...session.run, text, settings: new Map() } : session.run) !== "") return null;
  slotscope._page_set_still(1);
  slotscope._page_set_theme(LIGHT_THEME);
  return slotscope;
}

function drawSlide(slotscope: Slotscope): HTMLElement {
  const slide = element("section", "slide"),
    canvas = element("canvas", ""),
    content = new ItemList(slotscope, element("div", "content")),
    { width, height } = frameOf(slotscope, Shape.Wide);
  canvas.width = Math.round(width * PIXEL_RATIO);
  canvas.height = Math.round(height * PIXEL_RATIO);
  slotscope._page_set_shape(Shape.Wide);
  slotscope._page_resize(canvas.width, canvas.height, PIXEL_RATIO);
  const list = slotscope._page_frame(),
    { title, place, figure, items } = readJson<LessonFacts>(slotscope, slotscope._page_lesson());
  if (figure) new Painter(slotscope, canvas.getContext("2d")!).paint(list, slotscope._page_stage_color(), PIXEL_RATIO);
  content.show(items.filter(({ kind }) => PRINTED.includes(kind)));
  slide.append(element("h1", "", `${place} ${title}`), ...(figure ? [canvas] : []), content.root);
  return slide;
}

/** Adds the slides to the document. Without any, as for a result folder, the browser prints what is on the screen. */
function addSlides(session: Session): void {
  const hidesAnswers = viewedAt === null,
    slotscope = session.data.folder ? null : copyOf(session, hidesAnswers),
    slides = element("div", "slides");
  if (!slotscope) return;
  slotscope.addSlide = () => slides.append(drawSlide(slotscope));
  const problem = slotscope.UTF8ToString(slotscope._page_print(Number(hidesAnswers)));
  if (!slides.lastElementChild) return;
  if (problem !== "") slides.lastElementChild.querySelector(".content")!.append(element("p", "warning", problem));
  document.body.append(slides);
}

export function printAsSlides(session: Session): void {
  window.addEventListener("beforeprint", () => addSlides(session));
  window.addEventListener("afterprint", () => document.querySelector(".slides")?.remove());
}
