// lesson_test.ts -- lesson mode in a page: by keyboard, by touch, in a frame, and from the addresses of earlier releases.
import assert from "node:assert/strict";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";
import { PHONE, type Setup, Tab } from "./tab";
import { awaitWarning } from "./work_steps";

const says = (page: Page | Frame, text: RegExp) => page.locator(".content", { hasText: text }).waitFor();
const isAt = (page: Page, beat: number) => page.waitForFunction((it) => window.slotscope._page_beat() === it, beat);
const buttonNamed = (page: Page | Frame, name: string | RegExp) => page.getByRole("button", { name });

/** Presses Tab until the control with this name has the focus. */
async function tabTo(page: Page, name: RegExp): Promise<void> {
  for (let i = 0; i < 30; i++) {
    await page.keyboard.press("Tab");
    const label = await page.evaluate(() => {
      const focused = document.activeElement!;
      return focused === document.body ? "" : (focused.ariaLabel ?? (focused.closest("label") ?? focused).textContent);
    });
    if (name.test(label ?? "")) return;
  }
  assert.fail(`Tab does not reach ${name}`);
}

async function swipe(page: Page, from: number, to: number): Promise<void> {
  const touch = await page.context().newCDPSession(page);
  await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: from, y: 640 }] });
  for (const x of [(from + to) / 2, to])
    await touch.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [{ x, y: 645 }] });
  // The finger rests before it lifts. Otherwise it starts a fling, and Chromium takes the next tap only to stop that.
  await page.waitForTimeout(150);
  await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
}

