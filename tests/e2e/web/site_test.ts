// site_test.ts -- the site: its links, its size, and the progress, on a host and in a folder.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { doHashSlots } from "./homework_test";
import { serveSite, TRANSFER_MAX, transferred } from "./site_server";
import { PHONE, type Setup, Tab } from "./tab";
import { finish } from "./work_steps";

const leads = (page: Page, text: string) => page.locator(".continue", { hasText: text }).waitFor();
const isAt = (page: Page, beat: number) => page.waitForFunction((it) => window.slotscope?._page_beat() === it, beat);

async function leaveLesson(page: Page): Promise<void> {
  await page.getByLabel("Menu").click();
  await page.getByRole("link", { name: "All lessons" }).click();
}

/** Every link is relative, and its file and its anchor exist. */
export function checkLinks(site: string): void {
  const files = readdirSync(site),
    dead: string[] = [];
  const pages = new Map(
    files.filter((name) => name.endsWith(".html")).map((name) => [name, readFileSync(join(site, name), "utf8")]),
  );
  for (const [name, html] of pages) {
    for (const [, link] of html.matchAll(/(?:<\w[^<>]* (?:href|src)=|"guide":)"(?!data:)([^"]*)"/g)) {
      const [file, anchor] = decodeURI(link!).replace(/^\.\//, "").split("#"),
        target = file || name;
      const hasAnchor = !anchor || pages.get(target)?.includes(` id="${anchor.startsWith("beat=") ? "run" : anchor}"`);
      if (!link!.startsWith("https://") && !(files.includes(target) && hasAnchor)) dead.push(`${name}: ${link}`);
    }
  }
  assert.deepEqual(dead, []);
  assert.match(pages.get("playground.html")!, /"examples":\[\{"title":/);
}

async function testHost(setup: Setup, site: string): Promise<void> {
  const server = await serveSite(site, ["/autumn/course/", "/spring/"]),
    tab = await Tab.create(setup, PHONE),
    { page } = tab;
  try {
    await page.goto(`${server.origin}/autumn/course/`);
    await leads(page, "Start: Why a cluster?");
    const scripts = ["lessons", "labs"].flatMap((folder) => readdirSync(join(site, "../../scenarios", folder)));
    assert.equal(await page.locator(".course li").count(), scripts.length);
    await page.locator("#cluster canvas").waitFor();
    await page.getByRole("link", { name: "Moving one slot" }).tap();
    await isAt(page, 1);
    assert.ok(transferred(server) < TRANSFER_MAX, `a first visit transfers ${transferred(server)} bytes`);
    await page.locator("nav .next").tap();
    await isAt(page, 2);
    await leaveLesson(page);
    await leads(page, "Continue at beat 2: Moving one slot");
    await page.locator(".continue").tap();
    await isAt(page, 2);
    await page.evaluate(() => location.assign("#beat=999"));
    await page.getByText("There is no beat 999").waitFor();
    await page.keyboard.press("End");
    await page.locator(".lesson.end").waitFor();
    await leaveLesson(page);
    await leads(page, "Moving one slot");
    assert.equal(await page.locator(".done:visible").count(), 0, "the End key answers nothing");

    // Release 1.0 has stored that lessons 4 and 13 are done, and that lesson 14 is at beat 3.
    await page.evaluate(() => localStorage.setItem("slotscope /autumn/course/ progress", `0-${Date.now()}-14-3-8208`));
    await page.reload();
    await leads(page, "Continue at beat 3: Resharding");
    const done = await page
      .getByRole("link", { name: /Done$/ })
      .evaluateAll((links) => links.map((it) => it.getAttribute("href")));
    assert.deepEqual(done, ["04-hash-slots.html", "13-a-slot-moves.html"]);
    await tab.picture("start");
    await tab.checkAccessibility("the start screen");
    await tab.checkTouchTargets("the start screen");

    await page.goto(`${server.origin}/spring/`);
    await leads(page, "Start: Why a cluster?");
    await page.goto(`${server.origin}/autumn/course/13-a-slot-moves-guide.html`);
    await tab.checkAccessibility("a guide");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport!.width);
    await page.getByRole("link", { name: "All lessons" }).tap();
    page.once("dialog", (dialog) => dialog.accept());
    await page.getByRole("button", { name: "Reset progress" }).tap();
    await page.reload();
    await leads(page, "Start: Why a cluster?");
    assert.equal(await page.locator(".done:visible").count(), 0);
    assert.equal(await page.locator(".course .points", { hasText: " of " }).count(), 0);
    const hasEditor = () => server.requests.some(({ path }) => path.endsWith("editor.js"));
    assert.ok(!hasEditor(), "a lesson loads the editor");
    await page.getByRole("link", { name: "Playground" }).tap();
    await page.locator(".cm-editor").waitFor({ state: "attached" });
    assert.ok(hasEditor());
    assert.deepEqual(
      server.requests.filter(({ size }) => size === 0),
      [],
    );
    await tab.close();
  } finally {
    server.close();
  }
}

/** The storage throws, so only the links can carry the progress. */
async function testFolder(setup: Setup, site: string): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await page.addInitScript(() => Object.defineProperty(window, "localStorage", { get: () => JSON.parse("") }));
  await page.goto(`file://${site}/04-hash-slots.html`);
  await isAt(page, 1);
  await page.keyboard.press("F10");
  await doHashSlots(tab, { errs: false, reloads: false });
  await finish(page);
  page.once("dialog", (dialog) => dialog.accept()); // the answers are not saved
  await page.locator(".end nav .next").click();
  await page.waitForURL(/07-[\w-]+\.html$/);
  await isAt(page, 1);
  await page.getByLabel("Menu").click();
  await page.getByRole("link", { name: "Guide" }).click();
  await page.waitForURL(/-guide\.html$/);
  await page.getByRole("link", { name: "All lessons" }).click();
  await leads(page, "Continue: Clients and redirects");
  assert.equal(await page.locator(".count").innerText(), `1 of ${await page.locator(".course li").count()} done`);
  assert.match(await page.locator(".work").innerText(), /not saved.*lacks answers of: Hash slots/s);
  assert.equal(await page.locator("html").getAttribute("data-theme"), "light");

  await page.goto(`file://${site}/guide.html`);
  page.once("dialog", (dialog) => dialog.accept()); // another setting shows the answers
  await page.getByRole("link", { name: "slotscope view 9 --set T=2s" }).click();
  await page.locator(".settings", { hasText: "node timeout 2 s" }).waitFor();
  assert.equal(await page.locator(".place").innerText(), "#9.1");
  await tab.close();
}

export async function testSite(setup: Setup): Promise<void> {
  const site = join(setup.build, "site");
  checkLinks(site);
  const guide = readFileSync(join(site, "13-a-slot-moves-guide.html"), "utf8");
  assert.match(guide, /<\/h1>\s*<p><a [^>]*href="13-a-slot-moves\.html">/);
  await testHost(setup, site);
  await testFolder(setup, site);
}
