// zoom_test.ts -- the browser's zoom enlarges the text and the figures of every kind of page, and hides nothing.
import assert from "node:assert/strict";
import { join } from "node:path";
import { chromium, type Page } from "playwright-core";
import { recordFigureTexts } from "./beat_faults";
import { chromiumArguments, chromiumPath } from "./chromium";
import { PHONE, type Setup, Tab } from "./tab";

/** The address of each kind of page, and a text on it. Those without a figure follow. */
const WITH_FIGURE: [string, string][] = [
  ["tour-4.html#beat=9", ".content p"],
  ["09-anatomy-of-a-failover.html#beat=2", ".content p"],
  ["27-read-and-repair.html", ".terminal textarea"],
  ["free-play.html", ".content p"],
  ["playground.html", ".playground-bar .run"],
  ["index.html", "header p"],
];
const WITHOUT_FIGURE: [string, string][] = [
  ["04-hash-slots.html#beat=last", ".content .title"],
  ["exam.html", "#exam h1"],
  ["accessibility.html", "main p"],
];
const LESSON = WITH_FIGURE[1]!;
const SCREENS = [
  { width: 1366, height: 768 },
  { width: 1920, height: 1080 },
];
const TWICE = 1.85; // a run's nodes grow by 1.87, since the figure is rearranged for the width

/** The sizes of a text, and of the name n1 in the figure, in device px. */
async function measure(page: Page, [address, selector]: [string, string]): Promise<number[]> {
  await page.locator(selector).first().waitFor();
  const hasFigure = WITH_FIGURE.some(([it]) => it === address),
    figureTab = page.locator('.tabs [name="figure"]');
  if (await figureTab.isVisible()) await figureTab.click();
  if (hasFigure) await page.waitForFunction(() => window.figureTexts?.some(({ text }) => text === "n1"));
  return page.evaluate(
    async ([wanted, withFigure]) => {
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
      const text = Number.parseFloat(getComputedStyle(document.querySelector(wanted)!).fontSize) * devicePixelRatio;
      if (!withFigure) return [text];
      const canvas = document.querySelector<HTMLCanvasElement>(".figure canvas")!,
        stretch = (canvas.clientWidth * devicePixelRatio) / canvas.width;
      return [text, window.figureTexts.find((it) => it.text === "n1")!.size * stretch];
    },
    [selector, hasFigure] as const,
  );
}

function checkDoubled(before: number[], after: number[], what: string): void {
  const factors = after.map((size, i) => size / before[i]!);
  assert.ok(Math.min(...factors) >= TWICE, `${what}: the text and the figure grow by ${factors.join(" and ")}`);
}

/** Nothing needs scrolling sideways, and each control can be scrolled to a place where nothing covers it. */
async function checkReachable(page: Page, what: string): Promise<void> {
  const faults = await page.evaluate(() => {
    const wide = [...document.querySelectorAll("html, .playground, .lesson, .content")]
      .filter((each) => each.scrollWidth > each.clientWidth + 1)
      .map((each) => `too wide: ${each.tagName} ${each.className}`);
    const covered = [...document.querySelectorAll("button:not(.host, .folded), summary, a.button, .pill")]
      .filter((each) => each.checkVisibility({ visibilityProperty: true }))
      .filter((each) => {
        each.scrollIntoView({ block: "center" });
        const { left, right, top, bottom } = each.getBoundingClientRect();
        return ![left + 4, right - 4].every((x) => each.contains(document.elementFromPoint(x, (top + bottom) / 2)));
      });
    return [...wide, ...covered.map((each) => `cut off or covered: ${each.textContent || each.ariaLabel}`)];
  });
  assert.deepEqual(faults, [], what);
}

async function open(page: Page, setup: Setup, [address]: [string, string]): Promise<void> {
  await page.goto("about:blank");
  await page.goto(`file://${join(setup.build, "site", address)}`);
}