export async function testKeyboard(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await tab.open("beats");
  await says(page, /Three primaries share the slots\./);
  assert.equal(await page.locator(".sentence strong").innerText(), "slots");
  assert.match((await page.locator("#figure-description").textContent()) ?? "", /n1 owns slots 0 to 5460\./);
  assert.equal(await page.locator(".editor").count(), 0, "the script would reveal the answers");
  await tab.checkAccessibility("a beat");

  // A fault by hand, a repair, and the way back.
  await tabTo(page, /Actions for n2/);
  await page.keyboard.press("Enter");
  await buttonNamed(page, "Crash").waitFor();
  await tab.checkAccessibility("the menu of a node");
  await page.keyboard.press("Enter");
  await says(page, /n2.*crash/s);
  await page.locator(".panel", { hasText: "What happens" }).waitFor();
  await buttonNamed(page, "Pause and test repairs").click();
  await buttonNamed(page, /Restart n2/).waitFor();
  await tab.checkAccessibility("a paused lesson");
  await page.keyboard.press("Escape");
  await page.locator(".panel").waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  await says(page, /Three primaries share the slots/);

  // Each beat has an address, and an entry in the history.
  await page.keyboard.press("PageDown");
  await page.waitForURL(/#beat=2$/);
  await page.keyboard.press("ArrowRight");
  await says(page, /Which node takes over/);
  await page.goBack();
  await says(page, /^n1 crashes/);
  await page.goBack();
  await isAt(page, 1);
  await page.goForward();
  await page.goForward();
  await says(page, /Which node takes over/);
  assert.doesNotMatch((await page.locator("main").textContent()) ?? "", /election/);
  await page.keyboard.press("ArrowRight");
  await says(page, /Choose an answer, or skip the question/);
  await tab.checkAccessibility("a question");
  for (const key of ["a", "1", "2", "Enter", "1", "Enter"]) await page.keyboard.press(key);
  await says(page, /Its replica12 hands.*No node1 hand$/);
  await tab.picture("a-show-of-hands");
  await tabTo(page, /No node/);
  await page.keyboard.press("Space");
  await says(page, /Not quite\. The replica wins the election/);
  await tab.checkAccessibility("a verdict");

  // V opens Details on the run screen. Esc and a button return, and leave no entry in the history.
  await page.keyboard.press("PageDown");
  await says(page, /serves all slots again/);
  for (const leave of [
    () => page.keyboard.press("Escape").then(() => page.keyboard.press("Escape")),
    () => buttonNamed(page, "Back to the lesson").click(),
  ]) {
    await page.keyboard.press("v");
    await page.locator(".run-screen .panel").waitFor();
    await leave();
    await says(page, /serves all slots again/);
  }
  await page.goBack();
  await isAt(page, 3);
  await page.keyboard.press("End");
  await says(page, /What to remember.*A replica takes over.*Your work.*0 of 1 point/s);
  await page.keyboard.press("F10");
  await page.waitForFunction(() => getComputedStyle(document.body).color !== "rgb(236, 239, 243)");
  await tab.checkAccessibility("the end card in the light theme");
  await page.evaluate(() => location.assign("#beat=99"));
  await page.getByText("There is no beat 99: this lesson has 4.").waitFor();
  await isAt(page, 4);

  // With motion, the first key press only finishes it.
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await tab.open("second");
  const beat = await page.evaluate(() => {
    for (const key of ["Enter", "PageDown"])
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    return window.slotscope._page_beat();
  });
  assert.equal(beat, 2);
  await page.getByRole("button", { name: "Replay" }).evaluate((button: HTMLElement) => {
    button.click();
    button.click(); // pauses the replay
  });
  await page.getByRole("button", { name: "Resume" }).click();
  await page.getByRole("button", { name: "Replay" }).waitFor();
  await tab.close();
}

export async function testTurns(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await tab.open("turns", "#beat=2");
  await says(page, /The slider is at 1\./);
  await tabTo(page, /^count/);
  await page.keyboard.press("ArrowRight");
  await says(page, /The slider is at 2\./);
  await page.keyboard.press("End");
  await says(page, /Goal reached\. The slider is at 9\./);
  await tab.checkAccessibility("a slider");

  // A field takes letters that are otherwise keys.
  await page.keyboard.press("PageDown");
  await says(page, /The field holds a\./);
  await page.keyboard.type("V k:12");
  await page.keyboard.press("Backspace");
  await says(page, /Goal reached\. The field holds aV k:1\./);
  await tab.checkAccessibility("a field");

  await page.keyboard.press("PageDown");
  await says(page, /Crash both/);
  await page.keyboard.press("2");
  await page.keyboard.press("1");
  await page.getByRole("button", { name: "Run", exact: true, disabled: false }).waitFor(); // from the next frame on
  await tabTo(page, /^Run$/);
  await page.keyboard.press("Enter");
  await says(page, /Goal reached\. The moves were ba\./);
  await tab.checkAccessibility("a challenge");

  await page.keyboard.press("PageDown");
  await says(page, /How many primaries/);
  await tabTo(page, /^Your answer/);
  await page.keyboard.type("3");
  await page.keyboard.press("Enter");
  await says(page, /Correct\. <b>Three<\/b>\./);
  await tab.close();
}

/** Skipping gives up a point, so a finger that aims at Next must not reach it. */
async function checkSkip(tab: Tab): Promise<void> {
  const { page } = tab,
    skip = buttonNamed(page, "Skip the question");
  await tab.open("beats", "#beat=3");
  for (const viewport of [{ width: 1366, height: 768 }, { width: 844, height: 390 }, PHONE.viewport!]) {
    await page.setViewportSize(viewport);
    await buttonNamed(page, "Next").tap();
    await says(page, /Choose an answer, or skip the question/);
    const [above, below] = [(await skip.boundingBox())!, (await buttonNamed(page, "Next").boundingBox())!];
    assert.ok(below.y - above.y > viewport.height / 2 && above.x + above.width < viewport.width);
    await tab.picture(`skip-${viewport.width}`);
  }
  await skip.tap();
  await awaitWarning(page, "Press again to skip");
  await skip.tap();
  await says(page, /You have skipped/);
}

export async function testTouch(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, PHONE),
    { page } = tab;
  await tab.open("beats");
  await swipe(page, 300, 100);
  await says(page, /^n1 crashes/);
  await swipe(page, 100, 300);
  await says(page, /Three primaries/);
  await buttonNamed(page, "Actions for n3").tap();
  await buttonNamed(page, "Isolate").waitFor();
  await tab.checkTouchTargets("the menu of a node");
  await buttonNamed(page, "Isolate").tap();
  await says(page, /n3.*(cut off|isolated)/s);
  await tab.checkTouchTargets("a paused lesson");
  await tab.checkAccessibility("a paused lesson on a phone");
  await buttonNamed(page, "Back to the lesson").tap();
  await says(page, /Three primaries share the slots/);
  await page.getByLabel("Menu").tap();
  await tab.checkTouchTargets("the menu of the page");
  await checkSkip(tab);
  await tab.open("free-play");
  await buttonNamed(page, "More").tap();
  await buttonNamed(page, "Add a node").tap();
  await buttonNamed(page, "Actions for n7").waitFor();
  await tab.checkTouchTargets("free play");
  await page.getByLabel("Menu").tap();
  await page.getByRole("button", { name: "Script", exact: true }).tap();
  await page.locator(".cm-content", { hasText: /add_node/ }).waitFor();
  await tab.picture("script-on-a-phone");
  await tab.close();
}

