// manual_test.ts -- the published manual: its sidebar, its search and its old addresses.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { serveSite } from "./site_server";
import { PHONE, type Setup, Tab } from "./tab";

const readDocs = (setup: Setup, name: string): string => readFileSync(join(setup.build, "../docs", name), "utf8");
const contentsOf = (page: Page) => page.getByRole("navigation", { name: "Manual" });
const statusIs = (page: Page, text: RegExp) => page.getByRole("status").filter({ hasText: text }).waitFor();

/** Every page that the contents list has them beside its text, and is marked in them. */
async function testSidebar(setup: Setup, site: string): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  const titles = [...readDocs(setup, "README.md").matchAll(/^- \[(.*?)\]/gm)].map(([, title]) => title!);
  await page.goto(`file://${site}/manual-contents.html`);
  const links = contentsOf(page).getByRole("link");
  assert.deepEqual(await links.allInnerTexts(), titles);
  for (const address of await links.evaluateAll((all) => all.map((it) => it.getAttribute("href")!)))
    assert.ok(readFileSync(join(site, address), "utf8").includes(`"${address}" aria-current="page"`), address);
  await links.last().click();
  await page.locator("[aria-current=page]", { hasText: titles.at(-1) }).waitFor();
  await page.waitForLoadState();
  const { y, height } = (await links.last().boundingBox())!;
  assert.ok(y + height <= page.viewportSize()!.height, "the current page is scrolled out of the sidebar");
  await tab.checkAccessibility("the manual with its sidebar");

  await page.goto(`file://${site}/protocol-06-failover.html`);
  assert.equal(await page.locator("[aria-current]").getAttribute("href"), "protocol.html");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Tab");
  await page.locator("main :focus").waitFor();
  await tab.close();
}

/** By keyboard alone, and from a folder. */
async function testSearch(setup: Setup, site: string): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await page.goto(`file://${site}/protocol-06-failover.html`);
  const section = page.locator("main h2").last(),
    heading = await section.innerText(),
    anchor = await section.getAttribute("id");
  await page.goto(`file://${site}/tutorial.html`);
  const field = page.getByRole("searchbox", { name: "Search the manual" });
  await field.pressSequentially("qqqzzz");
  await statusIs(page, /Nothing was found/);
  await field.fill("glosary");
  await page.locator('[role=search] a[href="reference-glossary.html"]').waitFor();
  await tab.checkAccessibility("the results of a search");
  await page.keyboard.press("Escape");
  await page.locator("[role=search] a").first().waitFor({ state: "detached" });
  for (const query of ["ASK", "what is ASK", "What does ASK mean?"]) {
    await field.fill(query);
    assert.equal(await page.locator("[role=search] a").first().innerText(), "Definition: ASK", query);
  }
  await page.getByRole("link", { name: "Definition: ASK" }).click();
  await page.locator("tr:target", { hasText: "A redirect for one request" }).waitFor();
  await page.goBack();
  await page.getByRole("link", { name: "Definition: ASK" }).waitFor();
  await field.fill(heading);
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await page.waitForURL(`file://${site}/protocol-06-failover.html#${anchor}`);
  await tab.close();
}

/** The search corrects only a word that no page has, and its status then names the replacements. */
async function testCorrections(setup: Setup, site: string): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await page.goto(`file://${site}/tutorial.html`);
  const field = page.getByRole("searchbox"),
    status = page.getByRole("search").getByRole("status"),
    results = page.getByRole("list", { name: "Results" });
  await field.fill("qqqzzz");
  await statusIs(page, /^Nothing was found\.$/);
  for (const [query, expected] of [
    ["Glosary", /^No page has "glosary", so the search used "glossary" instead\. The/],
    ["node timeoot", /^No page has "timeoot", so the search used "timeout" instead\. The/],
    ["clealing", /^No page has "clealing", so the search used "\w+"(, "\w+")* and "\w+" instead\. The/],
    ["glossary qqqzzz", /^No page has "qqqzzz"\. The/],
    ["glossa", /^The/],
    ["late submissions", /^The/],
  ] as const) {
    await field.fill(query);
    assert.match(await status.innerText(), expected);
  }
  assert.match(await results.innerText(), /add a late submission/, "a plural does not find its singular");
  await field.fill("crush");
  await statusIs(page, /^No page has "crush"/);
  await tab.checkAccessibility("a corrected search");
  await field.fill("spill");
  await statusIs(page, /^The/);
  for (const text of await results.getByRole("listitem").allInnerTexts()) assert.match(text, /spill/i);
  await tab.close();
}

async function testPhone(setup: Setup, site: string): Promise<void> {
  const server = await serveSite(site, ["/course/"]),
    tab = await Tab.create(setup, PHONE),
    { page } = tab;
  const hasSearch = () => server.requests.some(({ path }) => path.endsWith("search.js"));
  try {
    await page.goto(`${server.origin}/course/guide.html`);
    await tab.checkAccessibility("the manual on a phone");
    assert.equal(await contentsOf(page).getByRole("link").count(), 0);
    await contentsOf(page).getByText("Contents").tap();
    await tab.checkAccessibility("the contents on a phone");
    await tab.checkTouchTargets("the contents on a phone");
    await contentsOf(page).getByRole("link", { name: "Tutorial" }).tap();
    await page.waitForURL(/tutorial\.html$/);
    assert.ok(!hasSearch(), "the search is loaded before it is used");
    await page.route("**/search.js", (route) => route.abort(), { times: 1 });
    await page.getByRole("searchbox").fill("node");
    await statusIs(page, /could not be loaded/);
    await page.getByRole("searchbox").fill("node timeout");
    await statusIs(page, /the best 10 of/);
    assert.ok(hasSearch());
    await tab.checkAccessibility("a search on a phone");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport!.width);
    await tab.close();
  } finally {
    server.close();
  }
}

export async function testManual(setup: Setup): Promise<void> {
  for (const test of [testSearch, testCorrections, testPhone, testSidebar])
    await test(setup, join(setup.build, "site"));
}
