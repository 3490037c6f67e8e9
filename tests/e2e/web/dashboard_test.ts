// dashboard_test.ts -- the dashboard in a page: mouse, keys and terminal do what they do in the window.
import assert from "node:assert/strict";
import { type Setup, Tab } from "./tab";

export async function testDashboard(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, { viewport: { width: 1920, height: 1080 }, reducedMotion: "no-preference" });
  const { page } = tab;
  const time = () => page.evaluate(() => window.slotscope._page_time());
  const canvas = page.locator("canvas.picture");
  await tab.open("lesson");

  async function reach(seconds: number): Promise<void> {
    await page.evaluate((at) => {
      location.hash = `#t=${at}`;
    }, seconds);
    await page.waitForFunction(
      (at) => window.slotscope._page_time() === at && window.slotscope._page_stands(),
      seconds,
    );
  }

  /** Where a node stands: the view knows its places by name. */
  async function nodeAt(name: string): Promise<{ x: number; y: number }> {
    const box = await canvas.boundingBox();
    const at = await page.evaluate((node) => window.slotscope.player.dashboard.placeOf(node), name);
    assert.ok(box && at, `${name} is on the stage`);
    return { x: box.x + at.x, y: box.y + at.y };
  }

  await reach(11);
  await tab.picture("running");
  await tab.checkAccessibility("the page");

  // A click chooses a node, K kills it.
  const n2 = await nodeAt("n2");
  await page.mouse.click(n2.x, n2.y);
  await page.keyboard.press(" ");
  await page.keyboard.press("k");
  await page.waitForFunction(() =>
    /n2\s*has been down/.test(document.querySelector<HTMLElement>(".words")?.textContent ?? ""),
  );
  await tab.picture("killed");

  // R starts it again; a wall is drawn by mouse between two nodes.
  await page.keyboard.press("r");
  await page.waitForFunction(() => /n2\s*is a/.test(document.querySelector<HTMLElement>(".words")?.textContent ?? ""));
  const [a, b] = [await nodeAt("n1"), await nodeAt("n5")];
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 },
    across = { x: (b.y - a.y) / 2, y: (a.x - b.x) / 2 };
  await page.mouse.move(middle.x - across.x, middle.y - across.y);
  await page.mouse.down();
  await page.mouse.move(middle.x + across.x, middle.y + across.y, { steps: 5 });
  await tab.picture("wall");
  await page.mouse.up();

  // A command in the terminal, for the selected node.
  await page.keyboard.press("9");
  await page.keyboard.type("CLUSTER MYID");
  await page.keyboard.press("Enter");
  await page.waitForTimeout(1000);
  await tab.picture("terminal-tab");
  await page.keyboard.press("Escape");

  // Back in time, and a question is answered.
  const before = await time();
  await page.keyboard.press("Home");
  assert.ok((await time()) < before, "Home goes back");

  // Texts of a scenario are texts.
  await tab.open("hostile");
  assert.match(await page.title(), /^<\/title><\/script><img/);
  await page.getByRole("button", { name: "Next" }).click();
  await page.locator(".sentence", { hasText: "</script><img" }).waitFor();
  await page.keyboard.press("v");
  await page.locator(".words", { hasText: "</script><img" }).waitFor();
  assert.equal(await page.evaluate(() => document.body.dataset.broken), undefined);

  // A trace plays, and has no script.
  await tab.open("trace");
  await reach(15);
  await tab.picture("trace");
  assert.equal(await page.getByRole("button", { name: "Edit the script" }).count(), 0);
  await tab.close();
}
