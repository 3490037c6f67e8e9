// browser.ts -- a page in a real browser: it shows a lesson, and mouse, keys and console do what they do in the window.
//   node browser.mjs PAGES [FOLDER]      PAGES has the pages that browser.sh writes; FOLDER gets pictures
import assert from "node:assert/strict";
import { join, resolve } from "node:path";
import axe from "axe-core";
import { launch } from "./chromium";

const [, , pages = "", folder] = process.argv;
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
const problems: string[] = [];
page.on("pageerror", (error) => problems.push(error.message));
page.on("request", (request) => {
  if (!/^(file|data|blob|about):/.test(request.url())) problems.push(`it asks ${request.url()}`);
});

async function open(name: string, hash = ""): Promise<void> {
  await page.goto("about:blank");
  await page.goto(`file://${resolve(pages)}/${name}.html${hash}`);
  await page.waitForFunction(() => window.slotscope?._page_time() >= 0);
}

await open("lesson");
const time = () => page.evaluate(() => window.slotscope._page_time());
const words = () => page.locator(".words").innerText();
const picture = async (name: string) => folder && page.screenshot({ path: join(folder, `${name}.png`) });
const canvas = page.locator("canvas.picture");

async function reach(seconds: number): Promise<void> {
  await page.evaluate((at) => {
    location.hash = `#t=${at}`;
  }, seconds);
  await page.waitForFunction((at) => Math.abs(window.slotscope._page_time() - at) < 3, seconds);
}

/** Where a node stands: the view knows its places by name. */
async function nodeAt(name: string): Promise<{ x: number; y: number }> {
  const box = await canvas.boundingBox();
  const at = await page.evaluate((node) => window.slotscope.player.dashboard.placeOf(node), name);
  assert.ok(box && at, `${name} is on the stage`);
  return { x: box.x + at.x, y: box.y + at.y };
}

/** A point of the lesson screen, which is laid out for 1280x720 and centred in the canvas. */
async function lessonPoint(x: number, y: number): Promise<[number, number]> {
  const box = (await canvas.boundingBox())!,
    scale = Math.min(box.width / 1280, box.height / 720);
  return [box.x + box.width / 2 + (x - 640) * scale, box.y + box.height / 2 + (y - 360) * scale];
}

/** WCAG 2.1 AA, as far as a program can judge it. */
async function isAccessible(what: string): Promise<void> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() =>
    (window as unknown as { axe: typeof axe }).axe.run(document, {
      runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"],
    }),
  );
  assert.deepEqual(
    violations.map((each) => `${each.id}: ${each.help} (${each.nodes[0]?.target})`),
    [],
    what,
  );
}

await reach(11);
await picture("running");
await isAccessible("the page");

// A click chooses a node, K kills it.
const n2 = await nodeAt("n2");
await page.mouse.click(n2.x, n2.y);
await page.keyboard.press("k");
await page.waitForFunction(() =>
  /n2\s*has been down/.test(document.querySelector<HTMLElement>(".words")?.textContent ?? ""),
);
await picture("killed");

// R starts it again; a wall is drawn by mouse between two nodes.
await page.keyboard.press("r");
await page.waitForFunction(() => /n2\s*is a/.test(document.querySelector<HTMLElement>(".words")?.textContent ?? ""));
const [a, b] = [await nodeAt("n1"), await nodeAt("n5")];
const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 },
  across = { x: (b.y - a.y) / 2, y: (a.x - b.x) / 2 };
await page.mouse.move(middle.x - across.x, middle.y - across.y);
await page.mouse.down();
await page.mouse.move(middle.x + across.x, middle.y + across.y, { steps: 5 });
await picture("wall");
await page.mouse.up();

// A command at the console of a node.
await page.keyboard.press("9");
await page.keyboard.type("CLUSTER MYID");
await page.keyboard.press("Enter");
await page.waitForTimeout(1000);
await picture("console");
await page.keyboard.press("Escape");

// Back in time, and a question is answered.
const before = await time();
await page.keyboard.press("Home");
assert.ok((await time()) < before, "Home goes back");

// A mistake in the script is told at its line, and the picture stays.
await page.locator(".cm-content").click();
await page.keyboard.press("Control+End");
await page.keyboard.type("\nlocal = 3");
await page.keyboard.press("Control+Enter");
assert.ok(await canvas.isVisible());
assert.match(await page.locator(".status").innerText(), /Error in line \d+: .*name/);
assert.match(await words(), /n1/);

// The page can be saved with the script as it is now, and plays again.
const [saved] = await Promise.all([
  page.waitForEvent("download"),
  page.getByRole("button", { name: "Save as a file" }).click(),
]);
await saved.saveAs(join(pages, "saved.html"));
await open("saved");
assert.match(await page.locator(".cm-content").innerText(), /A scenario without beats/);
assert.match(await page.locator(".status").innerText(), /Error in line/, "the mistake is still in it");

