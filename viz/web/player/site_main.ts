// site_main.ts -- site.js, the script of the pages without a player. It shows the progress on the start screen.
import { Assignment, type Entry, findWork, pointsText } from "./assignment";
import { element } from "./dom";
import { numberedName, Progress } from "./progress";
import { startSidebar } from "./site_sidebar";
import { readWork, resetWork } from "./student";
import { startTheme } from "./theme";
import { awaitsScore } from "./work_record";
import { followZoom } from "./zoom";

interface Lesson extends Entry {
  link: HTMLAnchorElement;
  isDone: boolean;
  isOutdated: boolean; // the lesson's questions have changed since the stored answers were given
  isLatest: boolean;
  asksNothing: boolean;
  isLaterPart: boolean; // the work on a lesson is listed with its first part
}

const progress = new Progress();
// The link to the programming assignment has no name, because the site cannot know when that is done.
const links = [...document.querySelectorAll<HTMLAnchorElement>(".course a[data-name]")];
const program = document.querySelector<HTMLAnchorElement>(".course a:not([data-name])");
const part = (selector: string): HTMLElement => document.querySelector(selector)!;

function readLesson(link: HTMLAnchorElement): Lesson {
  const name = link.dataset.name!,
    { part: page } = link.dataset,
    names = page ? [page] : [name, numberedName(Number(link.dataset.number))],
    parts = links.filter(({ dataset }) => dataset.name === name),
    { questions } = parts[0]!.dataset,
    found = findWork(name);
  const isFinished = parts.every(({ dataset }) => progress.isDone(dataset.part ?? name));
  const isOutdated = Boolean(found?.maximum && questions && found.questions !== questions),
    work = found && isOutdated ? { ...found, points: 0, done: false } : found;
  const isMarked = !isOutdated && names.some((each) => progress.isDone(each));
  return {
    link,
    title: link.querySelector("strong")!.textContent!,
    work,
    isOutdated,
    isMissing: work
      ? !isOutdated && progress.hasAnswers(name) && isFinished && !work.done
      : progress.hasAnswers(name) || readWork(name) !== "",
    // The questions of a lesson may all be in one part, so its work finishes the others only if it came from a file.
    isDone: isMarked || ((work?.done ?? false) && !(page && progress.hasAnswers(name))),
    isLaterPart: parts[0] !== link,
    asksNothing: isFinished && !progress.hasAnswers(name) && !work,
    isLatest: names.includes(progress.lesson),
  };
}

/** Returns where Continue leads: to the place in the course, or else to the next lesson that is not done, if any.
 * Not every hand-in file has a place, and then the last lesson with work stands for it. */
function place(lessons: Lesson[]): { lesson: Lesson; beat: number } | null {
  const latest = lessons.findIndex(({ isLatest }) => isLatest),
    worked = lessons.map(({ work, isLaterPart }) => work !== null && !isLaterPart).lastIndexOf(true),
    lesson = latest < 0 ? undefined : lessons[latest + Number(progress.beat === 0)],
    open = [...lessons.slice(latest < 0 ? Math.max(worked, 0) : latest), ...lessons].find(({ isDone }) => !isDone);
  if (!open) return null;
  return lesson && !lesson.isDone ? { lesson, beat: progress.beat } : { lesson: open, beat: 1 };
}

function showContinue(lead: string, title: Node, address: string): void {
  part(".continue span").textContent = lead;
  part(".continue strong").replaceWith(title);
  part(".continue").setAttribute("href", address);
}

function show(assignment: Assignment): void {
  progress.synchronize();
  const lessons = links.map(readLesson),
    next = place(lessons),
    hasBegun = progress.lesson !== "" || lessons.some(({ work }) => work);
  const done = lessons.filter(({ isDone }) => isDone).length;
  if (next) {
    const { beat } = next,
      { link, isLatest, isLaterPart, work } = next.lesson,
      lead = beat > 1 && !link.dataset.part ? `Continue at ${link.dataset.unit ?? "beat"} ${beat}:` : "Continue:";
    showContinue(
      isLatest || (work && !isLaterPart) ? lead : hasBegun ? "Next:" : "Start:",
      link.querySelector("strong")!.cloneNode(true),
      link.href + (beat > 1 ? `#beat=${beat}` : ""),
    );
  } else if (program) {
    showContinue("Next:", program.querySelector("strong")!.cloneNode(true), program.href);
  } else if (!lessons.some(({ work }) => work)) {
    showContinue("All done. Start again:", links[0]!.querySelector("strong")!.cloneNode(true), links[0]!.href);
  } else {
    showContinue("All done:", element("strong", "", "Hand in your work"), `#${assignment.root.id}`);
  }
  part(".count").textContent = done > 0 ? `${done} of ${lessons.length}${program ? " lessons" : ""} done` : "";
  part(".reset").hidden = !hasBegun;
  for (const { link, isDone, isOutdated, isLaterPart, work } of lessons) {
    link.querySelector<HTMLElement>(".done")!.hidden = !isDone;
    const unscored =
        work && awaitsScore(work)
          ? "Open it to add up its points"
          : link.dataset.points
            ? pointsText(Number(link.dataset.points))
            : "",
      points = work?.maximum ? pointsText(work.points, work.maximum) : unscored;
    const isShared =
        work?.maximum && lessons.some((other) => other.isLaterPart && other.link.dataset.name === link.dataset.name),
      text = isOutdated ? "The questions have changed; answer them again" : points + (isShared ? " in all parts" : "");
    link.querySelector(".points")!.textContent = isLaterPart ? "" : text;
    link.ariaCurrent = hasBegun && link === next?.lesson.link ? "step" : null;
  }
  assignment.show(lessons.filter(({ asksNothing, isLaterPart }) => !asksNothing && !isLaterPart));
}

function startCourse(): void {
  const targets = [...new Set(links.map(({ dataset }) => dataset.name!))].map((name) => ({
    scenario: name,
    key: name,
    seed: "1",
    settings: {},
  }));
  const assignment: Assignment = new Assignment(part("header .title").textContent!, progress, targets, () =>
    show(assignment),
  );
  part(".course").after(assignment.root);
  for (const link of links) link.querySelector(".done")!.before(element("small", "points"));
  part(".reset").addEventListener("click", () => {
    if (!confirm("Delete your progress, your answers and your name in this course? Later hand-ins report that."))
      return;
    resetWork(targets.map(({ key }) => key));
    progress.reset();
    show(assignment);
    part(".continue").focus();
  });
  show(assignment);
  // Refresh when the page returns from the browser's cache, or when a lesson in another tab stores its progress.
  for (const type of ["pageshow", "storage"]) window.addEventListener(type, () => show(assignment));
}

startTheme();
followZoom();
startSidebar();
if (links.length > 0) startCourse();
