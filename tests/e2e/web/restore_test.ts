// restore_test.ts -- work that the browser may delete: the warning, the download, and "Continue from a file".
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";
import { press, shows } from "./playground_test";
import { serveSite } from "./site_server";
import { PHONE, type Setup, Tab } from "./tab";
import { enter, row } from "./terminal_steps";
import { finish, handIn, predict, reach, useMenu } from "./work_steps";

const QUIZ = `title "Quiz"
cluster { primaries = 3, formed = true }
for _, name in ipairs { "First", "Second", "Third" } do
  beat "Three primaries."
  predict { name .. " question?", choices = { "A", "B" }, answer = 2 }
end
beat "The end."
`;
const SEVEN_DAYS = /may delete your work.*seven days/;

interface Course {
  setup: Setup;
  folder: string;
  address: string;
  grade(folder: string): string;
}

const stored = (page: Page): Promise<[string, string][]> =>
  page.evaluate(() =>
    Object.entries<string>(localStorage)
      .filter(([key]) => key.includes(" work "))
      .sort(),
  );

/** On the start screen, or in the menu of a lesson's frame. */
export async function chooseFile(page: Page, path: string, lesson?: Frame): Promise<void> {
  await lesson?.getByLabel("Menu").locator("visible=true").click();
  const [picker] = await Promise.all([
    page.waitForEvent("filechooser"),
    (lesson ?? page.locator(".restore")).getByRole("button", { name: "Continue from a file" }).click(),
  ]);
  await picker.setFiles(path);
}

async function storeKey(page: Page, key: string): Promise<void> {
  await enter(page, `redis-cli -c -p 7000 set ${key} 1`);
  await page.getByRole("button", { name: key === "a" ? "Next goal" : "Finish", exact: true }).waitFor();
}

/** Answers two questions and meets one goal. Returns the path of the file. */
async function beginWork({ setup, folder, address }: Course): Promise<string> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await page.goto(`${address}quiz.html`);
  await predict(page, "First", 2);
  await predict(page, "Second", 2);
  await useMenu(page, "All lessons");
  await page.locator(".course a").nth(1).click();
  await storeKey(page, "a");
  await useMenu(page, "All lessons");
  await shows(page, ".start .work", SEVEN_DAYS);
  const name = await handIn(page, "Zo\u00eb", join(folder, "first"));
  await tab.close();
  return join(folder, "first", name);
}

async function checkWrongFiles({ folder }: Course, page: Page, file: string): Promise<void> {
  const text = readFileSync(file, "utf8"),
    before = await stored(page);
  const cases: [string, string, RegExp][] = [
    ["photo.png", "\x89PNG", /photo.png is not a hand-in file/],
    ["cut.json", text.slice(0, -40), /cut.json is damaged/],
    ["newer.json", text.replace('"format":1', '"format":2'), /newer version/],
    ["edited.json", text.replace('"choice":2', '"choice":1'), /edited.json is damaged or was edited/],
    ["other.json", text.replace("Zo\u00eb", "<b>Ben</b>"), /from <b>Ben<\/b>, but this browser has the name Zo/],
    ["odd.json", text.replace('"records":[', '"records":[null,'), /odd.json is damaged/],
    ["empty.json", JSON.stringify({ ...JSON.parse(text), records: [] }), /only work on other lessons/],
  ];
  for (const [name, contents, message] of cases) {
    writeFileSync(join(folder, name), contents);
    await chooseFile(page, join(folder, name));
    await shows(page, ".restore .failed", message);
    assert.deepEqual(await stored(page), before, name);
  }
}

/** As after Safari has deleted everything. The new file continues the old one, so the teacher may get both. */
async function checkEmptyBrowser(course: Course, file: string): Promise<void> {
  const tab = await Tab.create(course.setup, PHONE),
    { page } = tab;
  await page.goto(course.address);
  await chooseFile(page, file);
  await shows(page, ".restore", "Your work on 2 lessons is restored");
  await shows(page, ".work .points", "3 of 5 points");
  await page.locator(".restore").scrollIntoViewIfNeeded();
  await tab.checkAccessibility("restored work on a phone");
  await tab.checkTouchTargets("the start screen");
  await checkWrongFiles(course, page, file);
  await page.locator(".course a").nth(1).click();
  await row(page, "set a 1").waitFor();
  await press(page, "Next goal");
  await storeKey(page, "b");
  await useMenu(page, "All lessons");
  await chooseFile(page, file);
  await shows(page, ".restore", "already has that work");
  await handIn(page, "Zo\u00eb", join(course.folder, "first", "later"));
  assert.match(course.grade("first"), /1 student, on average 4\.0 of 5\.0/);
  await tab.close();
}