// Texts of a scenario are texts.
await open("hostile");
assert.match(await page.title(), /^<\/title><\/script><img/);
assert.match(await words(), /<\/script><img/);
assert.equal(await page.evaluate(() => document.body.dataset.broken), undefined);

// A trace plays, and has no script.
await open("trace");
await reach(15);
await picture("trace");
assert.equal(await page.locator(".editor").count(), 0);

// A lesson with beats opens in lesson mode. With reduced motion, each key press is one beat.
const beat = () => page.evaluate(() => window.slotscope._page_beat());
const says = (text: RegExp) => page.locator(".words", { hasText: text }).waitFor({ state: "attached" });
await page.emulateMedia({ reducedMotion: "reduce" });
await open("beats");
await says(/Three primaries share the slots\./);
assert.ok(await page.locator(".editor").isHidden(), "the script would reveal the answers");
await picture("beat");
await isAccessible("lesson mode");
await page.keyboard.press("PageDown");
assert.equal(await beat(), 2);
await page.keyboard.press("PageDown");
await says(/Which node takes over/);
assert.doesNotMatch(await words(), /election/);
await page.keyboard.press("2");
await says(/The replica wins the election/);
await picture("verdict");

// A click on Next; V opens the dashboard and returns; the link names the beat.
await page.mouse.click(...(await lessonPoint(1180, 670)));
await says(/serves all slots again/);
await page.keyboard.press("v");
await says(/n1\s*has been down/);
await page.keyboard.press("v");
await page.getByRole("button", { name: "Copy link" }).click();
assert.match(page.url(), /#beat=4&seed=1$/);

// An edited script runs again at the same beat.
await page.getByRole("button", { name: "Show script" }).click();
await page.locator(".cm-content").click();
await page.keyboard.press("Control+Enter");
assert.equal(await beat(), 4);
await picture("script");

// Without reduced motion, the first key press only finishes the motion.
await page.emulateMedia({ reducedMotion: "no-preference" });
await open("second");
await page.evaluate(() => {
  for (const key of ["Enter", "PageDown"]) document.activeElement?.dispatchEvent(new KeyboardEvent("keydown", { key }));
});
assert.equal(await beat(), 2);
for (const [name, hash, want] of [
  ["beats", "#beat=3", 3],
  ["beats", "#t=0", 0],
  ["from", "", 0],
] as const) {
  await open(name, hash);
  assert.equal(await beat(), want, `${name}${hash}`);
}
await open("beats", "#beat=99");
assert.match(await page.locator(".status").innerText(), /There is no beat 99: this lesson has 4\./);

// The learner's turn: a slider follows a drag, a field takes letters that are otherwise keys, and moves are clicked.
await open("turns", "#beat=2");
await says(/The slider is at 1\./);
await page.mouse.move(...(await lessonPoint(145, 578)));
await page.mouse.down();
await page.mouse.move(...(await lessonPoint(520, 578)), { steps: 3 });
await says(/The slider is at 5\./);
await page.mouse.move(...(await lessonPoint(1000, 500)), { steps: 3 });
await page.mouse.up();
await says(/The slider is at 9\./);
await picture("slider");
await open("turns", "#beat=3");
await says(/The field holds a\./);
await page.keyboard.type("V k:12");
await page.keyboard.press("Backspace");
await says(/The field holds aV k:1\./);
await picture("field");
await open("turns", "#beat=4");
await says(/Crash both/);
for (const x of [255, 108, 1015]) await page.mouse.click(...(await lessonPoint(x, 578)), { delay: 50 });
await says(/The moves were ba\./);
await picture("challenge");

// On a phone the question is asked beside the nodes, and a thumb answers it.
await page.setViewportSize({ width: 844, height: 390 });
await open("beats");
assert.equal(await beat(), 0, "a phone plays a lesson in the dashboard");
await open("lesson");
await reach(120.2);
await page.locator(".question button").first().click();
await page.waitForFunction(() => document.querySelector(".question button:disabled"));
await picture("phone");
await isAccessible("the page on a phone");
// Found and measured in one step: the page replaces its buttons while the run plays.
const sizes = await page.evaluate(() =>
  Array.from(document.querySelectorAll("button"))
    .filter((each) => each.getClientRects().length > 0)
    .map((each) => each.getBoundingClientRect().height),
);
assert.ok(sizes.length > 0, "a phone has buttons");
for (const size of sizes) assert.ok(size >= 44, `a button of ${size} px is too small for a thumb`);
assert.deepEqual(problems, []);
console.log("page: all is as in the window");
await browser.close();
