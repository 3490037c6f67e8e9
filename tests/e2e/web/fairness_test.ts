// fairness_test.ts -- no point is lost by accident, and a site with points states its rules and offers no answers.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { press, shows } from "./playground_test";
import { chooseFile } from "./restore_test";
import { serveSite } from "./site_server";
import { PHONE, type Setup, Tab } from "./tab";
import { awaitWarning, choose, confirmLink, finish, handIn, predict, reach, useMenu } from "./work_steps";

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const QUIZ = `title "Quiz"
cluster { primaries = 3, formed = true }
beat "Three primaries." --[[ a secret
  on two lines ]]
predict { "First -- or not?", choices = { "A", "B" }, answer = 2 } -- another secret
predict { "Second?", choices = { "A", "B" }, answer = 2 }
exercise { "count", question = "How many?", answer = 3 }
`;
const LINKS = `title "Links"
cluster { primaries = 3, formed = true }
beat "Three primaries."
predict { "Which?", choices = { "A", "B" }, answer = 2 }
beat "It is B."
`;
const COURSE = "# Week 1\n> Due on <b>Friday</b>.\nquiz.lua\nclient\n";

/** Two taps or clicks at one place of the screen, whatever the first brings there. */
async function pressTwice(page: Page, target: Locator, hasTouch: boolean): Promise<void> {
  const { x, y, width, height } = (await target.boundingBox())!,
    at = [x + width / 2, y + height / 2] as const;
  if (!hasTouch) return page.mouse.dblclick(...at, { delay: 40 });
  await page.touchscreen.tap(...at);
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  await page.touchscreen.tap(...at);
}

const forfeits = (page: Page): Promise<number> =>
  page.evaluate(() => Object.values<string>(localStorage).join().split('"solution"').length - 1);

async function checkDoublePress(setup: Setup, origin: string): Promise<void> {
  for (const [lesson, beat, hasTouch] of [
    ["13-a-slot-moves", 20, true],
    ["24-guarantees", 18, true],
    ["13-a-slot-moves", 20, false],
  ] as const) {
    const tab = await Tab.create(setup, hasTouch ? PHONE : LAPTOP),
      { page } = tab,
      [next, solve] = [page.locator("nav .next"), page.getByRole("button", { name: "Show me" })];
    await tab.load(`${origin}/${lesson}.html#beat=${beat}`);
    await confirmLink(page);
    await (hasTouch ? pressTwice(page, next, true) : next.click());
    await solve.waitFor();
    await page.reload(); // the second tap may have reached Show me, whose warning is still shown
    await solve.waitFor();
    await pressTwice(page, solve, hasTouch);
    await awaitWarning(page, "Press again to see the solution");
    await tab.picture(`show-me-${lesson}-${hasTouch ? "phone" : "laptop"}`);
    assert.equal(await forfeits(page), 0, lesson);

    await solve.click();
    await shows(page, ".content", "A solution:");
    assert.doesNotMatch(await page.locator(".content").innerText(), /Goal reached/);
    assert.equal(await forfeits(page), 1, lesson);
    await tab.close();
  }
}

async function checkTour(setup: Setup, origin: string): Promise<void> {
  const tab = await Tab.create(setup, LAPTOP),
    { page } = tab;
  await tab.load(`${origin}/tour-3.html`);
  await predict(page, "Why did", 1);
  await tab.load(`${origin}/tour-5.html`);
  await reach(page, "Redis never merges");
  await page.goto(origin);
  await shows(page, ".continue", "Start: Why a cluster?");
  await tab.picture("the-start-page-on-a-low-laptop");
  const { y, height } = (await page.locator(".continue").boundingBox())!;
  assert.ok(y + height <= LAPTOP.viewport.height, `the main button ends at ${y + height}`);
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes(" work "))), []);
  await tab.close();
}

