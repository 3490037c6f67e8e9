// homework_test.ts -- from a course file to the grades. Three students do the homework on its site and hand it in, and
// `slotscope grade` gives the points that their end cards have shown. HOMEWORK=FOLDER keeps all files.
// Without THOROUGH=1, only the student who reloads takes part.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { press, shows } from "./playground_test";
import { serveSite } from "./site_server";
import { LOW_PHONE, type Setup, Tab } from "./tab";
import { enter, row } from "./terminal_steps";
import { awaitWarning, choose, finish, handIn, predict, reach, useMenu } from "./work_steps";

const COURSE =
  "# Week 3: slots\n\n## Lessons\n4\n13\n\n## Practice\n25\ntakeover.lua | Which node replaces a primary\n";
const NODES = [0, 1, 2, 3, 4, 5].map((i) => `127.0.0.1:700${i}`).join(" ");

interface Student {
  name: string;
  file: string;
  errs: boolean; // in about half of the questions, on a phone
  reloads: boolean;
  points: number[];
}

interface Results {
  score: number;
  tests: { name: string; score: number; max_score: number }[];
}

const MAXIMA = [8, 9, 5, 1];
const STUDENTS: Student[] = [
  { name: "Mia Berg", file: "Mia-Berg", errs: false, reloads: false, points: MAXIMA },
  { name: "Zo\u00eb O'Neil", file: "Zo\u00eb-O-Neil", errs: true, reloads: false, points: [4, 5, 2, 0] },
  { name: "Li Wei", file: "Li-Wei", errs: false, reloads: true, points: [7, 9, 5, 1] },
].filter(({ reloads }) => reloads || process.env.THOROUGH);

/** Each digit is the choice for one card. */
async function answerCards(page: Page, choices: string): Promise<void> {
  for (const [i, choice] of [...choices].entries()) {
    if (i > 0) await page.locator(".lesson > nav .next").click();
    await choose(page, Number(choice));
  }
}

export async function doHashSlots({ page }: Tab, { errs, reloads }: Pick<Student, "errs" | "reloads">): Promise<void> {
  await predict(page, "what share gets a new slot", errs || reloads ? 1 : 2);
  if (reloads) await page.reload(); // which does not undo the wrong answer
  await predict(page, "read of the tagged name", 1);
  await reach(page, "Invent a new key");
  if (errs) {
    await press(page, "Show me");
    await awaitWarning(page, "Press again");
    await press(page, "Show me");
  }
  await page.locator(".field input").fill("{cart:mia}:card");
  await shows(page, ".content", errs ? "earns no point" : "Goal reached");
  await reach(page, "Are the two keys in the same slot?");
  await answerCards(page, errs ? "11111" : "12211");
}

async function doSlotMove(tab: Tab, { errs, reloads }: Student): Promise<void> {
  const { page } = tab;
  await predict(page, "which has moved. What is the reply?", 2);
  await predict(page, "where is it sent?", errs ? 1 : 3);
  await reach(page, "Order the five commands");
  if (errs) {
    await choose(page, 1);
    await press(page, "Run");
    await shows(page, ".content", "refused the keys");
    await press(page, "Try again");
  }
  for (const move of [5, 3, 1, 4, 2]) await choose(page, move);
  await press(page, "Run");
  await shows(page, ".content", "Goal reached");
  await reach(page, "What is the reply to each request?");
  await answerCards(page, errs ? "1214" : "1234");
  if (reloads) await page.reload();
  await finish(page);
  await shows(page, ".work", "2 cards left");
  await tab.checkAccessibility(`the end card on a ${errs ? "phone" : "laptop"}`);
  await tab.checkTouchTargets("the end card");
  const [card, buttons] = [
    await page.locator(".work").boundingBox(),
    await page.locator(".lesson > nav").boundingBox(),
  ];
  assert.ok(card!.y + card!.height <= buttons!.y, "the work is seen without scrolling");
  if (errs) return;
  await press(page, "Finish: Exercise");
  await answerCards(page, "32");
}

async function nextGoal(page: Page, name: string): Promise<void> {
  await press(page, "Next goal");
  await shows(page, ".goals [aria-current]", name);
  await page.getByRole("button", { name: "Hint", exact: true }).waitFor();
}

