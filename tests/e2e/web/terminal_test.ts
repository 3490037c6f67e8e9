// terminal_test.ts -- the terminal in a page: its keys, its rows, its limits, and the screens that have it.
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { press, shows, write } from "./playground_test";
import { PHONE, type Setup, Tab } from "./tab";
import { CLIPBOARD, copy, enter, field, paste, row } from "./terminal_steps";
import { confirmLink, useMenu } from "./work_steps";

const ELEMENTS_MAX = 2500;
const hasFocus = (page: Page): Promise<boolean> => field(page).evaluate((it) => it === document.activeElement);

async function checkEcho(page: Page, line: string): Promise<void> {
  await field(page).fill(line);
  const shown = await field(page).evaluate(async (it) => {
    it.closest(".terminal")!.querySelector(".terminal-log")!.scrollTop = 0; // its event arrives after the key
    it.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
    await new Promise(requestAnimationFrame);
    return it.closest(".terminal")!.textContent;
  });
  assert.ok(shown?.includes(line), `the next frame lacks the echo of ${line}`);
}

async function checkKeys(page: Page): Promise<void> {
  const { keyboard } = page;
  await checkEcho(page, "redis-cli -c -h n1");
  await shows(page, "#terminal-prompt", ">");
  await paste(page, "set pasted 41\nincr pasted\n");
  await keyboard.press("Enter");
  await row(page, "(integer) 42").waitFor();
  await keyboard.type("clus");
  await keyboard.press("ArrowUp");
  assert.equal(await field(page).inputValue(), "incr pasted");
  await keyboard.press("ArrowDown");
  await keyboard.press("Tab");
  assert.equal(await field(page).inputValue(), "cluster ");
  await keyboard.press("Tab");
  await press(page, "nodes");
  await keyboard.press("Enter");
  await row(page, "myself").waitFor();
  for (const [line, key] of [
    ["", "Tab"],
    ["get", "Shift+Tab"],
    ["get", "Escape"],
  ] as const) {
    await field(page).fill(line);
    await keyboard.press(key);
    assert.ok(!(await hasFocus(page)), `${key} does not leave the field`);
  }
}

async function checkNodes(tab: Tab): Promise<void> {
  const { page } = tab,
    replica = row(page, "slave"),
    name = await replica.locator("> .glyph").innerText();
  await shows(page, ".terminal > [aria-live]", "myself,master");
  await replica.hover();
  await shows(page, ".terminal-explanation", new RegExp(`${name}.* replica`));
  assert.doesNotMatch(await replica.innerText(), /[0-9a-f]{40}/);
  const copied = await copy(replica);
  assert.match(copied, /^[0-9a-f]{40} \S+ slave [0-9a-f]{40} \d+ \d+ \d+ connected$/);
  for (const node of [replica.locator("> .glyph"), page.getByLabel(`Actions for ${name}`)]) {
    await field(page).fill("cluster forget");
    await node.click();
    assert.equal((await field(page).inputValue()).trim(), `cluster forget ${copied.slice(0, 40)}`);
  }
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("ArrowUp");
  await page.locator(".terminal-row.selected.explained:focus").waitFor();
  await tab.checkAccessibility("the terminal");
  await press(page, "Show full IDs and times");
  await row(page, copied).waitFor();
}

