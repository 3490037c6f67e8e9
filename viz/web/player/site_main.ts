// site_main.ts -- site.js, the script of the pages without a player. It shows the progress on the start screen.
import { Progress } from "./progress";

const progress = new Progress();
const lessons = [...document.querySelectorAll<HTMLAnchorElement>(".course a")];
const numbers = lessons.map((link) => Number(link.querySelector("data")!.value));
const part = (selector: string): HTMLElement => document.querySelector(selector)!;

/** After the last lesson, Continue leads to the first one that is not done. */
function place(): { number: number; beat: number } {
  if (numbers.includes(progress.lesson)) return { number: progress.lesson, beat: progress.beat };
  return { number: numbers.find((each) => !progress.isDone(each)) ?? numbers[0]!, beat: 1 };
}

function show(): void {
  progress.synchronize();
  const { number, beat } = place(),
    lesson = lessons[numbers.indexOf(number)]!,
    hasBegun = progress.lesson > 0;
  const done = lessons.filter((_, i) => progress.isDone(numbers[i]!)).length;
  const lead = beat > 1 ? `Continue at ${lesson.dataset.unit ?? "beat"} ${beat}:` : "Continue:";
  part(".continue span").textContent = hasBegun ? lead : "Start:";
  part(".continue strong").textContent = lesson.querySelector("strong")!.textContent;
  part(".continue").setAttribute("href", lesson.href + (beat > 1 ? `#beat=${beat}` : ""));
  part(".count").textContent = done > 0 ? `${done} of ${lessons.length} done` : "";
  part(".reset").hidden = !hasBegun;
  for (const [i, link] of lessons.entries()) {
    link.querySelector<HTMLElement>(".done")!.hidden = !progress.isDone(numbers[i]!);
    link.ariaCurrent = hasBegun && link === lesson ? "step" : null;
  }
}

if (lessons.length > 0) {
  part(".reset").addEventListener("click", () => {
    if (!confirm("Reset your progress in this course?")) return;
    progress.reset();
    show();
    part(".continue").focus();
  });
  show();
  // The page may come back from the browser's cache, or a lesson may be open in another tab.
  for (const type of ["pageshow", "storage"]) window.addEventListener(type, show);
}
