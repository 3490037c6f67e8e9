// site_html.ts -- a rendered page, as viz/cli/site/site_manual.c reads it.

/** A lesson or an incident. */
export interface Scenario {
  isLab: boolean;
  name: string; // the name of its page, without .html
  guide: string; // the path of its Markdown file
}

/** Returns the number of a lesson; NaN for an incident. */
export const numberOf = ({ name }: Scenario): number => Number.parseInt(name, 10);

export const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/** A piece of a page. A site that lacks the page `needs` omits the piece. */
interface Part {
  text: string;
  needs?: string; // without .html
}

export interface Page {
  title: Part[]; // plain text
  body: Part[];
  kind: string; // the class of its body
  script: string;
  files?: string[]; // pictures and other files that it needs
  guideOf?: string; // the scenario whose guide this page is
}

/** Marks what only the whole course shows, such as a lesson's number. */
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
