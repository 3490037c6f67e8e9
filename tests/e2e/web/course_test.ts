// course_test.ts -- every beat of a lesson of the site, in five sizes of window. LESSONS has the names of the pages.
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { beatFaults, recordFigureTexts } from "./beat_faults";
import { type Setup, Tab } from "./tab";

/** `least` is the smallest text that a figure may have there, in CSS px. */
const windows = [
  { width: 1366, height: 768, least: 16 },
  { width: 1920, height: 970, least: 16 },
  { width: 820, height: 1180, least: 16 },
  { width: 390, height: 844, least: 14 },
  { width: 844, height: 390, least: 12.5 },
];

/** Waits until a try has been computed, and the frame after it has been painted. */
async function settle(page: Page): Promise<void> {
  await page.evaluate(async () => {
    do {
      for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    } while (document.querySelector(".content")?.textContent?.includes("Simulating"));
  });
}

async function checkState(tab: Tab, what: string, faults: string[]): Promise<void> {
  for (const { least, ...size } of windows) {
    await tab.page.setViewportSize(size);
    await settle(tab.page);
    const place = `${what} at ${size.width}x${size.height}`;
    for (const fault of await tab.page.evaluate(beatFaults, least)) faults.push(`${place}: ${fault}`);
    if (size.width < 900) await tab.checkTouchTargets(place);
    await tab.picture(place.replaceAll(/\W+/g, "-"));
  }
}

/** A question is also answered, and a turn is also solved. */
async function checkLesson(tab: Tab, name: string, faults: string[]): Promise<void> {
  const { page } = tab;
  for (let beat = 1; ; beat++) {
    const what = `${name} beat ${String(beat).padStart(2, "0")}`;
    await checkState(tab, what, faults);
    if ((await page.locator(".lesson.end").count()) > 0) return;
    const solve = page.locator(".lesson .button", { hasText: /^Show (me|the answer)$/ }),
      choices = page.locator('.content .choice[aria-disabled="false"]');
    const action = (await solve.count()) > 0 ? solve : choices.last();
    if ((await action.count()) > 0) {
      await action.click();
      await checkState(tab, `${what} answered`, faults);
    }
    await page.locator("nav .next").click();
    await page.waitForFunction((next) => window.slotscope._page_beat() === next, beat + 1);
  }
}

export async function testCourse(setup: Setup): Promise<void> {
  const names = process.env.LESSONS?.trim().split(/\s+/) ?? [],
    faults: string[] = [];
  assert.ok(names.length > 0, "LESSONS names no page");
  const tab = await Tab.create(setup);
  await tab.page.addInitScript(recordFigureTexts);
  for (const name of names) {
    await tab.load(`file://${process.env.SITE ?? `${setup.build}/site`}/${name}.html`);
    await checkLesson(tab, name, faults);
  }
  assert.ok(faults.length === 0, faults.join("\n"));
  await tab.close();
}
