// own_course_test.ts -- a teacher's site: its links, the answers that it withholds, its order and its language.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { checkLinks } from "./site_test";
import { type Setup, Tab } from "./tab";

const filesWith = (site: string, pattern: RegExp): string[] =>
  readdirSync(site).filter(
    (name) => /\.html$|^search\.js$/.test(name) && pattern.test(readFileSync(join(site, name), "utf8")),
  );
const guidesOf = (site: string): string[] => readdirSync(site).filter((name) => /(guide|teaching)\.html$/.test(name));
const PAPER_ANSWER = /Only the second pair/;

export async function testOwnCourse(setup: Setup): Promise<void> {
  const course = join(setup.pages, "own.txt"),
    site = join(setup.pages, "own");
  const build = (...options: string[]): void => {
    execFileSync(join(setup.build, "slotscope"), ["site", course, "-o", site, ...options]);
    checkLinks(site);
  };
  writeFileSync(join(setup.pages, "größe.lua"), 'title "Größe"\nbeat "Ein Satz."\n');
  writeFileSync(course, "# Kurs\nlanguage: de\n4\ngröße.lua\n25\n");
  build("--answers");
  assert.deepEqual(guidesOf(site), ["04-hash-slots-guide.html", "25-create-and-use-guide.html"]);
  assert.deepEqual(filesWith(site, PAPER_ANSWER), ["paper-exam.html", "search.js"]);
  assert.deepEqual(filesWith(site, />(Lesson|Lab) \d+:|Hash slots #4|<data /), []);
  build();
  assert.deepEqual(guidesOf(site), []);
  assert.deepEqual(filesWith(site, /(internals|protocol)-[\w-]+\.html|-guide\.html|<strong>Contribute/), []);
  assert.deepEqual(
    readdirSync(site).filter((name) => /^(internals|protocol|howto-homework)/.test(name)),
    [],
  );
  for (const page of ["reference-glossary", "accessibility", "reference-exam"])
    assert.ok(filesWith(site, new RegExp(`${page}\\.html`)).includes("search.js"), page);
  for (const folder of [site, join(setup.build, "site")]) assert.deepEqual(filesWith(folder, PAPER_ANSWER), []);

  const tab = await Tab.create(setup),
    { page } = tab;
  const languageOf = (selector: string) =>
    page.locator(selector).evaluate((element) => element.closest("[lang]")!.getAttribute("lang"));
  await tab.load(`file://${site}/04-hash-slots.html`);
  assert.equal(await page.locator(".place").innerText(), "Beat 1");
  assert.equal(await languageOf(".lesson h1"), "en");
  await page.keyboard.press("End");
  await page.locator(".end nav .next").click();
  await page.getByRole("heading", { name: "Größe" }).waitFor();
  assert.equal(await languageOf(".lesson h1"), "de");
  assert.equal(await languageOf("nav .next"), "en");

  // The page finds a part whose words differ in case and in the encoding of an accent.
  writeFileSync(join(setup.pages, "teil.lua"), 'title "Teil"\nbeat "Ein Satz."\nbeat "Größe zählt."\n');
  writeFileSync(course, '# Kurs\nteil.lua from "GRO\u0308SSE"\n');
  build();
  await tab.load(`file://${site}/teil.html`);
  await page.locator(".sentence", { hasText: "Größe zählt." }).waitFor();

  // The programming assignment is a task page with a starter, and does not count as a lesson.
  assert.deepEqual(filesWith(site, /client-assignment/), []);
  writeFileSync(course, "# Kurs\ngröße.lua\nclient\n");
  build();
  assert.ok(!readdirSync(site).includes("client.html"));
  await tab.load(`file://${site}/größe.html`);
  await page.keyboard.press("ArrowRight");
  await page.locator(".end nav .next").click();
  const starter = await page.getByRole("link", { name: "starter" }).getAttribute("href");
  assert.match(readFileSync(join(site, starter!), "utf8"), /SLOTSCOPE_NODES/);
  await page.getByRole("link", { name: "All lessons" }).click();
  await page.locator(".count", { hasText: "1 of 1 lessons done" }).waitFor();
  await tab.picture("course-with-assignment");
  await page.locator(".course a", { hasText: "Write a cluster client" }).click();
  await page.getByRole("heading", { name: "The five stages" }).waitFor();
  await tab.close();
}