async function doLab(tab: Tab, { errs, reloads }: Student): Promise<void> {
  const { page } = tab;
  await enter(
    page,
    `redis-cli --cluster create ${NODES} --cluster-replicas 1 --cluster-yes`,
    "All 16384 slots covered",
  );
  await nextGoal(page, "Store a key");
  await enter(page, "redis-cli -c -p 7000 set cart:mia tea");
  await nextGoal(page, "Follow MOVED");
  if (errs) {
    await useMenu(page, "Your work");
    await page.locator(".work").waitFor();
    return tab.checkAccessibility("the work of an unfinished lab");
  }
  if (reloads) {
    await page.reload();
    await row(page, "set cart:mia tea").waitFor();
    await shows(page, ".goals [aria-current]", "Follow MOVED");
  }
  await enter(page, "redis-cli -p 7000 set cart:zoe mug", "MOVED");
  await enter(page, "redis-cli -p 7001 set cart:zoe mug");
  await nextGoal(page, "Two keys");
  await enter(page, "redis-cli -c -p 7000 mset user:{zoe} Zoe cart:{zoe} mug");
  await nextGoal(page, "Survive a crash");
  await enter(page, "redis-cli -p 7000 debug segfault");
  await shows(page, ".content", "has replaced");
  await enter(page, "redis-cli -c -p 7001 get cart:mia", '"tea"');
  await press(page, "Finish");
  await page.locator(".work").waitFor();
  await tab.picture("the-end-card-of-a-lab");
}

const doOwnLesson = ({ page }: Tab, { errs }: Student) => predict(page, "Which node takes over?", errs ? 2 : 1);
const sum = (numbers: number[]): number => numbers.reduce((a, b) => a + b);
const numbersIn = (text: string): number[] => text.match(/\d+/g)!.map(Number);

async function doHomework(setup: Setup, student: Student, address: string, folder: string): Promise<void> {
  const tab = await Tab.create(
      setup,
      student.errs ? { ...LOW_PHONE, colorScheme: "light" } : { viewport: { width: 1280, height: 720 } },
    ),
    { page } = tab;
  const expected = student.points.map((points, i) => [points, MAXIMA[i]]);
  await page.goto(address);
  for (const [i, work] of [doHashSlots, doSlotMove, doLab, doOwnLesson].entries()) {
    await page.locator(".course a").nth(i).click();
    await work(tab, student);
    assert.deepEqual(numbersIn(await finish(page)), expected[i], `${student.name}: ${work.name}`);
    await useMenu(page, "All lessons");
  }
  await shows(page, ".start .work .points", `${sum(student.points)} of ${sum(MAXIMA)} points`);
  assert.deepEqual((await page.locator(".course .points").allInnerTexts()).map(numbersIn), expected);
  assert.equal(await page.locator(".count").innerText(), `${student.errs ? 2 : 4} of 4 done`);
  await shows(page, ".continue", student.errs ? "Moving one slot" : "Hand in your work");
  assert.equal(await handIn(page, student.name, folder), `${student.file}-Week-3-slots.slotscope.json`);
  await tab.checkAccessibility(`the start screen of ${student.file}`);
  await page.evaluate(() => {
    document.querySelector(".course a")!.setAttribute("data-questions", "0");
    dispatchEvent(new Event("pageshow"));
  });
  await shows(page, ".course .points", "The questions have changed");
  await tab.close();
}

export async function testHomework(setup: Setup): Promise<void> {
  const folder = process.env.HOMEWORK ?? join(setup.pages, "homework");
  const slotscope = (...words: string[]) =>
    execFileSync(join(setup.build, "slotscope"), words, { cwd: folder, encoding: "utf8" });
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "course.txt"), COURSE);
  copyFileSync(join(setup.pages, "beats.lua"), join(folder, "takeover.lua"));
  slotscope("site", "course.txt", "-o", "site");
  const server = await serveSite(join(folder, "site"), ["/week-3/"]);
  try {
    for (const student of STUDENTS)
      await doHomework(setup, student, `${server.origin}/week-3/`, join(folder, "handed-in"));
  } finally {
    server.close();
  }
  slotscope("grade", "handed-in", "--course", "course.txt", "-o", "marks");
  for (const { name, points } of STUDENTS) {
    const { score, tests } = JSON.parse(readFileSync(join(folder, "marks", name, "results.json"), "utf8")) as Results;
    const graded = ["04-", "13-", "25-", "takeover"].map((scenario) =>
      tests.filter((test) => test.name.startsWith(scenario)),
    );
    assert.deepEqual(
      graded.map((marks) => sum(marks.map((mark) => mark.score))),
      points,
      name,
    );
    assert.deepEqual(
      graded.map((marks) => sum(marks.map((mark) => mark.max_score))),
      MAXIMA,
      name,
    );
    assert.equal(score, sum(points), name);
  }
}
