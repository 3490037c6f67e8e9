// exam_test.ts -- the exam of the site, taken on a phone and graded by the native program.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { BrowserContextOptions, Page } from "playwright-core";
import { shows } from "./playground_test";
import { PHONE, type Setup, Tab } from "./tab";
import { useMenu } from "./work_steps";

const TRUTH = /n6 cannot replicate/; // of seed 7
const EARLIER_RECORD =
  "seed 107\ninfo n1\nnodes n1\nnodes n5\ncause 2\ntry c.n5:plug_in()\nrepair c.n5:plug_in() c.n6:plug_in()\n";

export async function testExam(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, PHONE),
    { page } = tab;
  const says = (id: string, text: RegExp) => page.locator(`#${id}`, { hasText: text }).waitFor();
  const buttonNamed = (name: string | RegExp) => page.getByRole("button", { name });
  const script = page.getByRole("textbox", { name: "Your repair" });
  await page.goto(`file://${setup.build}/site/exam.html#seed=7`);
  await says("alarm", /03:02:00.*Requests fail/);
  assert.doesNotMatch(await page.content(), /NOREPLICAS/);
  page.once("dialog", (dialog) => void dialog.accept());
  await buttonNamed("Start again").tap();
  await says("header", /attempt 2/);
  await page.getByLabel("Your name").fill("Mia <b>/Berg");
  await buttonNamed("NODES of n1").tap();
  await says("answer", /n1 at 03:02:00.*myself/s);
  await says("reports", /n1 says: replicano failure flags/);
  await buttonNamed(/log in/).tap();
  assert.ok(await buttonNamed("Submit the diagnosis").isDisabled());
  await page.getByRole("region", { name: "Diagnosis" }).getByRole("button", { name: "n6" }).tap();
  await buttonNamed("Submit: n6 cannot log in").press("Enter");
  await says("score", /diagnosisgraded at the end/);
  await says("alarm", /% of requests fail.*Client error: NOREPLICAS/);

  // Mistakes cost nothing.
  const points = await page.locator("#score .title").innerText();
  for (const [text, problem] of [
    ["c.n1:restart(", /<eof>|end of/],
    ["c.n1:restart()\n.\n", /line 2 has only a dot/],
    ["x".repeat(2000), /too long/],
  ] as const) {
    await script.fill(text);
    await buttonNamed("Try it on a copy").tap();
    await says("problem", problem);
  }
  assert.equal(await page.locator("#score .title").innerText(), points);
  await script.fill("c.n1:restart() -- <b>text</b>");
  await buttonNamed("Try it on a copy").tap();
  await says("results", /Trial 1.*<b>text<\/b>.*never/s);

  await script.fill('redis-cli -h n6 CONFIG SET masterauth ""');
  const before = await page.locator("#exam").innerText();
  await page.reload();
  await says("results", /Trial 1/);
  assert.equal(await page.locator("#exam").innerText(), before);
  assert.doesNotMatch(await page.content(), TRUTH);
  await tab.checkAccessibility("the exam");
  await tab.checkTouchTargets("the exam");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport!.width);

  await buttonNamed("Apply the repair").press("Enter");
  await buttonNamed("Confirm and finish").waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await says("debriefing", TRUTH);
  await says("results", /Appliedc\.n6:call/);
  await says("debriefing", /taught in the lab/);
  await tab.checkAccessibility("the debriefing");
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#submit").tap()]);
  const [record, marks] = [join(setup.pages, "student", download.suggestedFilename()), join(setup.pages, "marks")];
  await download.saveAs(record);
  execFileSync(join(setup.build, "slotscope"), ["grade", record, "--seed", "7", "-o", marks]);
  assert.equal(download.suggestedFilename(), "Mia-b-Berg-exam-7.txt");
  const score = Number(
    /^Mia <b>\/Berg,(\d+),.*rules 2; attempt 2/m.exec(readFileSync(join(marks, "marks.csv"), "utf8"))?.[1],
  );
  assert.ok(score >= 60, `the repair earns only ${score} points`);
  await says("debriefing", new RegExp(`: ${score} of 100 points, passed`));

  await buttonNamed("Replay the night").tap();
  await page.waitForFunction(() => window.slotscope?._page_time() >= 175);

  // An exam that version 1.0 has stored keeps its rules and its points.
  await page.evaluate(
    (text) => localStorage.setItem(`slotscope ${new URL(".", location.href).pathname} exam 107`, text),
    EARLIER_RECORD,
  );
  await page.goto("about:blank");
  await page.goto(`file://${setup.build}/site/exam.html#seed=107`);
  await says("debriefing", /: 93 of 100 points, passed/);
  await tab.close();
}

const control = (page: Page, name: string | RegExp) => page.getByRole("button", { name });