/** The line of the manual, in a page that is as narrow as a phone and as wide as a blog. */
export async function testFrames(setup: Setup): Promise<void> {
  const manual = readFileSync(join(setup.build, "../docs/howto/site.md"), "utf8");
  const line = /<iframe[^>]*><\/iframe>/.exec(manual)?.[0].replace(/src="[^"]*"/, 'src="beats.html#beat=2"');
  assert.ok(line, "the manual has a line to copy");
  const head = '<!doctype html><meta name="viewport" content="width=device-width">';
  writeFileSync(join(setup.pages, "blog.html"), `${head}<body style="max-width:720px">${line}`);
  for (const options of [PHONE, {}]) {
    const tab = await Tab.create(setup, options),
      { page } = tab;
    await page.goto(`file://${setup.pages}/blog.html`);
    const frame = page.frames()[1]!,
      entries = await page.evaluate(() => history.length);
    await says(frame, /^n1 crashes/);
    assert.equal(await page.evaluate(() => document.activeElement?.tagName), "BODY", "the frame takes the focus");
    await buttonNamed(frame, "Next").click();
    await says(frame, /Which node takes over/);
    const overflow = await frame.evaluate(() =>
      [...document.querySelectorAll("html, .lesson, .content")].map((each) =>
        Math.max(each.scrollWidth - each.clientWidth, each.scrollHeight - each.clientHeight),
      ),
    );
    await tab.picture(`frame-${page.viewportSize()?.width}`);
    assert.deepEqual(overflow, [0, 0, 0], "the lesson fits its frame");
    assert.equal(await page.evaluate(() => history.length), entries);
    await tab.close();
  }
}

/** A page as `slotscope page --player ./` wrote it in 497e7bd, beside today's player. */
export async function testOldPages(setup: Setup): Promise<void> {
  const text = `local c = cluster { primaries = 3, node_timeout = setting("T", "5s") } c:create() say "Old." wait "60s"`;
  const run = { name: "old.lua", seed: "1", from: 0, settings: {}, text, title: "Old" };
  for (const file of ["player.js", "player.css"]) copyFileSync(join(setup.build, "web", file), join(setup.pages, file));
  writeFileSync(
    join(setup.pages, "old.html"),
    `<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>Old - Slotscope</title>
<link rel="stylesheet" href="player.css">\n</head>\n<body>
<script type="application/json" id="run">${JSON.stringify(run)}</script>\n<script src="player.js"></script>\n</body>\n</html>\n`,
  );
  const tab = await Tab.create(setup),
    { page } = tab;
  const opensAt = async (name: string, hash: string, seconds: number): Promise<void> => {
    await tab.open(name, hash);
    await page.waitForFunction(
      (at) => window.slotscope._page_time() === at && window.slotscope._page_stands(),
      seconds,
    );
    await isAt(page, 0);
  };
  await opensAt("old", "#t=19.5&seed=3&set=T:2s", 19.5);
  const { seed, settings } = await page.evaluate(() => {
    const { run } = window.slotscope.player.session;
    return { seed: String(run.seed), settings: [...run.settings] };
  });
  assert.deepEqual([seed, settings], ["3", [["T", "2s"]]]);
  await opensAt("beats", "#t=3.25", 3.25);
  await opensAt("from", "", 0.15);
  await tab.close();
}
