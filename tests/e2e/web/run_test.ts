// run_test.ts -- the run screen in a page: mouse, finger and keys do what they do in the window.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";
import { press, shows } from "./playground_test";
import { LOW_PHONE, PHONE, type Setup, Tab } from "./tab";
import { CLIPBOARD, enter, paste } from "./terminal_steps";
import { confirmLink } from "./work_steps";

type Point = { x: number; y: number };

const time = (page: Page): Promise<number> => page.evaluate(() => window.slotscope._page_time());
const describes = (page: Page, text: string | RegExp) => shows(page, "#figure-description", text);
const canHeal = (page: Page, can: boolean) =>
  page.getByRole("button", { name: "Heal" }).waitFor({ state: can ? "visible" : "detached" });
const nextFrames = (page: Page) =>
  page.evaluate(async () => {
    for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
  });

async function reach(page: Page, seconds: number): Promise<void> {
  await page.evaluate((at) => location.assign(`#t=${at}`), seconds);
  await page.waitForFunction((at) => window.slotscope._page_time() === at && window.slotscope._page_stands(), seconds);
}

async function centerOf(page: Page, name: string): Promise<Point> {
  const box = (await page.getByLabel(`Actions for ${name}`).boundingBox())!;
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Returns the ends of a line that passes between the first shard of free play and the second. */
async function lineAfterFirstShard(page: Page): Promise<[Point, Point]> {
  const [n1, n2, n4] = [await centerOf(page, "n1"), await centerOf(page, "n2"), await centerOf(page, "n4")],
    x = (n1.x + n2.x) / 2;
  return [
    { x, y: n4.y + 40 },
    { x, y: n1.y - 20 },
  ];
}

/** Drags the mouse through the points, and keeps its button pressed. */
async function drag(page: Page, [first, ...others]: Point[]): Promise<void> {
  await page.mouse.move(first!.x, first!.y);
  await page.mouse.down();
  for (const { x, y } of others) await page.mouse.move(x, y, { steps: 5 });
}

/** Undo replays the run over several frames. Until then, the picture stays as it was and takes no gestures. */
async function undoCut(page: Page, undo: () => Promise<void>): Promise<void> {
  const notice = page.locator(".content", { hasText: "Your last action is undone" });
  await notice.waitFor({ state: "detached" });
  await undo();
  await notice.waitFor();
  await canHeal(page, false);
}

async function checkFaults(tab: Tab): Promise<void> {
  const { page } = tab;
  await tab.open("lesson");
  await reach(page, 11);
  await tab.checkAccessibility("the run screen");
  for (const [key, state] of [
    ["k", "n2 is down"],
    ["r", /^(?!.*n2 is down)/s],
  ] as const) {
    await page.getByLabel("Actions for n2").click();
    await page.keyboard.press(key);
    await describes(page, state);
  }
  await page.keyboard.press("t");
  await enter(page, "redis-cli -h n2 cluster myid", /^"[0-9a-f]/);
  await page.keyboard.press("Escape");
  const before = await time(page);
  await page.keyboard.press("Home");
  await page.waitForFunction((at) => window.slotscope._page_time() < at, before);

  // Texts of a scenario are texts.
  await tab.open("hostile");
  assert.match(await page.title(), /^<\/title><\/script><img/);
  await page.getByRole("button", { name: "Next" }).click();
  await shows(page, ".sentence", "</script><img");
  assert.equal(await page.evaluate(() => document.body.dataset.broken), undefined);

  // A trace plays, and has no script.
  await tab.open("trace");
  await reach(page, 15);
  await page.getByLabel("Menu").click();
  await page.getByRole("button", { name: "Copy link" }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Edit the script" }).count(), 0);
}

async function checkGestures(tab: Tab): Promise<void> {
  const { page } = tab;
  await tab.open("free-play");
  await canHeal(page, false);
  await drag(page, await lineAfterFirstShard(page));
  await shows(page, ".sentence", /Cut off .*n1.* and .*n4/);
  await tab.picture("cut");
  await page.mouse.up();
  await canHeal(page, true);
  await undoCut(page, () => page.keyboard.press("Control+z"));
  await drag(page, await lineAfterFirstShard(page));
  await page.mouse.up();
  await canHeal(page, true);
  await undoCut(page, () => page.keyboard.press("Meta+z"));

  // A loop that begins and ends on the button of a node does not open its menu.
  const [n3, n6] = [await centerOf(page, "n3"), await centerOf(page, "n6")];
  await drag(page, [n3, { x: n6.x - 90, y: n6.y }, { x: n6.x, y: n6.y + 70 }, { x: n6.x + 90, y: n6.y }, n3]);
  await shows(page, ".sentence", /Cut off .*n6/);
  await page.mouse.up();
  await canHeal(page, true);
  assert.equal(await page.locator(".run-menu button").count(), 0);
  await undoCut(page, () => press(page, "Undo"));

  // Slots are carried from the bar above the nodes onto a node.
  const n2 = (await page.getByLabel("Actions for n2").boundingBox())!;
  await drag(page, [{ x: n2.x + n2.width / 2, y: n2.y - n2.height * 0.7 }, await centerOf(page, "n3")]);
  await shows(page, ".content", "Drag them onto a primary");
  await page.keyboard.press("Escape");
  await page.mouse.up();

  // Slots are carried from the map of Details onto a node.
  await press(page, "Details");
  await press(page, "Slots");
  const map = (await page.locator(".panel canvas").boundingBox())!;
  await nextFrames(page);
  await drag(page, [
    { x: map.x + 60, y: map.y + 70 },
    { x: map.x + 100, y: map.y + 76 },
  ]);
  await page.mouse.up();
  await shows(page, ".content", "Drag them onto a primary");
  await drag(page, [{ x: map.x + 80, y: map.y + 73 }, await centerOf(page, "n3")]);
  await page.mouse.up();
  await page.getByRole("button", { name: "Undo", disabled: false }).waitFor();
  await shows(page, ".chapters", /move|migrat|reshard/i);
}

async function checkSetup(tab: Tab): Promise<void> {
  const { page } = tab;
  const start = async (shards: string): Promise<void> => {
    await page.getByRole("button", { name: /^\d+ shards/ }).click();
    await page.getByRole("button", { name: shards, exact: true }).first().click();
    await tab.checkAccessibility("the setup");
    await press(page, "Start");
    await shows(page, ".setup", `${shards} shards`);
  };
  await tab.open("free-play");
  await press(page, "Add a node");
  await page.getByLabel("Actions for n7").waitFor();
  await start("5");
  await page.getByLabel("Actions for n10").waitFor();
  assert.match(page.url(), /set=primaries:5$/);
  await page.reload();
  await page.getByLabel("Actions for n10").waitFor();
  await start("3");
  assert.doesNotMatch(page.url(), /set=/);
  await page.waitForFunction((at) => window.slotscope._page_time() > at + 3, await time(page));
  assert.equal(await page.getByLabel("Actions for n7").count(), 0, "the earlier actions are replayed");

  // The default replaces a setting that the page was made with.
  await tab.open("five-shards");
  await start("3");
  await page.reload();
  await shows(page, ".setup", "3 shards");
}

async function checkDetails(tab: Tab): Promise<void> {
  const { page } = tab,
    picture = () => nextFrames(page).then(() => page.locator(".panel canvas").screenshot());
  await tab.open("lesson", "#t=11");
  await shows(page, ".clock", "11.0 s");
  await press(page, "Details");
  await page.locator(".panel button.row", { hasText: /^n3/ }).click();
  await shows(page, ".panel .title", /n3 primary/);
  await shows(page, ".panel .row", /^n1 +primary.*answered/);
  await tab.checkAccessibility("Details");
  await press(page, "Events");
  await page.getByRole("img", { name: "Events" }).hover();

  // Fractions of the wheel add up to a notch, and a sideways turn does nothing.
  const before = await picture();
  for (let i = 0; i < 5; i++) await page.mouse.wheel(100, 0);
  for (let i = 0; i < 3; i++) await page.mouse.wheel(0, -25);
  assert.ok(before.equals(await picture()), "less than a notch scrolls the list");
  await page.mouse.wheel(0, -25);
  assert.ok(!before.equals(await picture()), "a notch does not scroll the list");

  // A click on an event goes to its time.
  await page.locator(".panel canvas").click({ position: { x: 200, y: 90 } });
  await page.waitForFunction(() => window.slotscope._page_time() !== 11);

  await page.keyboard.press("Escape");
  await page.locator(".panel").waitFor({ state: "detached" });
}

/** Free play writes its scenario into the playground's editor, and a link carries it. */
async function checkScript(tab: Tab): Promise<void> {
  const { page } = tab;
  await tab.open("free-play");
  await page.getByLabel("Actions for n2").click();
  await page.keyboard.press("k");
  await describes(page, "n2 is down");
  await press(page, "Script");
  await shows(page, ".cm-content", /c\.n2:kill\(\)\s*wait "/);
  await page.getByLabel("Actions for n3").click();
  await page.keyboard.press("c");
  await shows(page, ".cm-content", "isolate { c.n3 }");
  await tab.picture("script");
  await page.locator(".times .cm-gutterElement", { hasText: /^4 s$/ }).click();
  await page.waitForFunction(() => window.slotscope._page_time() === 4 && window.slotscope._page_stands());
  await press(page, "Copy link");
  await shows(page, ".message", "It contains your actions");

  await page.reload();
  await shows(page, ".status", "my-run.lua");
  await shows(page, ".cm-content", "isolate { c.n3 }");
  await shows(page, ".chapters", "n2 crashes");
}

async function checkKeys(tab: Tab): Promise<void> {
  const { page } = tab;
  await tab.open("beats");
  await page.keyboard.press("F1");
  await shows(page, "dialog", /Keys: A lesson.*Previous beat/);
  await tab.open("lesson", "#t=11");
  await shows(page, ".clock", "11.0 s");
  await page.keyboard.press("F1");
  await shows(page, "dialog", /Keys: A run.*Ctrl\+ZUndo.*EscGo back one level/);
  assert.doesNotMatch(await page.locator("dialog").innerText(), /Quit/);
  await tab.checkAccessibility("the keys");
  await page.keyboard.press("Escape");

  // The key of D on a Russian keyboard.
  await page.locator("main").dispatchEvent("keydown", { key: "\u0432", code: "KeyD" });
  await page.getByRole("region", { name: "Details" }).waitFor();

  // A note takes letters that are otherwise keys, and pasted text.
  await page.keyboard.type("yqab ");
  await paste(page, "pasted");
  await shows(page, ".sentence", "Note: qab pasted");
  await page.keyboard.press("Escape");

  // The question for a branch is drawn as in the window.
  await page.keyboard.press("f");
  await page.locator(".drawn").waitFor();
  await tab.picture("what-if");
  await press(page, "Back");
  await page.locator(".run-screen").waitFor();
}

/** A finger draws a cut only after Cut has been pressed. */
async function checkPhone(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, PHONE),
    { page } = tab,
    touch = await page.context().newCDPSession(page);
  const draw = async (): Promise<void> => {
    const [from, to] = await lineAfterFirstShard(page);
    await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [from] });
    for (const y of [(from.y + to.y) / 2, to.y])
      await touch.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [{ x: to.x, y }] });
    await page.waitForTimeout(150);
    await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await nextFrames(page);
  };
  await tab.open("free-play");
  await draw();
  await page.getByRole("button", { name: "Cut" }).tap();
  await page.locator(".cutting").waitFor();
  await draw();
  await canHeal(page, true);

  // A note focuses a field, so that the keyboard opens. That keyboard edits the field, and sends no keys but Enter.
  await page.getByRole("button", { name: "More" }).tap();
  await page.locator(".run-menu").getByRole("button", { name: "Add a note" }).tap();
  await shows(page, ".sentence", "Note:");
  for (const text of ["teh", "the cut"]) await page.locator("input:focus").fill(text);
  await shows(page, ".sentence", "Note: the cut");
  await page.keyboard.press("Enter");
  await page.locator("input:focus").waitFor({ state: "detached" });
  assert.equal(await page.evaluate(() => window.slotscope._page_edits_text()), 0);

  await page.getByRole("button", { name: "Details" }).tap();
  const [sheet, stage] = [await page.locator(".panel").boundingBox(), await page.locator(".figure").boundingBox()];
  assert.ok(sheet!.y >= stage!.y + stage!.height, "Details is not below the stage");
  await tab.checkTouchTargets("Details on a phone");
  await tab.close();
}

