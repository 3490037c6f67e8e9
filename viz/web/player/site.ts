// site.ts -- the course as a folder of pages, for any static web server or a memory stick:
//   node site.mjs BUILD SITE      from the project's root; BUILD has the programs and web/player.js
// An index with title, questions and picture of each lesson and incident; a page for each, its guide beside it; the player once.
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { marked } from "marked";

const [, , out = "", site = ""] = process.argv;
if (site === "") throw new Error("usage: node site.mjs BUILD SITE");
interface Scenario {
  path: string;
  name: string;
  guide: string; // its page in docs/guide
}
interface Lesson extends Scenario {
  title: string;
  questions: string[];
  at: number; // of the first question
  beats: number; // before it
}

const scenariosIn = (folder: string, guides: string): Scenario[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".lua"))
    .sort()
    .map((file) => basename(file, ".lua"))
    .map((name) => ({ path: join(folder, `${name}.lua`), name, guide: join(guides, `${name}.md`) }));
const lessons = scenariosIn("scenarios/lessons", "docs/guide");
const incidents = scenariosIn("scenarios/incidents", "docs/guide/incidents");
const named = new Set([...lessons, ...incidents].map(({ name }) => name));

const slotscope = (...words: string[]): string =>
  execFileSync(join(out, "slotscope"), words, { maxBuffer: 1 << 30 }).toString();
const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");
const plain = (text: string): string => text.replace(/[*`]/g, "");

function page(title: string, body: string): string {
  return `<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<meta name="viewport" content="width=device-width">
<title>${escaped(title)}</title>\n<link rel="stylesheet" href="player.css">\n</head>\n<body class="text">\n<main>\n${body}\n</main>\n</body>\n</html>\n`;
}

/** Title and questions as the scenario tells them, and when it asks the first one. */
function readLesson(scenario: Scenario): Lesson {
  const lesson: Lesson = { ...scenario, title: "", questions: [], at: 10, beats: 0 };
  for (const line of slotscope("run", lesson.path, "--level", "1", "--json", "-", "--quiet").split("\n")) {
    if (!/"(TITLE|PREDICT|BEAT)"/.test(line)) continue;
    const record = JSON.parse(line);
    if (record.type === "TITLE") lesson.title = record.text;
    if (record.type === "BEAT" && lesson.questions.length === 0) lesson.beats++;
    if (record.type !== "PREDICT") continue;
    if (lesson.questions.length === 0) lesson.at = Number(record.time) / 1e9;
    lesson.questions.push(record.question);
  }
  return lesson;
}

/** The player reads these links (lesson.ts). */
function linkPage(file: string, next: Lesson | undefined): void {
  const toNext = next ? `<link rel="next" href="${next.name}.html" title="${escaped(next.title)}">\n` : "";
  const links = `<link rel="index" href="index.html">\n${toNext}</head>`;
  writeFileSync(
    file,
    readFileSync(file, "utf8").replace("</head>", () => links),
  );
}

function writeLesson(lesson: Lesson, next: Lesson | undefined): void {
  const { path, guide } = lesson,
    hasGuide = existsSync(guide),
    file = join(site, `${lesson.name}.html`);
  slotscope("page", path, "-o", file, "--player", "./", ...(hasGuide ? ["--guide", `${lesson.name}-guide.html`] : []));
  linkPage(file, next);
  const moment = lesson.beats > 0 ? ["--beat", String(lesson.beats)] : ["--at", String(lesson.at)];
  slotscope("render", path, ...moment, "-o", join(site, `${lesson.name}.png`), "--size", "640x360", "--scale", "0.75");
  if (hasGuide) writeFileSync(join(site, `${lesson.name}-guide.html`), page(lesson.title, guideOf(guide)));
}

/** Links between guides lead to their pages here; what is not here is only named. */
function guideOf(path: string): string {
  const html = marked.parse(readFileSync(path, "utf8"), { async: false });
  const pictured = html.replace(/<img src="([^"]*)"/g, (_, link: string) => {
    copyFileSync(join(dirname(path), link), join(site, basename(link)));
    return `<img src="${basename(link)}"`;
  });
  return `<p><a href="index.html">All lessons</a></p>\n${pictured}`.replace(
    /<a href="(?!https?:|index\.html|#)([^"]*)">([\s\S]*?)<\/a>/g,
    (_, link: string, text: string) => {
      const name = basename(link).replace(/\.md(#.*)?$/, "");
      return named.has(name) ? `<a href="${name}-guide.html">${text}</a>` : text;
    },
  );
}

rmSync(site, { recursive: true, force: true });
mkdirSync(site, { recursive: true });
for (const file of ["player.js", "player.css", "notices.txt"]) copyFileSync(join(out, "web", file), join(site, file));
/** Writes the page of a scenario; returns what the index has of it. */
function row(lesson: Lesson, next: Lesson | undefined): string {
  writeLesson(lesson, next);
  const questions = lesson.questions.map((question) => `<li>${escaped(plain(question))}</li>`).join("");
  const number = /^\d+/.test(lesson.name) ? `${Number(lesson.name.slice(0, 2))} ` : "";
  console.log(`${lesson.name}.html`);
  return `<article><a href="${lesson.name}.html"><img src="${lesson.name}.png" alt="" width="320" height="180" loading="lazy">
<h2>${number}${escaped(lesson.title)}</h2></a><ul>${questions}</ul></article>`;
}
const lessonRows = lessons.map(readLesson).map((lesson, i, all) => row(lesson, all[i + 1]));
const incidentRows = incidents.map((incident) => row(readLesson(incident), undefined));
writeFileSync(
  join(site, "index.html"),
  page(
    "How Redis Cluster works",
    `<h1>How Redis Cluster works</h1>
<p>Each lesson is a simulated cluster that you can stop, rewind and break. It runs in your browser: nothing is installed, and no data is sent.
The lessons are followed by <a href="#incidents">incidents</a>, which reproduce production problems.</p>
<div class="lessons">\n${lessonRows.join("\n")}\n</div>
<h1 id="incidents">Incidents</h1>
<p>Each incident shows the symptoms, the cause and the remedy.</p>
<div class="lessons">\n${incidentRows.join("\n")}\n</div>
<p><a href="notices.txt">Licenses and third-party notices</a></p>`,
  ),
);
