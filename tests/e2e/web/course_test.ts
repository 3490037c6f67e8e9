// course_test.ts -- every beat of a lesson of the site, in five sizes of window. LESSONS has the names of the pages.
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { beatFaults, recordFigureTexts } from "./beat_faults";
import { LOW_PHONE, type Setup, Tab } from "./tab";
import { awaitWarning } from "./work_steps";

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

/** A folded branch is opened too. What the sentence names may be in either branch. */
async function checkBranches(tab: Tab, place: string, least: number): Promise<string[]> {
  const { page } = tab,
    folded = page.locator(".figure .folded:visible");
  const first = await page.evaluate(beatFaults, least);
  if ((await folded.count()) === 0) return [...first.faults, ...first.missing];
  const label = await folded.getAttribute("aria-label");
  await folded.click();
  await settle(page);
  assert.notEqual(await folded.getAttribute("aria-label"), label, `${place}: the folded branch does not open`);
  const second = await page.evaluate(beatFaults, least);
  return [...first.faults, ...second.faults, ...first.missing.filter((each) => second.missing.includes(each))];
}

/** On a low phone, every choice and move that can be taken is in view, and so is the correct answer. */
async function checkChoices(tab: Tab, what: string, faults: string[]): Promise<void> {
  const choices = tab.page.locator('.content :is(.choice, .move):is([aria-disabled="false"], .right)');
  await settle(tab.page);
  if ((await choices.count()) === 0) return;
  await tab.page.setViewportSize(LOW_PHONE.viewport!);
  await settle(tab.page);
  const hidden = await choices.evaluateAll((all) => {
    const fold =
      document.querySelector(".lesson > nav")!.getBoundingClientRect().top -
      document.querySelector(".lesson")!.scrollTop;
    return all.filter((each) => each.getBoundingClientRect().bottom > fold + 1).map((each) => each.textContent);
  });
  for (const text of hidden) faults.push(`${what}: "${text}" is out of view on a low phone`);
  await tab.picture(`${what} low`.replaceAll(/\W+/g, "-"));
}

async function checkState(tab: Tab, what: string, faults: string[]): Promise<void> {
  await checkChoices(tab, what, faults);
  for (const { least, ...size } of windows) {
    await tab.page.setViewportSize(size);
    await settle(tab.page);
    const place = `${what} at ${size.width}x${size.height}`;
    for (const fault of await checkBranches(tab, place, least)) faults.push(`${place}: ${fault}`);
    if (size.width < 900) await tab.checkTouchTargets(place);
    await tab.picture(place.replaceAll(/\W+/g, "-"));
  }
}

/** Proposes a try. If the turn then asks for a forecast, it gets one. */
async function checkForecast(tab: Tab, what: string, faults: string[]): Promise<void> {
  const { page } = tab,
    slider = page.locator(".content .slider input"),
    moves = page.locator('.content .move[aria-disabled="false"]'),
    choices = page.locator('.content .choice[aria-disabled="false"]');
  const before = await choices.count();
  if ((await slider.count()) > 0) {
    await slider.press("ArrowRight");
  } else if ((await moves.count()) > 0) {
    await moves.first().click();
    await page.getByRole("button", { name: /^Run$/ }).click();
  } else if (before > 0) {
    await choices.first().click();
  }
  await settle(page);
  if ((await choices.count()) <= before) {
    assert.doesNotMatch(what, /21-elections/, "its only turn must ask for a forecast");
    return;
  }
  await checkState(tab, `${what} forecast`, faults);
  await choices.last().click();
  await checkState(tab, `${what} tried`, faults);
  assert.equal(await choices.count(), before, `${what}: the forecast is not taken`);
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
    if ((await solve.count()) > 0) await checkForecast(tab, what, faults);
    const action = (await solve.count()) > 0 ? solve : choices.last();
    if ((await action.count()) > 0) {
      await action.click();
      await settle(page);
      if ((await page.locator(".content .warning", { hasText: "Press again" }).count()) > 0) {
        await awaitWarning(page, "Press again");
        await action.click();
      }
      await checkState(tab, `${what} answered`, faults);
    }
    const [, card = 0, cards = 0] = /^(\d+) of (\d+):/m.exec(await page.locator(".content").innerText()) ?? [];
    for (let i = Number(card); i < Number(cards); i++) {
      await page.locator("nav .next").click();
      await choices.last().click();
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
