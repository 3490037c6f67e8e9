// work_test.ts -- the learner's work in single pages: reloads, two tabs, a full or blocked storage, and links.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Page } from "playwright-core";
import { chromiumArguments, chromiumPath } from "./chromium";
import { press, shows, write } from "./playground_test";
import { type Setup, Tab } from "./tab";
import { enter, row } from "./terminal_steps";
import { choose, finish, handIn, predict, reach, useMenu } from "./work_steps";

const QUESTION = "Which node takes over?";

/** The teacher's scenarios are beside the pages. */
const grade = ({ build, pages }: Setup, folder: string): string =>
  execFileSync(join(build, "slotscope"), ["grade", folder, "-o", `${folder}-marks`], { cwd: pages, encoding: "utf8" });

async function answer(page: Page, text: string): Promise<void> {
  await page.getByLabel("Your answer").fill(text);
  await page.keyboard.press("Enter");
}

/** Neither tab loses the work of the other, and the earlier answer is the first one. */
async function checkTwoTabs(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    other = await tab.openAnother(),
    { page } = tab;
  await tab.open("turns", "#beat=5");
  await other.open("turns", "#beat=3");
  await answer(page, "4");
  // A page saves with its next frame, which a person cannot overtake by changing the tab.
  await other.page.waitForFunction(() => Object.keys(localStorage).some((key) => key.endsWith("work turns")));
  await other.page.locator(".field input").fill("aV k:1");
  await shows(other.page, ".content", "Goal reached");
  await reach(other.page, "How many primaries");
  await answer(other.page, "3");
  assert.equal(await finish(other.page), "1 of 4 points");
  await finish(page);
  await press(page, "Hand in");
  await shows(page, ".hand-in .failed", "name");
  assert.equal(await handIn(page, "<b>Mia</b> =1/2", join(setup.pages, "tabs")), "b-Mia-b-1-2-turns.slotscope.json");
  assert.match(grade(setup, "tabs"), /on average 1\.0 of 4\.0/);
  await page.reload();
  await shows(page, ".work", /saved in this browser.*1 of 4 points/);
  assert.equal(await page.getByLabel("Your name").inputValue(), "<b>Mia</b> =1/2");
  await tab.close();
}

/** Every way to the beat after the cards of lesson 8 warns first, and the cards then earn nothing. */
async function checkLookingAhead(setup: Setup): Promise<void> {
  const { build, pages } = setup;
  execFileSync(join(build, "slotscope"), ["page", "8", "-o", join(pages, "eight.html")]);
  for (const way of ["Next", "progress bar", "address", "new page"]) {
    const tab = await Tab.create(setup),
      { page } = tab,
      warning = page.locator('.content[aria-live="polite"] .warning'),
      next = page.locator(".lesson > nav .next");
    await tab.open("eight");
    await predict(page, "When does", 3);
    await reach(page, "Fresh or stale?");
    const after = Number(await page.locator(".beats").getAttribute("aria-valuenow")) + 1;
    const goOn = async (): Promise<unknown> => {
      if (way === "progress bar") return page.locator(`.beats > :nth-child(${after})`).click();
      if (way === "address") return page.evaluate((beat) => location.replace(`#beat=${beat}`), after);
      return page.keyboard.press("PageDown");
    };
    if (way === "new page") {
      await page.goto("about:blank");
      await tab.open("eight", `#beat=${after}`);
    }
    for (let i = 0; (await warning.count()) === 0; i++) {
      assert.ok(i < 8, `${way} gives no warning`);
      await goOn();
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    }
    assert.match(await page.locator(".content").innerText(), /counts as skipped.*Fresh or stale\?/s, way);
    await tab.picture(`the-warning-after-${way.replace(" ", "-")}`);
    await reach(page, "eventually consistent");
    await page.reload();
    await page.locator(".lesson > nav .back").click();
    await shows(page, ".content .warning", "only for practice");
    for (const card of [1, 2, 3, 4]) {
      await shows(page, ".content", `${card} of 4`);
      await choose(page, card === 1 ? 1 : 2);
      if (card < 4) await next.click();
    }
    await page.keyboard.press("End");
    await shows(page, ".work", /1 of 7 points.*4 after the answer was shown/s);
    await handIn(page, "Mia", join(pages, way));
    assert.match(grade(setup, way), /on average 1\.0 of 7\.0/);
    await tab.close();
  }
}

async function checkFullStorage(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  await tab.open("beats");
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem(String(size), "x".repeat(size));
      } catch {
        // A smaller one may fit.
      }
    }
  });
  await predict(page, QUESTION, 1);
  await shows(page, ".lesson", "cannot be saved");
  await finish(page);
  await shows(page, ".work", /not saved.*1 of 1/);
  const [dialog] = await Promise.all([
    page.waitForEvent("dialog"),
    page.evaluate(() => void setTimeout(() => location.reload())),
  ]);
  assert.equal(dialog.type(), "beforeunload");
  await dialog.dismiss();
  await tab.close();
}

