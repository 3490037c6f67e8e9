// accessibility_test.ts -- axe-core on each kind of page in each theme, and what a screen reader gets of a figure.
// The other tests run axe-core on the states that they reach: menus, verdicts, dialogs and forms.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type Setup, Tab } from "./tab";
import { reach } from "./work_steps";

/** The address of each kind of page, and an element that shows that it is ready. */
const KINDS: [string, string][] = [
  ["index.html", "#cluster canvas"],
  ["tour-4.html#beat=9", ".sentence"],
  ["04-hash-slots.html#beat=last", ".work input"],
  ["27-read-and-repair.html", ".terminal"],
  ["free-play.html", ".run-screen .host"],
  ["playground.html", ".pane .host"],
  ["exam.html", "#exam"],
  ["accessibility.html", "main p"],
  ["reference-keys.html", "main table"],
  ["manual-contents.html", ".sidebar details[open]"],
];
const MOVING = "The picture is still moving.";

async function checkThemes(tab: Tab, what: string): Promise<void> {
  for (const theme of ["dark", "light", "contrast"]) {
    await tab.page.evaluate(async (name) => {
      document.documentElement.dataset.theme = name;
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    }, theme);
    await tab.checkAccessibility(`${what} in the ${theme} theme`);
  }
}

/** The description follows the sentence, occurs once, and does not change during the animation. */
async function testDescription(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, { reducedMotion: "no-preference" }),
    { page } = tab;
  await tab.open("beats", "#beat=2");
  const description = page.locator("#figure-description");
  await page.getByRole("button", { name: "Replay" }).waitFor();
  const final = (await description.textContent())!;
  assert.match(final, /n1 is down/);
  const during = await page.evaluate(async () => {
    const motion = document.querySelector<HTMLElement>(".motion")!,
      texts = new Set<string | null>();
    motion.click();
    do {
      await new Promise(requestAnimationFrame);
      if (texts.size > 0 || motion.title === "Pause")
        texts.add(document.getElementById("figure-description")!.textContent);
    } while (texts.size === 0 || motion.title !== "Replay");
    return [...texts];
  });
  assert.deepEqual(during, [MOVING, final]);
  assert.match(await page.locator("main").ariaSnapshot(), /n1 crashes.*\n *- heading "Figure".*\n *- paragraph: /);
  assert.equal(await page.locator("[aria-live] #figure-description, [aria-describedby=figure-description]").count(), 0);
  await tab.close();
}

export async function testAccessibility(setup: Setup): Promise<void> {
  await testDescription(setup);
  const tab = await Tab.create(setup),
    { page } = tab;
  for (const [address, ready] of KINDS) {
    await page.goto(`file://${join(setup.build, "site", address)}`);
    await page.locator(ready).first().waitFor();
    await checkThemes(tab, address);
  }
  await tab.load(`file://${join(setup.build, "site", "04-hash-slots.html#beat=1")}`);
  await reach(page, "Are the two keys in the same slot?");
  await checkThemes(tab, "an exercise");
  await tab.open("beats", "#beat=3");
  await page.locator(".choice").first().waitFor();
  await checkThemes(tab, "a question in a single file");
  await tab.close();
}
