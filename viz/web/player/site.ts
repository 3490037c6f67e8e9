// site.ts -- the course as a folder of pages, for any static web server or a memory stick (docs/howto/site.md):
//   node site.mjs BUILD SITE      from the project's root; BUILD has the programs and web/player.js
// No scenario runs beyond its first moment here.
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { RunData } from "./session";
import { readCourse } from "./site_course";
import { examPage } from "./site_exam";
import { escaped, NO_ICON, type Scenario } from "./site_html";
import { indexPage } from "./site_index";
import { writeManual } from "./site_manual";

const [, , out = "", site = ""] = process.argv;
if (site === "") throw new Error("usage: node site.mjs BUILD SITE");
const RUN = /(?<=id="run">).*?(?=<\/script>)/s;
const EXAMPLES = [
  "examples/partition",
  "examples/crash",
  "examples/reshard",
  "examples/add-shards",
  "examples/rack-cut",
  "drills/outage",
  "drills/zones-60",
  "examples/library",
];

const scriptsIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".lua"))
    .sort()
    .map((name) => join(folder, name));

const pageOf = (script: string, ...options: string[]): string =>
  execFileSync(join(out, "slotscope"), ["page", script, "-o", "-", "--player", "./", ...options]).toString();
const runOf = (page: string): RunData => JSON.parse(RUN.exec(page)![0]);

/** The links make it a page of the site (session.ts). */
function writePage(name: string, page: string, next?: Scenario): void {
  const toNext = next ? `<link rel="next" href="${next.name}.html" title="${escaped(next.title)}">\n` : "";
  const links = `<link rel="index" href="index.html">\n${toNext}${NO_ICON}\n</head>`;
  writeFileSync(
    join(site, `${name}.html`),
    page.replace("</head>", () => links),
  );
}

function readScenarios(scripts: string[], guides: string): (Scenario & { page: string })[] {
  return scripts.map((script) => {
    const name = basename(script, ".lua"),
      page = pageOf(script, "--guide", `${name}-guide.html`);
    const isLab = basename(dirname(script)) === "labs";
    return { name, isLab, title: (isLab ? "Lab: " : "") + runOf(page).title, guide: join(guides, `${name}.md`), page };
  });
}

/** It opens with the first example. */
function playgroundPage(): string {
  const pages = EXAMPLES.map((name) => pageOf(`scenarios/${name}.lua`, "--guide", "howto-playground.html")),
    examples = pages.map(runOf).map(({ title, name, text }) => ({ title, name, text }));
  const run = JSON.stringify({ ...runOf(pages[0]!), title: "Playground", examples }).replaceAll("<", "\\u003c");
  return pages[0]!.replace(RUN, () => run).replace(/<title>.* - /, "<title>Playground - ");
}

rmSync(site, { recursive: true, force: true });
mkdirSync(site, { recursive: true });
for (const file of ["editor.js", "player.css", "site.js", "site.css", "notices.txt"])
  copyFileSync(join(out, "web", file), join(site, file));
copyFileSync(join(out, "web", "site-player.js"), join(site, "player.js"));
const course = readCourse("scenarios/course.txt");
const lessons = readScenarios(
  course.chapters.flatMap(({ scripts }) => scripts),
  "docs/guide",
);
const incidents = readScenarios(scriptsIn("scenarios/incidents"), "docs/guide/incidents");
for (const [i, { name, page }] of lessons.entries()) writePage(name, page, lessons[i + 1]);
for (const { name, page } of incidents) writePage(name, page);
for (const name of ["free-play", "empty-nodes"])
  writePage(name, pageOf(`scenarios/drills/${name}.lua`, "--guide", "howto-free-play.html"));
writePage("playground", playgroundPage());
writeFileSync(join(site, "exam.html"), examPage);
writeManual(site, [...lessons, ...incidents]);
writeFileSync(join(site, "index.html"), indexPage(course, lessons, incidents));
console.log(join(site, "index.html"));