async function checkText(tab: Tab): Promise<void> {
  const { page } = tab,
    html = "<img src=x onerror=document.body.dataset.broken=1>";
  await enter(page, `set "<i>k</i>" "${html}\\x1b[2J"`);
  await enter(page, 'get "<i>k</i>"', /^"<img src=x .*>\\x1b\[2J"$/);
  await enter(page, `eval "return {err='<i>\\x1b[31mred'}" 0`, /^\(error\).*<i>\\x1b\[31mred/);
  assert.equal(await page.locator("main :is(img, i), [data-broken]").count(), 0);
  await page.evaluate(() => window.slotscope._page_set_theme(window.slotscope._page_theme() + 1));
  await page.waitForFunction(() => getComputedStyle(document.body).color !== "rgb(236, 239, 243)");
  await tab.checkAccessibility("the terminal in the light theme");
}

async function checkLimits(page: Page): Promise<void> {
  await paste(page, "set k v\n".repeat(2 ** 17));
  await shows(page, ".terminal-explanation", "at most 64 KiB");
  assert.equal(await field(page).inputValue(), "");

  await enter(page, 'eval "local t = {} for i = 1, 100000 do t[i] = i end return t" 0', "(integer) 100000");
  const numbers = (await copy(page.locator(".terminal-log > div"))).match(/^ *(\d+)\) \(integer\) \1$/gm);
  assert.equal(numbers?.length, 100_000, "a copy has the folded lines");
  await field(page).focus();
  await page.locator("[data-kind=folded]").last().click();
  await page.getByText(/^Later lines: 99,/).click();
  await row(page, /\(integer\) 500$/).waitFor();
  assert.ok((await page.locator(".terminal *").count()) < ELEMENTS_MAX);

  await checkEcho(page, "blpop empty 0");
  await page.getByText(/^Earlier lines: 99,/).waitFor();
  const blockedAt = await page.evaluate(() => window.slotscope._page_time());
  await page.waitForFunction((at) => window.slotscope._page_time() > at + 0.3, blockedAt);
  await page.getByText("Ctrl+C interrupts").waitFor();
  await page.keyboard.press("Control+c");
  await shows(page, "#terminal-prompt", "$");
  await enter(page, "redis-cli -h n1 ping", "PONG");
  assert.ok((await page.locator(".terminal *").count()) < ELEMENTS_MAX);
}

/** The terminal keeps its rows while another panel is open. */
async function checkOtherPanel(page: Page): Promise<void> {
  await enter(page, "redis-cli -h n1 echo kept");
  for (const key of ["Escape", "v"]) await page.keyboard.press(key);
  await page.locator(".terminal").waitFor({ state: "detached" });
  await page.keyboard.press("t");
  await row(page, '"kept"').waitFor();
}

async function checkScreens(setup: Setup, tab: Tab): Promise<void> {
  const { page } = tab;
  for (const name of ["beats", "lesson"]) {
    await tab.open(name);
    await page.keyboard.press("t");
    await page.locator(".terminal textarea:focus").waitFor();
    await checkEcho(page, "redis-cli -h n2 ping");
    await row(page, "PONG").waitFor();
    await tab.picture(`terminal-${name}`);
  }
  await tab.load(`file://${setup.build}/site/playground.html`);
  await write(
    page,
    'cluster { primaries = 3, formed = true } print "<b>printed" report("answer", 42) expect(false, "all is well") wait "1s"',
  );
  for (const text of ["<b>printed", /answer.*42/, "all is well"]) await row(page, text).waitFor();
  await enter(page, "redis-cli -h n2 ping", "PONG");
  await tab.picture("terminal-playground");
}

/** The replay that pauses the lesson is held back until all is typed. */
async function checkTypeAhead(tab: Tab): Promise<void> {
  const { page } = tab;
  await tab.open("beats", "#beat=4");
  await confirmLink(page);
  const turn = await page.evaluateHandle(() => window.slotscope._page_turn);
  await page.evaluate(() => void Object.assign(window.slotscope, { _page_turn: () => {} }));
  await page.keyboard.press("t");
  await page.locator(".unseen textarea:focus").waitFor({ state: "attached" });
  await paste(page, "redis-cli -h n2 echo ");
  await page.keyboard.type("above");
  await turn.evaluate((it) => void Object.assign(window.slotscope, { _page_turn: it }));
  await page.locator(".with-panel textarea:focus").waitFor();
  await tab.picture("terminal-typed-ahead");
  await page.keyboard.press("Enter");
  await row(page, '"above"').waitFor();
}

async function checkPhone(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, PHONE),
    { page } = tab;
  await tab.open("free-play");
  await useMenu(page, "Terminal");
  await enter(page, "redis-cli -h n1 cluster nodes", "myself");
  assert.doesNotMatch(await row(page, "myself").innerText(), /[0-9a-f]{40}/);
  await useMenu(page, "Show full IDs and times");
  await row(page, /[0-9a-f]{40}.*myself/).waitFor();
  await page.getByLabel("Menu").tap();
  await tab.picture("terminal-phone-menu");
  await tab.close();
}

export async function testTerminal(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, CLIPBOARD),
    { page } = tab;
  await tab.open("free-play");
  await press(page, "Terminal");
  await checkKeys(page);
  await checkNodes(tab);
  await checkText(tab);
  await checkLimits(page);
  await checkOtherPanel(page);
  await checkTypeAhead(tab);
  await checkScreens(setup, tab);
  await tab.close();
  await checkPhone(setup);
}