/** Returns the places of the permanent controls and of the figure, the caption's sizes, and what is cut off or covered. */
const measure = (frame: Frame) =>
  frame.evaluate(() => {
    const all = (selector: string) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility());
    const isWhole = (each: Element): boolean => {
      const { left, right, top, bottom } = each.getBoundingClientRect();
      const ends = [left + 3, right - 3].map((x) => document.elementFromPoint(x, (top + bottom) / 2));
      return top >= 0 && bottom <= innerHeight && ends.every((end) => each.contains(end));
    };
    const figure = document.querySelector(".figure")!.getBoundingClientRect();
    return {
      buttons: all(".header-buttons button, nav button, .play").map((each) => each.getBoundingClientRect().toJSON()),
      share: (figure.width * figure.height) / (innerWidth * innerHeight),
      sizes: [...new Set(all(".content > p:not(.unseen)").map((each) => getComputedStyle(each).fontSize))],
      hidden: [
        ...all(":is(.controls, nav) button").filter((each) => !isWhole(each)),
        ...all("html, .lesson, .content").filter(
          (each) => each.scrollWidth > each.clientWidth || each.scrollHeight > each.clientHeight + 1,
        ),
      ].map((each) => each.outerHTML.slice(0, 120)),
    };
  });

/** A laptop's browser shows both halves of a comparison, and a phone shows the one that the sentence is about. */
async function checkComparison(setup: Setup): Promise<void> {
  const laptops = [
    { width: 1280, height: 600 },
    { width: 1366, height: 650 },
    { width: 1536, height: 730 },
    { width: 1600, height: 770 },
  ];
  for (const options of [...laptops.map((viewport) => ({ viewport })), PHONE]) {
    const tab = await Tab.create(setup, options);
    await tab.load(`file://${setup.build}/site/24-guarantees.html#beat=13`);
    await confirmLink(tab.page);
    await shows(tab.page, ".unseen", 'One outcome is "Raft"');
    const description = await tab.page.locator(".unseen", { hasText: "One outcome" }).textContent();
    assert.equal(description!.includes("hidden behind a button"), options === PHONE, JSON.stringify(options));
    await tab.close();
  }
}