/** The sandbox of the manual blocks the storage, and allows Hand in. */
async function checkSandbox(setup: Setup): Promise<void> {
  const sandbox = /sandbox="[^"]*"/.exec(readFileSync(join(setup.build, "../docs/howto/site.md"), "utf8"))![0];
  writeFileSync(
    join(setup.pages, "lms.html"),
    `<iframe src="beats.html#beat=3" ${sandbox} width="1280" height="720"></iframe>`,
  );
  const tab = await Tab.create(setup),
    { page } = tab;
  await page.goto(`file://${setup.pages}/lms.html`);
  const frame = page.frames()[1]!;
  await choose(frame, 1);
  await page.keyboard.press("End");
  await frame.locator(".work", { hasText: "not saved" }).waitFor();
  await handIn(page, "Mia", join(setup.pages, "sandbox"), frame);
  assert.match(grade(setup, "sandbox"), /on average 1\.0 of 1\.0/);
  await tab.close();
}

/** The content security policy of the manual suffices, and a page says so if it lacks WebAssembly. */
async function checkPolicy(setup: Setup): Promise<void> {
  const policy = "default-src 'none'; style-src 'unsafe-inline'; font-src data:; script-src 'unsafe-inline'",
    html = readFileSync(join(setup.pages, "beats.html"), "utf8");
  for (const [name, content] of Object.entries({ allowed: `${policy} 'wasm-unsafe-eval'`, blocked: policy })) {
    const meta = `<meta http-equiv="Content-Security-Policy" content="${content}">`;
    writeFileSync(join(setup.pages, `${name}.html`), html.replace("<title", `${meta}<title`));
  }
  const tab = await Tab.create(setup);
  await tab.page.goto(`file://${setup.pages}/allowed.html`);
  await finish(tab.page);
  await handIn(tab.page, "Mia", join(setup.pages, "policy"));
  const blocked = await tab.page.context().newPage();
  await blocked.goto(`file://${setup.pages}/blocked.html`);
  await shows(blocked, "[role=alert]", "wasm-unsafe-eval");
  await tab.close();
}

/** With a budget of virtual time, headless Chromium saves a page as soon as its main thread is idle. */
async function checkHeadlessCopy({ pages }: Setup): Promise<void> {
  const options = ["--headless", "--no-sandbox", `--user-data-dir=${pages}/profile`, "--virtual-time-budget=5000"],
    command = [...chromiumArguments, ...options, "--dump-dom", `file://${pages}/beats.html`],
    { stdout } = await promisify(execFile)(chromiumPath(), command, { maxBuffer: 2 ** 26 });
  assert.ok(stdout.includes("<canvas "), "the saved page is empty");
}

async function checkSharedLesson(setup: Setup): Promise<void> {
  const teacher = await Tab.create(setup),
    student = await Tab.create(setup),
    { page } = student;
  await teacher.load(`file://${setup.build}/site/playground.html`);
  await write(teacher.page, readFileSync(join(setup.pages, "beats.lua"), "utf8").replace("Beats", "My lesson"));
  const [script] = await Promise.all([
    teacher.page.waitForEvent("download"),
    useMenu(teacher.page, "Download the script"),
  ]);
  await script.saveAs(join(setup.pages, script.suggestedFilename()));
  await useMenu(teacher.page, "Close the editor");
  await shows(teacher.page, ".message", "edited script are not saved");
  await teacher.page.keyboard.press("End");
  await teacher.page.locator(".end").waitFor();
  await useMenu(teacher.page, "Copy link");
  await shows(teacher.page, ".message", "It opens without the editor");
  await student.load(teacher.page.url());
  await teacher.close();
  await predict(page, QUESTION, 1);
  await page.reload();
  assert.match(await finish(page), /^1 of 1/);
  await useMenu(page, "Ask again");
  await predict(page, QUESTION, 2);
  assert.match(await finish(page), /^1 of 1/, "the first answer still counts");
  assert.equal(await page.locator(".editor").count(), 0, "the script would reveal the answers");
  assert.equal(await page.title(), "My lesson - Slotscope");
  assert.equal(await handIn(page, "Mia", join(setup.pages, "shared")), "Mia-my-lesson.slotscope.json");
  assert.match(grade(setup, "shared"), /on average 1\.0 of 1\.0/);
  await useMenu(page, "Edit the script");
  await shows(page, ".cm-content", "My lesson");
  await press(page, "Run");
  await useMenu(page, "Close the editor");
  await shows(page, ".work", /saved in this browser.*1 of 1/);
  assert.match(page.url(), /play&.*script=/);
  await student.close();
}

async function checkFreePlay(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    friend = await Tab.create(setup),
    { page } = tab;
  await tab.open("free-play");
  await press(page, "Terminal");
  await enter(page, "redis-cli -c -h n1 set drink tea", "OK");
  await press(page, "Actions for n5");
  await press(page, "Crash");
  await shows(page, "#figure-description", "n5 is down");
  await page.reload();
  await shows(page, "#figure-description", "n5 is down");
  await useMenu(page, "Copy link");
  await shows(page, ".message", "It contains your actions");
  const link = page.url();
  await tab.close();
  await friend.load(link);
  await shows(friend.page, "#figure-description", "n5 is down");
  await press(friend.page, "Terminal");
  await enter(friend.page, "redis-cli -c -h n1 get drink", '"tea"');
  await friend.page.reload();
  await press(friend.page, "Terminal");
  await row(friend.page, '"tea"').waitFor();
  await friend.load(link.slice(0, -9));
  await shows(friend.page, ".message", "damaged or incomplete");
  await friend.close();
}

export async function testWork(setup: Setup): Promise<void> {
  for (const check of [
    checkTwoTabs,
    checkLookingAhead,
    checkFullStorage,
    checkSandbox,
    checkPolicy,
    checkHeadlessCopy,
    checkSharedLesson,
    checkFreePlay,
  ])
    await check(setup);
}
