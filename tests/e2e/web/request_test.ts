// request_test.ts -- trying a request in a page: by mouse, keys, finger and link.
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { shows } from "./playground_test";
import { PHONE, type Setup, Tab } from "./tab";
import { CLIPBOARD } from "./terminal_steps";

const describes = (page: Page, text: string | RegExp) => shows(page, "#figure-description", text);
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

async function checkDesktop(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, CLIPBOARD),
    { page } = tab;
  await tab.open("partition", "#t=4");
  await button(page, "Try a request").click();
  await shows(page, ".content", "no replica receives the write");
  await describes(page, 'n1 replies "OK"');
  await tab.picture("request-minority");
  await tab.checkAccessibility("a request");

  await page.keyboard.press("/");
  await shows(page, ".content", "Type a key");
  await page.keyboard.type("{b} & <i>");
  await button(page, "GET").click();
  await describes(page, 'shop sends "GET {b} & <i>" to n1');
  await page.evaluate(() =>
    [...document.querySelectorAll("button")].find((b) => b.textContent === "Copy link")!.click(),
  );
  await page.waitForURL(/request=GET:/);

  const other = await tab.openAnother();
  await other.load(page.url());
  await shows(other.page, ".content", "{b} & <i> is in slot 3300");
  await other.page.getByLabel("Key").focus();
  await other.page.keyboard.press("Escape");
  await button(other.page, "Try a request").waitFor();
  await tab.close();
}

async function checkPhone(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, PHONE),
    { page } = tab;
  await tab.open("free-play");
  await button(page, "Try a request").tap();
  await shows(page, ".content", "replies with the value");
  await page.getByLabel("Key").fill("cart:mia");
  await describes(page, 'n1 replies "tea"');
  await tab.picture("request-phone");
  await tab.checkTouchTargets("a request");
  await button(page, "Done").tap();
  await page.getByLabel("Key").waitFor({ state: "detached" });
  await tab.close();
}

async function checkWalkthrough(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab,
    next = page.locator("nav .next");
  await tab.open("partition", "#t=29");
  const seen = new Set<string>();
  while ((await next.innerText()) !== "Replay") {
    await next.click();
    await page.waitForFunction(() => !window.slotscope._page_is_dirty());
    await page.locator(".content", { hasText: "Simulating" }).waitFor({ state: "detached" });
    const text = await page.locator("#figure-description").textContent();
    for (const [word] of text!.matchAll(/IMPORTING|MIGRATING|"ASK|"MOVED/g)) seen.add(word);
  }
  assert.equal(seen.size, 4, [...seen].join());
  await tab.close();
}

export async function testRequest(setup: Setup): Promise<void> {
  await checkDesktop(setup);
  await checkPhone(setup);
  await checkWalkthrough(setup);
}
