// site_search.ts -- search.js, the search of the manual. site_sidebar.ts loads it when the reader begins to type.
import MiniSearch, { type SearchResult } from "minisearch";
import { element } from "./dom";
import type { Section } from "./site_html";

declare global {
  const slotscopeSections: Section[]; // of the published pages; viz/cli/site/site_manual.c puts them before this script
}

const RESULTS_MAX = 10;
const PHRASE_BOOST = 4; // for a section that has the words in the order of the query
const HEADING_BOOST = 16; // for one whose heading is the query
const EXCERPT_BEFORE = 30; // characters
const EXCERPT_LENGTH = 110;
const QUESTION = /^what(?:'s| is| are| does| do) (?:an? |the )?(.+?)(?: mean)?\??$/i; // only its subject is searched
const SEPARATOR = /[^\p{L}\p{N}]+/u;

/** A word of the query. */
interface Word {
  text: string;
  isMissing: boolean; // no word of the manual begins with it
  terms: string[]; // the words of the manual that count as matches
}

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

/** Corrects only a missing word. Any other also matches its shorter forms, so that a plural finds its singular. */
function lookUp(text: string): Word {
  const similar = [...new Set(index.search(text).flatMap(({ terms }) => terms))],
    isMissing = !similar.some((term) => term.startsWith(text));
  return {
    text,
    isMissing,
    terms: similar.filter((term) => isMissing || term.startsWith(text) || text.startsWith(term)),
  };
}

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

const quoted = (words: string[], type: Intl.ListFormatType): string =>
  new Intl.ListFormat("en-GB", { type }).format(words.map((word) => `"${word}"`));

/** Names the missing words, and what the listed results have in their place. Returns "" if there is nothing to say. */
function correctionText(words: Word[], listed: SearchResult[]): string {
  const missing = words.filter(({ isMissing }) => isMissing);
  if (missing.length === 0 || listed.length === 0) return "";
  const texts = missing.map(({ text }) => text),
    used = [...new Set(listed.flatMap(({ terms }) => terms))],
    replacements = used.filter((term) => missing.some(({ terms }) => terms.includes(term))),
    remedy = replacements.length > 0 ? `, so the search used ${quoted(replacements, "conjunction")} instead` : "";
  return `No page has ${quoted(texts, "disjunction")}${remedy}. `;
}

function statusText(count: number): string {
  if (count > RESULTS_MAX) return `These are the best ${RESULTS_MAX} of ${count} results.`;
  return count === 0 ? "Nothing was found." : count === 1 ? "There is 1 result." : `There are ${count} results.`;
}

/** Lists the sections that have all words of the query, or else those that have some. */
function show(): void {
  history.replaceState({ query: input.value }, ""); // for site_sidebar.ts
  const query = input.value.trim().replace(QUESTION, "$1"),
    phrase = phraseOf(query),
    words = [...new Set(phrase.split(" ").filter(Boolean))].map(lookUp),
    wanted = new Set(words.flatMap(({ terms }) => terms));
  // MiniSearch skips a match whose boost is 0.
  const boostOf = (id: number): number =>
    phraseOf(slotscopeSections[id]!.heading) === phrase
      ? HEADING_BOOST
      : phrases[id]!.includes(phrase)
        ? PHRASE_BOOST
        : 1;
  const boostDocument = (id: number, term: string) => (wanted.has(term) ? boostOf(id) : 0);
  const complete = index.search(query, { combineWith: "AND", boostDocument }),
    found = complete.length > 0 ? complete : index.search(query, { boostDocument }),
    listed = found.slice(0, RESULTS_MAX);
  const items = listed.map(({ id, terms }) => resultItem(slotscopeSections[id]!, terms));
  form.querySelector("ol")!.replaceChildren(...items);
  form.querySelector("p")!.textContent = query ? correctionText(words, listed) + statusText(found.length) : "";
}

index.addAll(slotscopeSections.map((section, id) => ({ ...section, id })));
input.addEventListener("input", show);
show();
