// site_contents.ts -- the contents of the manual, as a page and as the sidebar of every page. Both are made from the
// HTML of docs/README.md, in which each <h2> is followed by a list of links.
import { inWholeCourse } from "./site_html";

/** The pages that a teacher's own course carries. Its students have free play, the playground, labs and the exam. */
export const STUDENT_PAGES = [
  "manual-contents",
  "accessibility",
  "tutorial",
  "howto-install",
  "howto-free-play",
  "howto-recipes",
  "reference-exam",
  "reference-glossary",
  "reference-keys",
  "reference-lua",
  "reference-terminal",
];

const SECTION = /(<h2[^>]*>(.*?)<\/h2>\s*)<ul>(.*?)<\/ul>/gs;
const ITEM = /<li>.*?<\/li>/gs;

const isForStudents = (html: string): boolean => STUDENT_PAGES.some((page) => html.includes(`href="${page}.html"`));

/** Marks the sections and items that a teacher's own course omits. */
function markSection(section: string): string {
  if (!isForStudents(section)) return inWholeCourse(section);
  return section.replace(ITEM, (item) => (isForStudents(item) ? item : inWholeCourse(item)));
}

export const contentsPage = (contents: string): string => contents.replace(SECTION, markSection);

/** Returns the sidebar of `page`. If the contents do not list that page, they mark its `parent`. site_sidebar.ts is the
 * sidebar's script. */
export function sidebar(contents: string, page: string, parent: string): string {
  const sections = [...contents.matchAll(SECTION)].map(([, , title, list]) => {
    const items = [...list!.matchAll(/<li>(<a .*?<\/a>)/gs)].map(([, link]) => `<li>${link}</li>`);
    return markSection(`<div><strong>${title}</strong><ul aria-label="${title}">${items.join("")}</ul></div>\n`);
  });
  const links = sections.join(""),
    [current, kind] = links.includes(`href="${page}.html"`) ? [page, "page"] : [parent, "true"];
  return `<div class="sidebar">
<form role="search" hidden>
<input type="search" aria-label="Search the manual" placeholder="Search the manual" autocapitalize="off">
<p role="status"></p>
<ol aria-label="Results"></ol>
</form>
<nav aria-label="Manual"><details><summary>Contents</summary>
${links.replace(`href="${current}.html"`, `$& aria-current="${kind}"`)}</details></nav>
</div>`;
}
