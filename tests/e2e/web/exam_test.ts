// exam_test.ts -- the exam of the site, taken on a phone and graded by the native program.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PHONE, type Setup, Tab } from "./tab";

const TRUTH = /n3 announces the address 10\.0\.9\.9/; // of seed 7

export async function testExam(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, PHONE),
    { page } = tab;
  const says = (id: string, text: RegExp) => page.locator(`#${id}`, { hasText: text }).waitFor();
  const buttonNamed = (name: string | RegExp) => page.getByRole("button", { name });
  const script = page.getByLabel("Your repair");
  await page.goto(`file://${setup.build}/site/exam.html#seed=7`);
  await says("alarm", /03:02:00.*requests fail.*Client error: request timed out/);
  await buttonNamed(/NODES.*inspect n1/).tap();
  await says("reply", /n1 at 03:02:00.*myself/s);
  await says("flags", /n1ok/);
  await page.getByRole("radio", { name: /address/ }).tap();
  await buttonNamed("Submit the diagnosis").press("Enter");
  await says("score", /diagnosisgraded at the end/);

  // Mistakes cost nothing.
  const points = await page.locator(".total").innerText();
  for (const [text, problem] of [
    ["c.n1:restart(", /<eof>|end of/],
    ["c.n1:restart()\n.\n", /line 2 has only a dot/],
    ["x".repeat(2000), /too long/],
  ] as const) {
    await script.fill(text);
    await buttonNamed("Try it on a copy").tap();
    await says("problem", problem);
  }
  assert.equal(await page.locator(".total").innerText(), points);
  await script.fill("c.n1:restart() -- <b>text</b>");
  await buttonNamed("Try it on a copy").tap();
  await says("results", /Trial 1.*<b>text<\/b>.*never/s);

  await script.fill("redis-cli -h n3 CONFIG SET cluster-announce-ip 10.0.0.3");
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
  await page.keyboard.press("Enter");
  await says("debriefing", TRUTH);
  await says("results", /Appliedc\.n3:call/);
  await tab.checkAccessibility("the debriefing");
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#submit").tap()]);
  const [record, marks] = [join(setup.pages, "student", download.suggestedFilename()), join(setup.pages, "marks")];
  await download.saveAs(record);
  execFileSync(join(setup.build, "slotscope"), ["grade", record, "--seed", "7", "-o", marks]);
  const { score } = JSON.parse(readFileSync(join(marks, "student/results.json"), "utf8"));
  assert.ok(score >= 60, `the repair earns only ${score} points`);
  await says("debriefing", new RegExp(`: ${score} of 100 points, passed`));

  await buttonNamed("Replay the night").tap();
  await page.waitForFunction(() => window.slotscope?._page_time() >= 175);
  await tab.close();
}