async function openExam(setup: Setup, page: Page): Promise<void> {
  await page.goto(`file://${setup.build}/site/exam.html#seed=7`);
  await shows(page, "#alarm", "points left");
}

async function diagnose(page: Page): Promise<void> {
  await control(page, /log in/).click();
  await page.getByRole("region", { name: "Diagnosis" }).getByRole("button", { name: "n6" }).click();
  await control(page, "Submit: n6").click();
  await shows(page, "#score", "graded at the end");
}

/** Neither an empty repair nor a double click costs anything, and a misspelt command shows the server's error. */
async function checkSlips(setup: Setup, options: BrowserContextOptions): Promise<void> {
  const tab = await Tab.create(setup, options),
    { page } = tab,
    apply = control(page, "Apply the repair");
  await openExam(setup, page);
  assert.doesNotMatch((await apply.getAttribute("class"))!, /primary/);
  await diagnose(page);
  await control(page, "Try it on a copy").click();
  await shows(page, "#problem", "the repair is empty");
  await apply.scrollIntoViewIfNeeded();
  const { x, y, width, height } = (await apply.boundingBox())!;
  // Two single clicks, as a browser may report two taps.
  for (let i = 0; i < 2; i++) await page.mouse.click(x + width / 2, y + height / 2, { delay: 100 });
  await shows(page, "#buttons", "The repair is empty. This ends the exam.");
  await shows(page, "#alarm", "98 points left");
  await control(page, "Cancel").scrollIntoViewIfNeeded();
  await tab.checkAccessibility(`the exam's confirmation at ${options.viewport!.width}`);

  await page.getByRole("textbox", { name: "Your repair" }).fill('redis-cli -h n6 CONFIG SETT masterauth ""');
  await control(page, "Try it on a copy").dblclick();
  await shows(page, "#results", /Trial 1.*n6 replied: ERR unknown subcommand/s);
  await apply.click();
  await control(page, "Confirm and finish").click();
  await shows(page, "#debriefing", "n6 replied: ERR unknown subcommand");
  assert.doesNotMatch(await page.locator("#results").innerText(), /Trial 2/);
  await tab.close();
}

async function checkTwoTabs(setup: Setup): Promise<void> {
  const first = await Tab.create(setup),
    second = await first.openAnother();
  for (const { page } of [first, second]) await openExam(setup, page);
  await control(first.page, "INFO of n1").click();
  await shows(first.page, "#score", "1 inspection");
  await control(first.page, "LOG of n1").click();
  for (const { page } of [first, second]) await shows(page, "#score", "2 inspections");
  await second.page.getByRole("textbox", { name: "Your repair" }).fill("c:fix()");
  await first.page.reload();
  await shows(first.page, "#score", "2 inspections");
  assert.equal(await first.page.getByRole("textbox", { name: "Your repair" }).inputValue(), "c:fix()");

  await first.page.getByRole("link", { name: "Rules of the exam" }).click();
  await shows(first.page, "main", "How it is scored");
  assert.doesNotMatch(await first.page.locator("main").innerText(), /n6|masterauth/);
  await first.close();
}

/** The rows of a perfect exam add up, and a link to its replay leaves the reader's own exam alone. */
async function checkEnd(setup: Setup): Promise<void> {
  const [tab, other] = [await Tab.create(setup), await Tab.create(setup)],
    { page } = tab;
  await openExam(setup, page);
  await diagnose(page);
  await page.getByRole("textbox", { name: "Your repair" }).fill('redis-cli -h n6 CONFIG SET masterauth ""');
  await control(page, "Apply the repair").click();
  await control(page, "Confirm and finish").click();
  await shows(page, "#debriefing", "100 of 100 points");
  const rows = (await page.locator("#score .row .value").allInnerTexts()).map(Number);
  assert.equal(
    rows.reduce((sum, row) => sum + row, 100),
    100,
  );

  await control(page, "Replay the night").click();
  await page.waitForFunction(() => window.slotscope?._page_time() >= 175);
  await page.evaluate(() => window.slotscope._page_seek(178));
  await page.waitForFunction(() => window.slotscope._page_time() === 178);
  await useMenu(page, "Copy link");
  await shows(page, ".message", "It reveals the fault");
  await other.load(page.url());
  await other.page.waitForFunction(() => window.slotscope._page_time() === 178 && window.slotscope._page_stands());
  await other.page.goto("about:blank");
  await openExam(setup, other.page);
  await shows(other.page, "#alarm", "98 points left");
  for (const each of [tab, other]) await each.close();
}

export async function testExamSlips(setup: Setup): Promise<void> {
  await checkSlips(setup, { viewport: { width: 1366, height: 650 } });
  await checkSlips(setup, PHONE);
  await checkTwoTabs(setup);
  await checkEnd(setup);
}
