// start_test.ts -- the start page of the whole course: its still, its running cluster, and the tour.
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { serveSite } from "./site_server";
import { PHONE, type Setup, Tab } from "./tab";
import { reach } from "./work_steps";

const canvasOf = (page: Page): Promise<string> =>
  page.locator("#cluster canvas").evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());

/** These are the source of docs/pictures/start-*. A still is a WebP file of 8 kB, since a first visit loads it. */
async function saveStills({ pictures }: Setup, page: Page): Promise<void> {
  if (!pictures) return;
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    await page.locator("#cluster canvas").screenshot({ path: join(pictures, `start-${colorScheme}.png`) });
  }
}

async function crash(page: Page, node: string): Promise<void> {
  await page.getByRole("button", { name: `Crash ${node}` }).click();
  await page.locator(".run-screen #figure-description", { hasText: `${node} is down` }).waitFor();
}

async function checkCluster(setup: Setup, address: string): Promise<void> {
  const tab = await Tab.create(setup, { reducedMotion: "no-preference" }),
    { page } = tab;
  await page.route("**/player.js", (route) => route.abort());
  await Promise.all([
    page.waitForResponse((it) => it.url().endsWith("start-dark.webp") && it.ok()),
    page.goto(address),
  ]);
  const still = await page.locator("#cluster").boundingBox();
  await tab.picture("start-loading");
  await page.unrouteAll();
  await page.reload();
  await page.getByText("This cluster is running").waitFor();
  assert.deepEqual(await page.locator("#cluster").boundingBox(), still, "the page moves when the cluster starts");
  const first = await canvasOf(page);
  await page.waitForFunction((it) => document.querySelector("canvas")!.toDataURL() !== it, first);
  await page.getByRole("button", { name: "Pause" }).click();
  await tab.checkAccessibility("the start page");
  const paused = await canvasOf(page);
  await page.waitForTimeout(300);
  assert.ok(paused === (await canvasOf(page)), "a paused cluster moves");
  await saveStills(setup, page);
  assert.equal(await page.getByRole("button", { name: "Hand in" }).count(), 0);

  // The second click finds the cluster of the start page again, without the first crash.
  await crash(page, "n2");
  await page.goto(address);
  await crash(page, "n3");
  assert.doesNotMatch((await page.locator("#figure-description").textContent())!, /n2 is down/);
  await page.getByRole("button", { name: "Take the tour" }).click();
  await page.getByRole("heading", { name: "Where is my key?" }).waitFor();
  await page.getByRole("link", { name: "Start page" }).click();
  await page.getByText("This cluster is running").waitFor();
  await tab.close();
}

/** Back and Next cross pages, and the tour ends with a summary and free play. */
async function checkTour(tab: Tab): Promise<void> {
  const { page } = tab,
    isAtStep = (end: "first" | "last") => page.locator(`.beats .now:${end}-child`).waitFor({ state: "attached" });
  await page.getByRole("link", { name: "Take the tour" }).tap();
  await page.getByRole("heading", { name: "Where is my key?" }).waitFor();
  assert.equal(await page.locator("nav .back").getAttribute("aria-disabled"), "true");
  await page.goto(new URL("tour-4.html", page.url()).href);
  await reach(page, "alone could be wrong");
  await isAtStep("first");
  assert.equal(await page.locator(".place").innerText(), "4 of 8");
  await tab.checkAccessibility("the tour");
  await page.locator("nav .back").tap();
  await page.waitForURL(/tour-3\.html/);
  await page.locator(".content", { hasText: "only after" }).waitFor();
  await isAtStep("last");
  await page.goto(new URL("tour-6.html#beat=last", page.url()).href);
  await page.locator("nav .next").tap();
  await page.getByRole("heading", { name: "Summary" }).waitFor();
  await page.goto(new URL("tour-7.html#beat=2", page.url()).href);
  await page.getByText("A write can be lost.").waitFor();

  // Free play begins afresh after the tour, but a reload continues it.
  const description = page.locator(".run-screen #figure-description"),
    summary = page.url();
  await page.locator("nav .next").tap();
  await page.getByRole("button", { name: "Actions for n2" }).tap();
  await page.locator(".run-menu").getByRole("button", { name: "Crash" }).tap();
  await description.filter({ hasText: "n2 is down" }).waitFor();
  await page.reload();
  await description.filter({ hasText: "n2 is down" }).waitFor();
  await page.goto(summary);
  await page.locator("nav .next").tap();
  await page.getByText("Tap a node for its menu").waitFor();
  assert.doesNotMatch((await description.textContent())!, /n2 is down/);
  await page.getByRole("button", { name: "Start the course" }).tap();
  await page.getByRole("link", { name: "Take the tour" }).waitFor();
}

export async function testStart(setup: Setup): Promise<void> {
  const server = await serveSite(join(setup.build, "site"), ["/"]),
    tab = await Tab.create(setup, { ...PHONE, colorScheme: "light" }),
    { page } = tab;
  try {
    await page.goto(server.origin);
    await page.getByText("This cluster is paused. Tap a node").waitFor();
    await tab.checkAccessibility("the start page on a phone");
    await tab.checkTouchTargets("the start page");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport!.width);
    await checkTour(tab);
    await tab.close();
    await checkCluster(setup, server.origin);
  } finally {
    server.close();
  }
}
