// site_index.ts -- index.html: the start screen, as viz/screens/start draws it. site_main.ts adds the progress.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { marked } from "marked";
import type { Course } from "./site_course";
import { escaped, htmlPage, numberOf, type Scenario } from "./site_html";
import { COURSE_GUIDE } from "./site_manual";

/** The tables of the course's guide have a line about each lesson and incident. Returns them by the path of its guide. */
function readSummaries(): Map<string, string> {
  const rows = readFileSync(COURSE_GUIDE, "utf8").matchAll(/^\| \[.*?\]\((.*?)\) \| (.*) \|$/gm);
  return new Map([...rows].map(([, link, text]) => [join(dirname(COURSE_GUIDE), link!), text!]));
}

export function indexPage(course: Course, lessons: Scenario[], incidents: Scenario[]): string {
  const summaries = readSummaries(),
    remaining = [...lessons];
  const tile = (scenario: Scenario): string => {
    const { name, title, guide } = scenario,
      summary = summaries.get(guide),
      number = numberOf(scenario);
    if (!summary) throw new Error(`${COURSE_GUIDE} has no table row that links to ${guide}; add one`);
    const line = marked.parseInline(summary[0]!.toUpperCase() + summary.slice(1), { async: false });
    const done = '<span class="done" role="img" aria-label="Done" hidden>\u2713</span>';
    return `<li><a href="${name}.html"${scenario.isLab ? ' data-unit="goal"' : ""}><strong>${escaped(title)}</strong>${number > 0 ? ` <data value="${number}">#${number}</data>` : ""}
<small>${line}</small>${number > 0 ? done : ""}</a></li>`;
  };
  const chapters = course.chapters.map(({ title, scripts }, i) => {
    const tiles = remaining.splice(0, scripts.length).map(tile),
      letter = String.fromCharCode(65 + i);
    return `<section>\n<h2><span>${letter}</span> ${escaped(title)}</h2>\n<ol>\n${tiles.join("\n")}\n</ol>\n</section>`;
  });
  const body = `<header>
<h1>Slotscope</h1>
<p>${escaped(course.title)}</p>
<p class="count"></p>
</header>
<main>
<a class="continue" href="${lessons[0]!.name}.html"><span>Start:</span> <strong>${escaped(lessons[0]!.title)}</strong></a>
<nav aria-label="Besides the lessons">
<a class="pill" href="teaching.html#one-lecture">One lecture</a>
<a class="pill" href="free-play.html">Free play</a>
<a class="pill" href="empty-nodes.html">Empty nodes</a>
<a class="pill" href="#incidents">Incidents</a>
<a class="pill" href="exam.html">Exam</a>
<a class="pill" href="playground.html">Playground</a>
<a class="pill" href="guide.html">Guide</a>
</nav>
<div class="course">\n${chapters.join("\n")}\n</div>
<section id="incidents">
<h2>Incidents: production problems, with their causes and remedies</h2>
<ul>\n${incidents.map(tile).join("\n")}\n</ul>
</section>
</main>
<footer>
<p>The simulator runs in your browser, and your progress stays there. No data is sent.</p>
<button type="button" class="reset" hidden>Reset progress</button>
<a href="reference-glossary.html">Glossary</a>
<a href="teaching.html">For teachers</a>
<a href="notices.txt">Licenses</a>
</footer>`;
  return htmlPage(course.title, "start", body);
}