/** In every step, a run fills a small frame, a phone and a projector, and its controls stay where they are. */
export async function testShapes(setup: Setup): Promise<void> {
  await checkComparison(setup);
  for (const [width, height] of [
    [640, 400],
    [390, 664],
    [1024, 768],
  ] as const) {
    const tab = await Tab.create(setup, width < height ? LOW_PHONE : { viewport: { width, height } }),
      { page } = tab;
    const embed = async (source: string): Promise<Frame> => {
      writeFileSync(
        join(setup.pages, "framed.html"),
        '<!doctype html><meta name="viewport" content="width=device-width"><body style="margin:0">' +
          `<iframe src="${source}" width="${width}" height="${height}" style="display:block;border:0"></iframe>`,
      );
      await page.goto(`file://${setup.pages}/framed.html`);
      await page.frames()[1]!.locator("nav .next").waitFor();
      return page.frames()[1]!;
    };
    const lesson = await measure(await embed("beats.html"));
    assert.deepEqual(lesson.hidden, [], `a lesson at ${width} px`);
    assert.ok(lesson.share > 0.45, `a lesson's figure has ${lesson.share} of ${width} px`);

    const frame = await embed("partition.html"),
      first = await measure(frame);
    assert.ok(first.share > 0.45, `the stage has ${first.share} of ${width} px`);
    for (let step = 1; ; step++) {
      await nextFrames(page);
      const isEnd = (await frame.locator("nav .next").innerText()) === "Replay",
        now = await measure(frame);
      await tab.picture(`shape-${width}-${step}`);
      const expected = { ...first, sizes: [first.sizes[0]], hidden: [], share: isEnd ? now.share : first.share };
      assert.deepEqual(now, expected, `step ${step} at ${width} px`);
      assert.ok(isEnd ? step > 6 : step < 40, `the run has ${step} steps`);
      if (isEnd) break;
      await frame.locator("nav .next").click();
    }
    await tab.close();
  }
}

export async function testRun(setup: Setup): Promise<void> {
  for (const check of [checkFaults, checkGestures, checkSetup, checkDetails, checkScript, checkKeys]) {
    const tab = await Tab.create(setup, { ...CLIPBOARD, reducedMotion: "no-preference" });
    await check(tab);
    await tab.close();
  }
  await checkPhone(setup);
}