/** The browser has the third answer and the second goal, which the file lacks, and has skipped the rest. */
async function checkMerge(course: Course, file: string): Promise<void> {
  const tab = await Tab.create(course.setup),
    { page } = tab;
  await page.goto(`${course.address}quiz.html`);
  await predict(page, "First", 1);
  await predict(page, "Third", 2);
  await tab.load(`${course.address}store.html#beat=2`);
  await storeKey(page, "b");
  await useMenu(page, "All lessons");
  await chooseFile(page, file);
  await shows(page, ".course .points", "Open it to add up its points");
  const merged = await stored(page);
  await chooseFile(page, file);
  await shows(page, ".restore", "already has that work");
  assert.deepEqual(await stored(page), merged);
  await page.locator(".restore").scrollIntoViewIfNeeded();
  await tab.checkAccessibility("merged work on a laptop");
  await handIn(page, "Zo\u00eb", join(course.folder, "merged"));
  assert.match(course.grade("merged"), /on average 5\.0 of 5\.0/);
  for (const [i, shown] of [".content", ".terminal-row"].entries()) {
    await page.locator(".course a").nth(i).click();
    await page.locator(shown).first().waitFor();
    await useMenu(page, "All lessons");
  }
  await shows(page, ".work .points", "5 of 5 points");
  await tab.close();
}

/** The teacher has changed a question. Work on the old one must not displace that on the new one. */
async function checkOtherQuestions(course: Course, file: string): Promise<void> {
  const tab = await Tab.create(course.setup),
    { page } = tab;
  await page.goto(`${course.address}changed.html`);
  await predict(page, "New", 2);
  await reach(page, "Second");
  await Promise.all([page.waitForEvent("load"), chooseFile(page, file, page.mainFrame())]);
  await shows(page, ".message", /different editions of: Quiz.*rest of the file/);
  assert.equal(await finish(page), "1 of 3 points");
  await shows(page, ".work .storage", "may delete it");
  await tab.load(`${course.address}quiz.html`);
  assert.equal(await finish(page), "2 of 3 points");
  await tab.close();
}

/** A frame may have a storage of its own, so each lesson can take its part of the file. */
async function checkFrame(course: Course, file: string): Promise<void> {
  const tab = await Tab.create(course.setup),
    { page } = tab;
  await page.goto(`${course.address}platform.html`);
  const frame = page.frames()[1]!;
  await chooseFile(page, file, frame);
  await frame.locator(".message", { hasText: "Your work on 1 lesson is restored" }).waitFor();
  await predict(frame, "Third", 2);
  await page.keyboard.press("End");
  await frame.locator(".work", { hasText: /may be lost when you leave.*3 of 3 points/ }).waitFor();
  await tab.picture("the-end-card-in-a-frame");
  await tab.close();
}

/** Storage is requested with the first answer, and a download can still be read after the click. */
async function checkGrantAndDownload({ setup, folder, address }: Course): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await page.addInitScript(() => {
    if (location.protocol === "about:") return;
    navigator.storage.persist = async () => Boolean(Object.assign(document.body.dataset, { asked: "yes" }));
    document.addEventListener("DOMContentLoaded", () => {
      const create = URL.createObjectURL;
      URL.createObjectURL = (blob) => Object.assign(document.body.dataset, { file: create(blob) }).file;
    });
  });
  await tab.load(`${address}free-play.html#crash=n2`);
  await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.endsWith("work free-play")));
  assert.equal(await page.locator("body[data-asked]").count(), 0, "Firefox would prompt a visitor who only plays");
  await tab.load(`${address}quiz.html`);
  assert.equal(await page.locator("body[data-asked]").count(), 0);
  await predict(page, "First", 2);
  await page.locator("body[data-asked]").waitFor();
  await finish(page);
  assert.equal(await page.locator(".work .storage").innerText(), "saved in this browser");
  await handIn(page, "Mia", join(folder, "granted"));
  assert.match(await page.evaluate(async () => (await fetch(document.body.dataset.file!)).text()), /"student":"Mia"/);
  await useMenu(page, "All lessons");
  await shows(page, ".start .work .points", "1 point");
  assert.doesNotMatch(await page.locator(".work").innerText(), SEVEN_DAYS);
  await tab.close();
}

export async function testRestore(setup: Setup): Promise<void> {
  const folder = join(setup.pages, "restore");
  const slotscope = (...words: string[]): string =>
    execFileSync(join(setup.build, "slotscope"), words, { cwd: folder, encoding: "utf8" });
  mkdirSync(join(folder, "changed"), { recursive: true });
  writeFileSync(join(folder, "quiz.lua"), QUIZ);
  writeFileSync(join(folder, "changed/quiz.lua"), QUIZ.replace("First", "New"));
  copyFileSync(join(setup.build, "../tests/scenarios/hand-ins/store.lua"), join(folder, "store.lua"));
  writeFileSync(join(folder, "course.txt"), "# Week 1\nquiz.lua\nstore.lua\n");
  slotscope("site", "course.txt", "-o", "site");
  slotscope("page", "changed/quiz.lua", "-o", "site/changed.html");
  writeFileSync(join(folder, "site/platform.html"), '<iframe src="quiz.html" width="1280" height="720"></iframe>');
  const server = await serveSite(join(folder, "site"), ["/"]);
  const grade = (files: string): string => slotscope("grade", files, "--course", "course.txt", "-o", `${files}-marks`);
  const course = { setup, folder, address: `${server.origin}/`, grade };
  try {
    const file = await beginWork(course);
    for (const check of [checkEmptyBrowser, checkMerge, checkOtherQuestions, checkFrame]) await check(course, file);
    await checkGrantAndDownload(course);
  } finally {
    server.close();
  }
}