/** Firefox divides the sizes of the window and the screen by the zoom, and multiplies devicePixelRatio by it. */
async function testAsFirefox(setup: Setup, { width, height }: { width: number; height: number }): Promise<void> {
  const half = { width: width / 2, height: height / 2 },
    usual = await Tab.create(setup, { viewport: { width, height } }),
    zoomed = await Tab.create(setup, { viewport: half, deviceScaleFactor: 2 });
  for (const { page } of [usual, zoomed]) await page.addInitScript(recordFigureTexts);
  const isFirst = width === SCREENS[0]!.width;
  for (const kind of isFirst || process.env.THOROUGH ? [...WITH_FIGURE, ...WITHOUT_FIGURE] : [LESSON]) {
    const what = `${kind[0]} at 200% of ${width}`;
    for (const { page } of [usual, zoomed]) await open(page, setup, kind);
    checkDoubled(await measure(usual.page, kind), await measure(zoomed.page, kind), what);
    if (isFirst && kind === LESSON) await zoomed.checkAccessibility(what);
    await checkReachable(zoomed.page, what);
  }
  await open(usual.page, setup, LESSON);
  const before = await measure(usual.page, LESSON),
    tools = await usual.page.context().newCDPSession(usual.page);
  await tools.send("Emulation.setDeviceMetricsOverride", {
    ...half,
    screenWidth: half.width,
    screenHeight: half.height,
    deviceScaleFactor: 2,
    mobile: false,
  });
  checkDoubled(before, await measure(usual.page, LESSON), "a lesson that is zoomed later");
  for (const tab of [usual, zoomed]) await tab.close();
}

/** Sets Chromium's own zoom, as its page of settings does. */
async function testInChromium(setup: Setup): Promise<void> {
  const profile = await chromium.launchPersistentContext("", {
    executablePath: chromiumPath(),
    args: [...chromiumArguments, "--window-size=1920,1080", "--screen-info={1920x1080}"],
    viewport: null,
    reducedMotion: "reduce",
  });
  try {
    const [settings, page] = [await profile.newPage(), await profile.newPage()];
    const setZoom = async (zoom: number): Promise<void> => {
      await settings.evaluate(`chrome.settingsPrivate.setDefaultZoom(${zoom})`);
      await page.waitForFunction((it) => devicePixelRatio === it, zoom);
    };
    await settings.goto("chrome://settings/appearance");
    await page.addInitScript(recordFigureTexts);
    await open(page, setup, LESSON);
    const before = await measure(page, LESSON);
    await setZoom(2);
    checkDoubled(before, await measure(page, LESSON), "Chromium, zoomed later");
    await page.reload();
    checkDoubled(before, await measure(page, LESSON), "Chromium, loaded zoomed");
    await page.keyboard.press("ArrowDown");
    await page.waitForFunction(() => document.querySelector(".lesson")!.scrollTop > 0);
    assert.equal(await page.evaluate(() => window.slotscope._page_beat()), 2, "Down only scrolls");
    await setZoom(1);
    assert.deepEqual(await measure(page, LESSON), before);
  } finally {
    await profile.close();
  }
}

export async function testZoom(setup: Setup): Promise<void> {
  for (const screen of SCREENS) await testAsFirefox(setup, screen);
  await testInChromium(setup);
  const dense = { deviceScaleFactor: 2, screen: { width: 1440, height: 900 } };
  for (const options of [
    { ...dense, viewport: { width: 1440, height: 800 } },
    { ...dense, viewport: { width: 720, height: 450 } },
    { ...PHONE, deviceScaleFactor: 3 },
  ]) {
    const tab = await Tab.create(setup, options);
    await open(tab.page, setup, LESSON);
    const hidden = await tab.page.locator(".lesson").evaluate((it) => it.scrollHeight - it.clientHeight);
    assert.equal(hidden, 0, `a dense screen at 100% scrolls: ${JSON.stringify(options)}`);
    await tab.close();
  }
}

/** WCAG's reflow, which is 400% of 1280 x 1024, and the smallest frame that the manual names. */
export async function testReflow(setup: Setup): Promise<void> {
  const narrow = await Tab.create(setup, { viewport: { width: 320, height: 256 }, deviceScaleFactor: 4 });
  await narrow.page.addInitScript(recordFigureTexts);
  for (const kind of [...WITH_FIGURE, ...WITHOUT_FIGURE]) {
    await open(narrow.page, setup, kind);
    await measure(narrow.page, kind);
    await checkReachable(narrow.page, `${kind[0]} at 320 px`);
  }
  await narrow.close();
  const small = await Tab.create(setup, { viewport: { width: 640, height: 400 } });
  for (const name of ["beats", "partition", "free-play"]) {
    await small.open(name);
    await checkReachable(small.page, `${name} at 640 x 400`);
  }
  await small.close();
}
