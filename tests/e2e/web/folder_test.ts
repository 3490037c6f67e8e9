// folder_test.ts -- the result folders of a sweep, of drills and of odds in a page, by keyboard alone.
import assert from "node:assert/strict";
import { shows } from "./playground_test";
import { type Setup, Tab } from "./tab";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

async function openRunAndReturn(tab: Tab, title: string): Promise<void> {
  const { page } = tab;
  await page.keyboard.press("Enter");
  await page.locator(".run-screen").waitFor();
  await page.getByRole("button", { name: "Results", exact: true }).waitFor();
  await tab.picture("folder-run");
  await page.keyboard.press("Escape");
  await shows(page, "h1", title);
}

async function checkDuring(tab: Tab): Promise<void> {
  const { page } = tab;
  await tab.open("during");
  await shows(page, ".lesson-header", "3 faults, 2 seeds each");
  await shows(page, "#figure-description", "The source crashes (n1) at");
  await tab.checkAccessibility("a drill during an operation");
  await page.keyboard.press("ArrowLeft");
  await shows(page, ".row.chosen", "The tool is killed");
  await shows(page, "#figure-description", "The tool is killed at");
  for (let i = 0; i < 3; i++) await page.keyboard.press("PageDown");
  const isAtEnd = await page
    .locator(".content")
    .evaluate((it) => it.scrollTop + it.clientHeight >= it.scrollHeight - 1);
  assert.ok(isAtEnd, "the keys do not reach the last text");
  await openRunAndReturn(tab, "Drill of");
  await shows(page, ".row.chosen", "The tool is killed");
}

async function checkDrill(tab: Tab): Promise<void> {
  await tab.open("drill");
  await shows(tab.page, ".content", "After repair");
  await tab.checkAccessibility("a drill");
  await tab.page.keyboard.press("c");
  await shows(tab.page, ".message", "slotscope run");
  await openRunAndReturn(tab, "Drill of");
}

async function checkSweep(tab: Tab): Promise<void> {
  const { page } = tab;
  await tab.open("sweep");
  await shows(page, ".content", "median");
  await tab.checkAccessibility("a sweep");
  const before = await page.locator(".content .title").textContent();
  await page.keyboard.press("ArrowLeft");
  await page.waitForFunction((old) => document.querySelector(".content .title")!.textContent !== old, before);
  await openRunAndReturn(tab, "Sweep of");
  for (const name of ["Open the run", "Details", "Results"])
    await page.getByRole("button", { name, exact: true }).press("Enter");
  await shows(page, "h1", "Sweep of");
}

async function checkOdds(tab: Tab): Promise<void> {
  await tab.open("odds");
  await shows(tab.page, ".content .title", "n5 freezes");
  await shows(tab.page, "#figure-description", "to 100%");
  await tab.checkAccessibility("an odds curve");
  await tab.picture("folder-odds");
  await openRunAndReturn(tab, "Odds of");
}

export async function testFolders(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, LAPTOP);
  await checkDuring(tab);
  await checkDrill(tab);
  await checkSweep(tab);
  await checkOdds(tab);
  await tab.close();
}
