// theme_test.ts -- every page has the system's theme or the chosen one, from its first paint.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { press } from "./playground_test";
import { serveSite } from "./site_server";
import { type Setup, Tab } from "./tab";

const [DARK, LIGHT, CONTRAST] = ["rgb(13, 16, 20)", "rgb(250, 250, 248)", "rgb(0, 0, 0)"];
const PAGES = ["index", "guide", "exam", "04-hash-slots"];
const RELOADS = 150;

/** Scripts in files arrive after the first paint, so they are left out. */
async function checkFirstPaints(page: Page, origin: string, color: string): Promise<void> {
  await page.route("**/*.js", (route) => route.abort());
  for (const name of PAGES) {
    await page.goto(`${origin}/${name}.html`);
    assert.equal(await page.evaluate(() => getComputedStyle(document.body).backgroundColor), color, name);
  }
  await page.unrouteAll();
}

const figureIs = (page: Page, color: string) =>
  page.waitForFunction((wanted) => {
    const corner = document.querySelector("canvas")?.getContext("2d")?.getImageData(0, 0, 1, 1).data.slice(0, 3);
    return `rgb(${corner?.join(", ")})` === wanted && getComputedStyle(document.body).backgroundColor === wanted;
  }, color);

export async function testTheme(setup: Setup): Promise<void> {
  const server = await serveSite(join(setup.build, "site"), ["/"]),
    tab = await Tab.create(setup, { colorScheme: "light" }),
    { page } = tab;
  try {
    await checkFirstPaints(page, server.origin, LIGHT);
    await page.reload();
    await figureIs(page, LIGHT);
    await page.emulateMedia({ colorScheme: "dark" });
    await figureIs(page, DARK);
    await page.keyboard.press("F10");
    await figureIs(page, LIGHT);
    await checkFirstPaints(page, server.origin, LIGHT);
    await page.goto(`${server.origin}/exam.html`);
    await page.locator("#exam").waitFor();
    await tab.checkAccessibility("the exam in the light theme");
    await page.goto(`${server.origin}/04-hash-slots-guide.html`);
    await tab.checkAccessibility("a guide in the light theme");
    await press(page, "Change the theme");
    await page.goto(`${server.origin}/04-hash-slots.html`);
    await figureIs(page, CONTRAST);
    await tab.close();
  } finally {
    server.close();
  }
}

/** The theme is the first use of the storage. See AWAIT_COMMIT_SCRIPT in viz/cli/site/html.c: the race is likeliest in a short page. */
export async function testLocalStorage(setup: Setup): Promise<void> {
  const html = readFileSync(join(setup.pages, "beats.html"), "utf8"),
    file = join(setup.pages, "head.html");
  writeFileSync(file, html.slice(0, html.indexOf("<style")));
  const tab = await Tab.create(setup),
    { page } = tab;
  await page.goto(`file://${file}`);
  await page.evaluate(() => localStorage.setItem("slotscope theme", "contrast"));
  for (let i = 1; i <= RELOADS; i++) {
    await page.reload();
    assert.equal(await page.evaluate(() => document.documentElement.dataset.theme), "contrast", `reload ${i}`);
  }
  await tab.close();
}
