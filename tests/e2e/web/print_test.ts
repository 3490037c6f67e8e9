// print_test.ts -- what a teacher needs in a lecture: a page prints as slides, and B blanks it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shows } from "./playground_test";
import { type Setup, Tab } from "./tab";
import { finish, predict } from "./work_steps";

/** Prints the page, checks that each slide has become one sheet, and returns their texts. */
async function print(setup: Setup, { page }: Tab, name: string): Promise<string[]> {
  const texts = page.evaluate(
    () =>
      new Promise<string[]>((resolve) =>
        addEventListener("beforeprint", () =>
          resolve([...document.querySelectorAll(".slide")].map((each) => each.textContent)),
        ),
      ),
  );
  await page.evaluate(() => undefined);
  const pdf = await page.pdf({ preferCSSPageSize: true, path: join(setup.pictures ?? setup.pages, `${name}.pdf`) });
  assert.equal(pdf.toString("latin1").match(/\/Type \/Page\b/g)?.length, (await texts).length, name);
  return texts;
}

async function checkStudent(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await tab.open("beats");
  const unanswered = await print(setup, tab, "unanswered");
  assert.equal(unanswered.length, 3);
  assert.match(unanswered[2]!, /Which node takes over.*answer or skip this first/);
  assert.doesNotMatch(unanswered.join(), /Correct|wins the election/);

  await predict(page, "Which node takes over?", 1);
  assert.match(
    (await print(setup, tab, "answered")).join(),
    /Correct answer.*serves all slots again.*It needs a majority/,
  );
  assert.match(await finish(page), /^1 of 1/);

  await tab.open("partition");
  assert.match((await print(setup, tab, "walkthrough")).join(), /n1.*heal.*slots/is);
  await tab.close();
}

/** A page of the npm package's `view` also prints the answers. */
async function checkTeacher(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    path = join(setup.pages, "viewed.html");
  for (const lesson of ["13", "25"]) {
    execFileSync(join(setup.build, "slotscope"), ["page", lesson, "-o", path]);
    writeFileSync(path, readFileSync(path, "utf8").replace("<html", '<html data-viewed="1"'));
    await tab.open("viewed");
    const slides = await print(setup, tab, `lesson-${lesson}`),
      steps = await tab.page.locator(".beats span").count();
    assert.ok(steps > 1 && slides.length > steps, `${slides.length} slides for ${steps} steps`);
    assert.doesNotMatch(slides.join(), /not printed|To print them/);
  }
  await tab.close();
}

async function checkBlank(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await tab.open("beats");
  await page.keyboard.press("b");
  await page.locator(".blank").waitFor();
  await page.keyboard.press("ArrowRight");
  await page.locator(".blank").waitFor({ state: "detached" });
  await shows(page, ".sentence", "Three primaries");
  await page.keyboard.press("ArrowRight");
  await shows(page, ".sentence", "crashes");
  await tab.close();
}

export async function testPrint(setup: Setup): Promise<void> {
  for (const check of [checkBlank, checkStudent, checkTeacher]) await check(setup);
}
