// site_manual.ts -- the pages of the manual as HTML.
import { copyFileSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { marked } from "marked";
import { contentsPage, STUDENT_PAGES, sidebar } from "./site_contents";
import { withExperiments } from "./site_experiments";
import { escaped, htmlPage, inWholeCourse, type Page, type Scenario, type Section } from "./site_html";

export const COURSE_GUIDE = "docs/guide/README.md";
const CONTENTS = "docs/README.md";
const GLOSSARY = "docs/reference/glossary.md";
const PAPER_EXAM = "docs/guide/paper-exam.md";
const OPENING_COMMAND = /^(# .*\n\n) {4}\S*slotscope view \S+\n/;

/** Returns the name of a page, without .html. All pages lie in one folder: docs/howto/exam.md is howto-exam. */
function pageOf(path: string, scenarios: Scenario[]): string {
  const scenario = scenarios.find(({ guide }) => guide === path);
  if (scenario) return `${scenario.name}-guide`;
  if (path === COURSE_GUIDE) return "guide";
  if (path === CONTENTS) return "manual-contents";
  return path.replace(/^docs\/(guide\/)?|\.md$/g, "").replaceAll("/", "-");
}

const markdownIn = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? markdownIn(join(folder, entry.name)) : join(folder, entry.name)))
    .filter((path) => path.endsWith(".md"))
    .sort();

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

function plainText(html: string): string {
  const entities: Record<string, string> = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" };
  return html
    .replace(/<course>.*?<\/course>|<[^>]*>/gs, "")
    .replace(/&(#?\w+);/g, (entity, name: string) => entities[name] ?? entity)
    .replace(/\s+/g, " ")
    .trim();
}

function sectionsOf(name: string, html: string): Section[] {
  const parts = [...html.matchAll(/<h\d id="([^"]*)">(.*?)<\/h\d>(.*?)(?=<h\d id=|$)/gs)];
  return parts.map(([, anchor, heading, text], place) => ({
    address: place === 0 ? `${name}.html` : `${name}.html#${anchor}`,
    page: plainText(parts[0]![2]!),
    heading: place === 0 ? "" : plainText(heading!),
    text: plainText(text!),
  }));
}

/** Gives each row of the glossary an anchor. */
const withTermAnchors = (html: string): string =>
  html.replace(
    /<tr>(?=\s*<td[^>]*>(.*?)<\/td>)/g,
    (_, term: string) => `<tr id="term.${plainText(term).replace(/\W+/g, "-")}">`,
  );

/** Each term of the glossary is a result of its own. */
function termsOf(name: string, html: string): Section[] {
  return [...html.matchAll(/<tr id="([^"]*)">\s*<td[^>]*>(.*?)<\/td>(.*?)<\/tr>/gs)].map(
    ([, anchor, term, meaning]) => ({
      address: `${name}.html#${anchor}`,
      page: "Definition",
      heading: plainText(term!),
      text: plainText(meaning!),
    }),
  );
}

/** Returns the HTML of a Markdown file, and the pictures and other files that it needs. `names` has all pages by path. */
function convert(path: string, names: Map<string, string>): { title: string; html: string; needed: string[] } {
  const source = readFileSync(path, "utf8").replace(OPENING_COMMAND, "$1"),
    needed: string[] = [];
  const attach = (file: string): string => {
    needed.push(file);
    return basename(file);
  };
  /** A target outside the manual and the assignment, such as source code, becomes plain text. */
  const linkTo = (target: string, anchor: string, text: string): string => {
    if (names.has(target)) return `<a href="${names.get(target)}.html${anchor}">${text}</a>`;
    const isAttachment = /^(docs|scenarios\/assignment)\/.*\.(?!md$)\w+$/.test(target) && existsSync(target);
    return isAttachment ? `<a href="${attach(target)}">${text}</a>` : text;
  };
  const html = withScrolling(withAnchors(marked.parse(source, { async: false })))
    .replace(/<img src="([^"]*)"/g, (_, link: string) => `<img src="${attach(join(dirname(path), link))}"`)
    .replace(/<a href="(?!https?:)([^"#]+)([^"]*)">(.*?)<\/a>/gs, (_, link: string, anchor: string, text: string) =>
      linkTo(join(dirname(path), link), anchor, text),
    );
  const title = /^# (.*)/m.exec(source)?.[1] ?? basename(path);
  return {
    title: withOptionalNumbers(title),
    html: withOptionalNumbers(path === GLOSSARY ? withTermAnchors(html) : html),
    needed,
  };
}

function withPlayButton(html: string, scenario?: Scenario): string {
  if (!scenario) return html;
  const kind = dirname(scenario.guide).endsWith("incidents") ? "incident" : "lesson",
    label = scenario.isLab ? "Start the lab" : `Play the ${kind}`;
  return html.replace(
    "</h1>",
    `</h1>\n<p><a class="pill primary" href="${escaped(scenario.name)}.html">${label}</a></p>`,
  );
}

// No heading's anchor has a dot.
const TOP = `<a class="skip" href="#main.text">Skip to the text</a>
<nav aria-label="Course">
<a href="index.html">All lessons</a>
<a href="manual-contents.html">Manual</a>
<a href="accessibility.html">Accessibility</a>
</nav>`;

/** Returns the pages by name, and copies their pictures to `output`. */
export function renderManual(output: string, scenarios: Scenario[]): Record<string, Page> {
  const pages: Record<string, Page> = {},
    paths = markdownIn("docs"),
    names = new Map(paths.map((path) => [path, pageOf(path, scenarios)])),
    contents = convert(CONTENTS, names).html;
  for (const [path, name] of names) {
    const scenario = scenarios.find(({ guide }) => guide === path),
      { title, html, needed } = convert(path, names),
      parent = path.split("/")[1]!; // the pages "guide" and "protocol" list the pages in their folders
    const text = path === CONTENTS ? contentsPage(html) : withPlayButton(html, scenario),
      main = `<main id="main.text">\n${withExperiments(text, scenarios, scenario)}</main>`;
    for (const file of needed) copyFileSync(file, join(output, basename(file)));
    pages[name] = {
      ...htmlPage(title, "manual", `${TOP}\n${sidebar(contents, name, parent)}\n${main}`),
      files: needed.map((file) => basename(file)),
      guideOf: scenario?.name,
      only: path === PAPER_EXAM ? "answers" : STUDENT_PAGES.includes(name) ? undefined : "course",
      sections: path === CONTENTS ? [] : [...sectionsOf(name, html), ...termsOf(name, html)],
    };
  }
  return pages;
}