/** A file from an end card or from release 1.4 has no place, but still leads to the lesson. */
async function checkPlace(setup: Setup, origin: string, folder: string): Promise<void> {
  const first = await Tab.create(setup);
  await first.load(`${origin}/13-a-slot-moves.html`);
  await predict(first.page, "which has moved. What is the reply?", 2);
  await useMenu(first.page, "All lessons");
  await shows(first.page, ".continue", /Continue at beat \d+: Moving one slot/);
  const place = await first.page.locator(".continue").innerText(),
    file = join(folder, await handIn(first.page, "Mia", folder));
  await first.close();
  const { lesson: _, ...withoutPlace } = JSON.parse(readFileSync(file, "utf8"));
  writeFileSync(join(folder, "old.json"), JSON.stringify(withoutPlace));
  for (const [path, expected] of [
    [file, place],
    [join(folder, "old.json"), "Continue: Moving one slot"],
  ] as const) {
    const tab = await Tab.create(setup);
    await tab.page.goto(origin);
    await chooseFile(tab.page, path);
    await shows(tab.page, ".continue", expected);
    await tab.close();
  }
}

/** Ann answers wrongly, resets, answers the first question, and reads the script. */
async function workAsAnn(setup: Setup, origin: string, files: string): Promise<string> {
  const tab = await Tab.create(setup, LAPTOP),
    { page } = tab;
  await page.goto(origin);
  await shows(page, ".rules", /Due on <b>Friday<\/b>\..*3 points.*first answer counts/s);
  await shows(page, ".course .points", "3 points");
  await tab.checkAccessibility("the rules");
  await page.locator(".continue").click();
  await predict(page, "First", 1);
  await useMenu(page, "All lessons");
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "Reset progress");
  await page.locator(".continue").click();
  await predict(page, "First -- or not?", 2);
  await useMenu(page, "Edit the script");
  await awaitWarning(page, "Open questions then earn no point");
  assert.equal(await page.locator(".cm-content").count(), 0);
  await useMenu(page, "Edit the script");
  await shows(page, ".cm-line:nth-child(6)", "Second?");
  await useMenu(page, "Close the editor");
  await predict(page, "Second?", 2);
  assert.equal(await finish(page), "1 of 3 points");
  await useMenu(page, "All lessons");
  const name = await handIn(page, "Ann", files);
  await tab.close();
  return join(files, name);
}

/** Ben and Cem give the same answers, but only Cem continues from Ann's file. */
async function workAs(setup: Setup, origin: string, files: string, name: string, copied?: string): Promise<void> {
  const tab = await Tab.create(setup, PHONE),
    { page } = tab;
  await page.goto(origin);
  await tab.picture("the-rules-on-a-phone");
  if (copied) await chooseFile(page, copied);
  if (copied) await shows(page, ".restore", "is restored");
  await tab.load(`${origin}/quiz.html`);
  if (!copied) await predict(page, "First", 2);
  if (!copied) await predict(page, "Second?", 2);
  await reach(page, "How many?");
  await page.locator(".field input").fill("3");
  await press(page, "Check");
  await finish(page);
  await useMenu(page, "All lessons");
  await shows(page, ".count", "1 of 1 lessons done");
  await shows(page, ".continue", /^Next:/);
  await handIn(page, name, files);
  await tab.close();
}

/** A link that shows an answer warns once, and then the answer counts as shown. */
async function checkLinks(setup: Setup, origin: string): Promise<void> {
  for (const [link, agrees, points] of [
    ["beat=3", false, 1],
    ["beat=3", true, 0],
    ["seed=2&beat=3", false, 1],
    ["seed=2&beat=3", true, 0],
  ] as const) {
    const tab = await Tab.create(setup, agrees ? LAPTOP : PHONE),
      { page } = tab,
      dialogs: string[] = [],
      hasSeed = link.startsWith("seed");
    page.on("dialog", (dialog) => {
      dialogs.push(dialog.message());
      void (agrees ? dialog.accept() : dialog.dismiss());
    });
    await tab.load(`${origin}/links.html#${link}`);
    if (!hasSeed || !agrees) {
      await awaitWarning(page, "The link leads past this question");
      await tab.picture(`a-link-${agrees ? "laptop" : "phone"}`);
      if (agrees) await page.locator("nav .next").click();
    }
    if (hasSeed && !agrees) await shows(page, ".message", "are not used");
    if (agrees) await shows(page, ".content", "It is B.");
    assert.equal(page.url().includes("seed=2"), hasSeed && agrees, link);
    await page.goto(origin);
    await tab.load(`${origin}/links.html#seed=1&beat=2`);
    await choose(page, 2);
    assert.equal(await finish(page), `${points} of 1 point`, link);
    assert.equal(dialogs.length, Number(hasSeed), link);
    await tab.close();
  }
}

