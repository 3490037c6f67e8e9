// site_manual.ts -- the guide of the course as HTML, with every page of the manual that it leads to.
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { marked } from "marked";
import { withExperiments } from "./site_experiments";
import { escaped, htmlPage, inWholeCourse, type Page, type Scenario } from "./site_html";

export const COURSE_GUIDE = "docs/guide/README.md";
const GLOSSARY = "docs/reference/glossary.md";
const ACCESSIBILITY = "docs/accessibility.md";
const OPENING_COMMAND = /^(# .*\n\n) {4}\S*slotscope view \S+\n/;

/** All pages lie in one folder: docs/howto/exam.md is howto-exam.html. */
function pageOf(path: string, scenarios: Scenario[]): string {
  const scenario = scenarios.find(({ guide }) => guide === path);
  if (scenario) return `${scenario.name}-guide.html`;
  if (path === COURSE_GUIDE) return "guide.html";
  return `${path.replace(/^docs\/(guide\/)?|\.md$/g, "").replaceAll("/", "-")}.html`;
}

/** Headings get the anchors that GitHub gives them. */
function withAnchors(html: string): string {
  const counts = new Map<string, number>();
  return html.replace(/<(h\d)>(.*?)<\/\1>/g, (_, tag: string, text: string) => {
    const words = text.replace(/<[^>]*>|&#?\w+;/g, "").toLowerCase(),
      anchor = words.replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-"),
      count = counts.get(anchor) ?? 0;
    counts.set(anchor, count + 1);
    return `<${tag} id="${anchor}${count > 0 ? `-${count}` : ""}">${text}</${tag}>`;
  });
}

/** Each cell names its column, since a phone shows rows as blocks (site.css). */
function withHeadings(table: string): string {
  const headings = [...table.matchAll(/<th\b[^>]*>(.*?)<\/th>/g)].map(([, text]) => text!.replace(/<[^>]*>/g, ""));
  let cell = 0;
  return table.replace(/<td\b/g, (tag) => {
    const heading = headings[cell++ % headings.length];
    return heading ? `${tag} data-heading="${heading}: "` : tag;
  });
}

/** Wide code and tables scroll sideways, also by keyboard. */
function withScrolling(html: string): string {
  return html
    .replaceAll("<pre>", '<pre tabindex="0">')
    .replace(/<table>.*?<\/table>/gs, (table) => `<div class="table" tabindex="0">${withHeadings(table)}</div>`);
}

/** Marks the lesson numbers, which only the whole course shows: "Lesson 9: " in a guide's title, and " #9" in a
 * link. */
const withOptionalNumbers = (html: string): string =>
  html.replace(/(?<=^|<h1[^>]*>)(Lesson|Lab) \d+: | #\d+(?=<\/a>)/g, inWholeCourse);

/** Returns the pages by name, and copies their pictures to `output`. */
export function renderManual(output: string, scenarios: Scenario[]): Record<string, Page> {
  const pages: Record<string, Page> = {},
    files: string[] = []; // the files that the current page needs
  // The loop adds linked pages.
  const paths = new Set([COURSE_GUIDE, GLOSSARY, ACCESSIBILITY, ...scenarios.map(({ guide }) => guide)]);
  const copy = (path: string): string => {
    copyFileSync(path, join(output, basename(path)));
    files.push(basename(path));
    return basename(path);
  };
  /** Returns the HTML of a link. A target outside the manual and the assignment, such as source code, becomes plain text. */
  const linkTo = (path: string, anchor: string, text: string): string => {
    if (!/^(docs|scenarios\/assignment)\/.*\.\w+$/.test(path) || !existsSync(path)) return text;
    if (!path.endsWith(".md")) return `<a href="${copy(path)}">${text}</a>`;
    paths.add(path);
    return `<a href="${pageOf(path, scenarios)}${anchor}">${text}</a>`;
  };
  for (const path of paths) {
    const scenario = scenarios.find(({ guide }) => guide === path),
      source = readFileSync(path, "utf8").replace(OPENING_COMMAND, "$1"),
      folder = dirname(path);
    const kind = folder.endsWith("incidents") ? "incident" : "lesson",
      play = scenario
        ? `\n<p><a class="pill primary" href="${escaped(scenario.name)}.html">${scenario.isLab ? "Start the lab" : `Play the ${kind}`}</a></p>`
        : "";
    const html = withScrolling(withAnchors(marked.parse(source, { async: false })))
      .replace(/<img src="([^"]*)"/g, (_, link: string) => `<img src="${copy(join(folder, link))}"`)
      .replace(/<a href="(?!https?:)([^"#]+)([^"]*)">(.*?)<\/a>/gs, (_, link: string, anchor: string, text: string) =>
        linkTo(join(folder, link), anchor, text),
      )
      .replace("</h1>", `</h1>${play}`);
    const body = `<nav aria-label="Course">
<a href="index.html">All lessons</a>
${inWholeCourse(`<a href="${pageOf(COURSE_GUIDE, scenarios)}">Guide</a>`)}
<a href="${pageOf(GLOSSARY, scenarios)}">Glossary</a>
<a href="${pageOf(ACCESSIBILITY, scenarios)}">Accessibility</a>
</nav>
<main>\n${withExperiments(html, scenarios, scenario)}</main>`;
    const title = /^# (.*)/m.exec(source)?.[1] ?? basename(path);
    pages[basename(pageOf(path, scenarios), ".html")] = {
      ...htmlPage(withOptionalNumbers(title), "manual", withOptionalNumbers(body)),
      files: files.splice(0),
      guideOf: scenario?.name ?? "",
    };
  }
  return pages;
}
