// site_search.ts -- search.js, the search of the manual. site_sidebar.ts loads it when the reader begins to type.
import MiniSearch from "minisearch";
import { element } from "./dom";
import type { Section } from "./site_html";

declare global {
  const slotscopeSections: Section[]; // of the published pages; viz/cli/site/site_manual.c puts them before this script
}

const RESULTS_MAX = 10;
const PHRASE_BOOST = 4; // for a section that has the words in the order of the query
const EXCERPT_BEFORE = 30; // characters
const EXCERPT_LENGTH = 110;
const SEPARATOR = /[^\p{L}\p{N}]+/u;

/** Returns the words in lower case, each after one space, so that node_timeout equals "Node timeout". */
const phraseOf = (text: string): string => ` ${text.toLowerCase().split(SEPARATOR).join(" ").trim()}`;
const phrases = slotscopeSections.map(({ page, heading, text }) => phraseOf(`${page} ${heading} ${text}`));

const form = document.querySelector<HTMLFormElement>(".sidebar form")!,
  input = form.querySelector("input")!;
const index = new MiniSearch({
  fields: ["page", "heading", "text"],
  tokenize: (text) => text.split(SEPARATOR),
  searchOptions: {
    boost: { heading: 3, page: 2 },
    prefix: (term) => term.length > 1,
    fuzzy: (term) => (term.length > 4 ? 0.2 : false),
  },
});

/** Returns the words around the first place where one of the terms occurs. */
function excerpt(text: string, terms: string[]): string {
  const place = text.search(new RegExp(`\\b(${terms.join("|")})`, "i")),
    start = text.lastIndexOf(" ", place - EXCERPT_BEFORE) + 1,
    end = text.indexOf(" ", start + EXCERPT_LENGTH);
  return (start > 0 ? "… " : "") + (end < 0 ? text.slice(start) : `${text.slice(start, end)} …`);
}

function resultItem({ address, page, heading, text }: Section, terms: string[]): HTMLElement {
  const item = element("li", ""),
    link = element("a", "", heading ? `${page}: ${heading}` : page);
  link.href = address;
  item.append(link, element("small", "", excerpt(text, terms)));
  return item;
}

function statusText(count: number): string {
  if (count > RESULTS_MAX) return `These are the best ${RESULTS_MAX} of ${count} results.`;
  return count === 0 ? "Nothing was found." : count === 1 ? "There is 1 result." : `There are ${count} results.`;
}

/** Lists the sections that have all words of the query, or else those that have some. */
function show(): void {
  const query = input.value.trim(),
    phrase = phraseOf(query),
    boostDocument = (id: number) => (phrases[id]!.includes(phrase) ? PHRASE_BOOST : 1),
    complete = index.search(query, { combineWith: "AND", boostDocument }),
    found = complete.length > 0 ? complete : index.search(query);
  const items = found.slice(0, RESULTS_MAX).map(({ id, terms }) => resultItem(slotscopeSections[id]!, terms));
  form.querySelector("ol")!.replaceChildren(...items);
  form.querySelector("p")!.textContent = query ? statusText(found.length) : "";
}

index.addAll(slotscopeSections.map((section, id) => ({ ...section, id })));
input.addEventListener("input", show);
show();