/** Continue leaves a lesson that is done, even before its end. */
async function checkDoneLesson(setup: Setup, origin: string): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await tab.load(`${origin}/links.html`);
  await predict(page, "Which?", 2);
  await reach(page, "It is B.");
  await useMenu(page, "All lessons");
  await shows(page, ".continue", /Next:\s*Quiz/);
  await tab.close();
}

async function checkOtherWays(setup: Setup, folder: string): Promise<void> {
  writeFileSync(join(folder, "links.lua"), LINKS);
  writeFileSync(join(folder, "links.txt"), "quiz.lua\nlinks.lua\n");
  execFileSync(join(setup.build, "slotscope"), ["site", "links.txt", "-o", "links"], { cwd: folder });
  const server = await serveSite(join(folder, "links"), ["/"]);
  try {
    await checkLinks(setup, server.origin);
    await checkDoneLesson(setup, server.origin);
  } finally {
    server.close();
  }
}

async function checkHomework(setup: Setup, folder: string): Promise<void> {
  const files = join(folder, "handed-in"),
    read = (name: string): string => readFileSync(join(folder, name), "utf8");
  const slotscope = (...words: string[]): string =>
    execFileSync(join(setup.build, "slotscope"), words, { cwd: folder, encoding: "utf8" });
  writeFileSync(join(folder, "quiz.lua"), QUIZ);
  writeFileSync(join(folder, "course.txt"), COURSE);
  slotscope("site", "course.txt", "-o", "site");
  assert.doesNotMatch(read("site/quiz.html"), /secret/);
  const server = await serveSite(join(folder, "site"), ["/"]);
  try {
    const anns = await workAsAnn(setup, server.origin, files);
    await workAs(setup, server.origin, files, "Ben");
    await workAs(setup, server.origin, files, "Cem", anns);
  } finally {
    server.close();
  }
  slotscope("grade", "handed-in", "--course", "course.txt");
  assert.match(read("marks/Ann/marks.txt"), /reset 1 time\n.*The solution was shown before/s);
  assert.match(read("marks/marks.csv"), /shares saved work with Cem.*shares saved work with Ann/s);
  assert.doesNotMatch(read("marks/Cem/marks.txt"), /cop|Ann/);
  assert.doesNotMatch(read("marks/Ann/marks.txt"), /No answer|another edition/);
  assert.doesNotMatch(read("marks/Ben/marks.txt"), /copy|reset|another edition/);
}

/** The sample is from release 1.0, whose pages had the scripts with their comments. */
export async function testEarlierWork(setup: Setup): Promise<void> {
  const samples = join(setup.build, "../tests/scenarios/hand-ins"),
    folder = join(setup.pages, "earlier"),
    { records } = JSON.parse(readFileSync(join(samples, "format-1.slotscope.json"), "utf8"));
  const slotscope = (...words: string[]): string =>
    execFileSync(join(setup.build, "slotscope"), words, { cwd: folder, encoding: "utf8" });
  cpSync(samples, folder, { recursive: true });
  writeFileSync(join(folder, "course.txt"), "quiz.lua\nstore.lua\n");
  slotscope("site", "course.txt", "-o", "site");
  const server = await serveSite(join(folder, "site"), ["/"]),
    tab = await Tab.create(setup),
    { page } = tab;
  try {
    await page.goto(server.origin);
    await page.evaluate((all: { scenario: string }[]) => {
      for (const record of all) localStorage.setItem(`slotscope / work ${record.scenario}`, JSON.stringify(record));
    }, records);
    await tab.load(`${server.origin}/quiz.html`);
    await page.keyboard.press("End");
    await shows(page, ".work .points", "4 of 6 points");
    await useMenu(page, "All lessons");
    await shows(page, ".work .points", "6 of 8 points");
    await handIn(page, "Mia", join(folder, "in"));
    await tab.close();
  } finally {
    server.close();
  }
  assert.match(slotscope("grade", "in", "--course", "course.txt"), /on average 6\.0 of 8\.0/);
}

export async function testFairness(setup: Setup): Promise<void> {
  const folder = join(setup.pages, "fairness"),
    server = await serveSite(join(setup.build, "site"), ["/"]);
  mkdirSync(folder);
  try {
    await checkHomework(setup, folder);
    await checkOtherWays(setup, folder);
    await checkPlace(setup, server.origin, folder);
    await checkDoublePress(setup, server.origin);
    await checkTour(setup, server.origin);
  } finally {
    server.close();
  }
}
