// site_html.ts -- builds the HTML pages of the site, in the JSON form that viz/cli/site/site_manual.c reads.

/** A lesson or an incident. */
export interface Scenario {
  isLab: boolean;
  name: string; // the name of the scenario's page, without .html
  guide: string; // the path of the scenario's guide, a Markdown file
}

/** Returns the number of a lesson; NaN for an incident. */
export const numberOf = ({ name }: Scenario): number => Number.parseInt(name, 10);

export const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/** A piece of a page. A site that lacks the page `needs` omits the piece. */
interface Part {
  text: string;
  needs?: string; // a page (without .html) that the site must have, or else this piece of text is omitted
}

/** What the search finds: the text of a page from one heading to the next. */
export interface Section {
  address: string;
  page: string; // the page's title
  heading: string; // empty for the text below the title
  text: string;
}

export interface Page {
  title: Part[]; // the page's title, as plain text without HTML
  body: Part[];
  kind: string; // the CSS class of the page's <body>
  script: string;
  files?: string[]; // pictures and other files that the page needs
  guideOf?: string; // the scenario whose guide this page is
  only?: "course" | "answers"; // the page is published only with the whole built-in course, or only with --answers
  sections?: Section[];
}

/** Marks text, such as a lesson's number, that is shown only on a site with the whole built-in course. */
export const inWholeCourse = (text: string): string => `<course>${text}</course>`;

/** Splits HTML into parts, so that a link to a page that a site lacks becomes plain text. Text marked by inWholeCourse
 * needs guide.html, which only the site of the whole course has. */
function partsOf(html: string): Part[] {
  const special = /<course>(.*?)<\/course>|(<a href="(?!index\.)([\w-]+)\.html[^>]*>)(.*?)<\/a>/gs,
    parts: Part[] = [];
  let end = 0;
  for (const match of html.matchAll(special)) {
    const [whole, marked, opening, needs, label] = match;
    parts.push({ text: html.slice(end, match.index) });
    if (needs) parts.push({ text: opening!, needs }, ...partsOf(label!), { text: "</a>", needs });
    else parts.push({ text: marked!, needs: "guide" });
    end = match.index + whole.length;
  }
  return [...parts, { text: html.slice(end) }];
}

export function htmlPage(title: string, kind: string, body: string, script = "site.js"): Page {
  return { title: partsOf(title), body: partsOf(`${body}\n`), kind, script };
}
