// drafts_test.ts -- no script of the playground is lost, and a link of free play keeps its moment.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { paste, press, shows, write } from "./playground_test";
import { PHONE, type Setup, Tab } from "./tab";
import { useMenu } from "./work_steps";

const scriptOf = (title: string): string => `title "${title}"\ncluster { primaries = 3, formed = true } wait "1s"`;
const edits = (page: Page, title: string) => page.locator(".edit", { hasText: title });
const openExamples = (page: Page): Promise<void> => page.getByText("Examples", { exact: true }).click();

async function checkManyDrafts(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, { viewport: { width: 1366, height: 650 } }),
    { page } = tab,
    nodes = readFileSync(join(setup.pages, "nodes.txt"), "utf8");
  await tab.load(`file://${setup.build}/site/playground.html`);
  await openExamples(page);
  await page.locator(".examples .popup button").nth(1).click();
  assert.doesNotMatch(await page.locator(".lesson-header").innerText(), /Edited/);
  await write(page, scriptOf("Mine"));
  await shows(page, ".lesson-header", "Edited");
  // The last list equals the first.
  for (let i = 0; i <= 21; i++) {
    const port = String(7000 + (i % 21));
    await paste(page, nodes.replaceAll(/:\d+@/g, `:${port}@`));
    await page.locator("dialog").waitFor({ state: "detached" });
  }
  await page.reload();
  await openExamples(page);
  assert.equal(await page.locator(".edit").count(), 21);
  assert.match(await edits(page, "Mine").innerText(), /\d:\d\d/);
  await edits(page, "Mine").scrollIntoViewIfNeeded();
  await tab.checkAccessibility("the earlier edits");
  page.once("dialog", (dialog) => void dialog.accept());
  await page
    .getByRole("button", { name: /^Delete/ })
    .first()
    .click();
  await openExamples(page);
  assert.equal(await page.locator(".edit").count(), 20);
  await page.getByRole("button", { name: /^Mine/ }).click();
  await shows(page, ".cm-content", 'title "Mine"');

  // Two tabs edit the same draft.
  const second = await tab.openAnother();
  await second.load(page.url());
  await shows(second.page, ".cm-content", 'title "Mine"');
  await write(page, scriptOf("First"));
  await write(second.page, scriptOf("Second"));
  await second.page.setViewportSize(PHONE.viewport!);
  await openExamples(second.page);
  await edits(second.page, "First").waitFor();
  await second.picture("earlier-edits-on-a-phone");
  await tab.close();
}

async function checkMoment(setup: Setup, hasEditor: boolean): Promise<void> {
  const [tab, friend] = [await Tab.create(setup), await Tab.create(setup)],
    { page } = tab;
  const passes = (seconds: number) => page.waitForFunction((at) => window.slotscope._page_time() > at, seconds);
  const now = () => page.evaluate(() => window.slotscope._page_time());
  await tab.open("free-play");
  await page.getByLabel("Actions for n3").click();
  await page.keyboard.press("c");
  await shows(page, ".sentence", /cut off/i);
  const during = Math.ceil((await now()) + 0.5);
  await passes(during);
  await page.getByRole("button", { name: /^Heal/ }).first().click();
  await passes((await now()) + 0.2);
  if (hasEditor) await press(page, "Script");
  if (hasEditor) await shows(page, ".cm-content", "isolate");
  await page.evaluate((at) => window.slotscope._page_seek(at), during);
  await page.waitForFunction((at) => window.slotscope._page_time() === at, during);
  await (hasEditor ? press : useMenu)(page, "Copy link");
  await shows(page, ".message", "It contains your actions");

  await friend.load(page.url());

  await friend.page.waitForFunction(
    (at) => window.slotscope._page_time() === at && window.slotscope._page_stands(),
    during,
  );
  await shows(friend.page, "#figure-description", /partition|cut off/i);
  await friend.picture(`linked-moment-${hasEditor}`);
  assert.doesNotMatch(await friend.page.locator("body").innerText(), /Your earlier actions/);
  for (const each of [tab, friend]) await each.close();
}

export async function testDrafts(setup: Setup): Promise<void> {
  await checkMoment(setup, false);
  await checkMoment(setup, true);
  await checkManyDrafts(setup);
}
