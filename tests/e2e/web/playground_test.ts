// playground_test.ts -- the playground: errors, kept edits, links and twins; and runs without beats on a phone.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { PHONE, type Setup, Tab } from "./tab";
import { awaitWarning, useMenu } from "./work_steps";

const MISSPELT = `local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = setting("T", "1s") }
say "<b>Zo\u00eb</b> isolates *n1*."
local partition = isolate(c.n1)
wait "5s"
partition:heel()
wait "1s"`;

const linkTo = (script: string): string => `#script=${deflateRawSync(script).toString("base64url")}`;
const time = (page: Page): Promise<number> => page.evaluate(() => window.slotscope._page_time());
export const press = (page: Page, name: string): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();
export const shows = (page: Page, selector: string, text: string | RegExp): Promise<void> =>
  page.locator(selector, { hasText: text }).first().waitFor({ state: "attached" });

export async function write(page: Page, script: string): Promise<void> {
  await page.locator(".cm-content").focus();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText(script);
  await page.keyboard.press("Control+Enter");
}

export async function paste(page: Page, pasted: string): Promise<void> {
  await page.locator(".cm-content").evaluate((editor, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, pasted);
}

export async function seek(page: Page, seconds: number): Promise<void> {
  await page.waitForFunction(
    (at) => Number(document.querySelector<HTMLInputElement>(".track input")?.max) >= at,
    seconds,
  );
  await page.evaluate(() => window.slotscope._page_set_paused(1));
  await page.getByLabel("Virtual time").fill(String(seconds));
  await page.waitForFunction((at) => window.slotscope._page_time() === at, seconds);
}

/** The whole trace of the open run, in base64. */
function traceOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const { slotscope } = window,
      size = slotscope._malloc(4),
      at = slotscope._page_trace(size);
    const bytes = slotscope.HEAPU8.subarray(at, at + slotscope.HEAPU32[size >> 2]!);
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  });
}

async function checkErrors(tab: Tab): Promise<void> {
  const { page } = tab;
  await write(page, MISSPELT);
  await shows(page, ".error-line", "partition:heel()");
  await shows(page, ".error-card", /has no "heel".*The run stops here, at 5\.0 s\./);
  await seek(page, 4.5);
  await shows(page, ".current-line", 'wait "5s"');
  await shows(page, ".sentence", /n\d.* replaces .*n1/);
  await shows(page, ".chapters", /failover/i);
  await tab.picture("playground");
  await tab.checkAccessibility("the playground with an error");

  await write(page, `${MISSPELT}\nlocal = 3`);
  await shows(page, ".status", /Error in line 7: <name> expected/);
  assert.equal(await time(page), 4.5, "a syntax error keeps the old picture");

  await write(page, 'cluster { primaries = 3, formed = true } wait "1s" expect(false, "all is well") wait "1s"');
  await seek(page, 1.5);
  await shows(page, ".note", 'check has failed: "all is well"');

  await write(page, MISSPELT);
  await press(page, "Change to heal");
  await shows(page, ".cm-content", "partition:heal()");
  await seek(page, 6);
  assert.equal(await page.locator(".error-card").count(), 0);
}

/** The script, the seed, the settings and the moment reach a fresh profile. */
async function checkLink(setup: Setup, tab: Tab, address: string): Promise<void> {
  const { page } = tab;
  await tab.load(`${address}#edit&set=T:1500ms`);
  await shows(page, ".cm-content", "partition:heal()");
  await page.getByLabel("Seed").fill("7");
  await page.keyboard.press("Enter");
  await seek(page, 3.25);
  await press(page, "Copy link");
  await shows(page, ".message", "It contains the script");
  assert.match(page.url(), /#t=3\.25&seed=7&set=T:1500ms&script=[\w-]+$/);

  const other = await Tab.create(setup, PHONE);
  await other.load(page.url());
  await other.page.waitForFunction(() => window.slotscope._page_time() === 3.25 && window.slotscope._page_stands());
  await shows(other.page, ".cm-content", "Zo\u00eb");
  await other.checkTouchTargets("the playground on a phone");
  await other.checkAccessibility("the playground on a phone");
  assert.ok((await traceOf(other.page)) === (await traceOf(page)), "the link opens the same run");
  await other.close();
}

async function checkLimits(page: Page, address: string): Promise<void> {
  for (const [hash, selector, sentence] of [
    [linkTo(MISSPELT).slice(0, -9), ".message", /damaged or incomplete/],
    [linkTo("-".repeat(20_000_000)), ".message", /larger than 1 MiB/],
    [linkTo("while true do end"), ".error-card", /an endless loop must contain a wait/],
    [linkTo('local t = {} for i = 1, 99 do t[i] = ("x"):rep(4e6) .. i end'), ".error-card", /memory limit/],
    [linkTo("cluster { primaries = 2000 }"), ".error-card", /from 1 to 1000, not 2000/],
  ] as const) {
    await page.goto(address + hash);
    await shows(page, selector, sentence);
  }
  // With its memory used up, the module stops. It restarts, and runs the same script.
  await page.evaluate(() => {
    for (let size = 2 ** 30; size >= 2 ** 16; size /= 2) while (window.slotscope._malloc(size) !== 0);
  });
  await write(page, 'title "Large"\ncluster { primaries = 30, formed = true } say "It runs." wait "1s"');
  await shows(page, ".error-card", "lack of memory");
  await press(page, "Run");
  await shows(page, ".sentence", "It runs.");
  // That was an edit of the script of a link, which leaves the earlier edit in the menu.
  await page.getByText("Examples", { exact: true }).click();
  await page.getByRole("button", { name: /^partition\.lua/ }).click();
  await shows(page, ".cm-content", "partition:heal()");
}

/** The page says what the command line says. */
async function checkTwin(setup: Setup, tab: Tab): Promise<void> {
  const { page } = tab,
    program = join(setup.build, "slotscope");
  const nodes = readFileSync(join(setup.pages, "nodes.txt"), "utf8").replace(
    /master( .*) connected 10923-/,
    "master,fail$1 disconnected 10923-",
  );
  const refusal = spawnSync(program, ["twin", "-"], { input: "hello", encoding: "utf8" }).stderr;

  await press(page, "Paste CLUSTER NODES");
  await page.locator("dialog textarea").fill("hello");
  await press(page, "Diagnose");
  assert.equal(
    `slotscope: ${await page.getByRole("alert").innerText()}\n`,
    refusal.replaceAll("standard input", "pasted text"),
  );
  await tab.checkAccessibility("the dialog of a twin");
  await page.keyboard.press("Escape");

  await paste(page, nodes);
  await shows(page, ".diagnosis", "the cluster is down");
  assert.equal(new URL(page.url()).hash, "#edit");
  await tab.checkAccessibility("the diagnosis of a twin");
  await press(page, "Copy link");
  await shows(page, ".message", "node IDs, addresses and host names");
}

/** A page of the site is saved with its player. The saved page has a lesson, whose keys stay out of the editor. */
async function checkSavedLesson(setup: Setup, tab: Tab): Promise<void> {
  const { page } = tab;
  await press(page, "Script");
  await write(page, 'cluster { primaries = 3, formed = true }\nbeat "One."\nbeat "Two."');
  await shows(page, ".pane .sentence", "One.");
  const [saved] = await Promise.all([page.waitForEvent("download"), press(page, "Save as a file")]);
  await saved.saveAs(join(setup.pages, "saved.html"));
  assert.doesNotMatch(readFileSync(join(setup.pages, "saved.html"), "utf8"), /127\.0\.0\.1:\d+\/player/);
  await tab.open("saved", "#beat=2");
  await page.getByLabel("Menu").click();
  await press(page, "Edit the script");
  await shows(page, ".current-line", 'beat "Two."');
  await page.locator(".cm-content").press("PageUp");
  await page.keyboard.type("-- v\n");
  await page.keyboard.press("Control+Enter");
  await shows(page, ".status", "twin.lua");
  await shows(page, ".pane .sentence", "Two.");
  await page.getByText("Examples", { exact: true }).click();
  await press(page, "The original script");
  assert.doesNotMatch(await page.locator(".cm-content").innerText(), /-- v/);
}

export async function testPlayground(setup: Setup): Promise<void> {
  const server = createServer((request, response) => {
    const name = basename(request.url ?? "");
    response.setHeader("Content-Type", `text/${{ js: "javascript", css: "css" }[name.split(".")[1] ?? ""] ?? "html"}`);
    response.end(readFileSync(join(setup.build, "site", name)));
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening).unref());
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/playground.html`;
  const tab = await Tab.create(setup, { viewport: { width: 1280, height: 720 } });
  await tab.load(address);
  await checkErrors(tab);
  await checkLink(setup, tab, address);
  await checkLimits(tab.page, address);
  await checkTwin(setup, tab);
  await checkSavedLesson(setup, tab);
  await tab.close();
  server.close();
  await checkKeyAfterClosing(setup);
  await checkOpenFile(setup);
}

/** A chosen or dropped script replaces the text and runs, and the text that it replaces is kept. */
async function checkOpenFile(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab,
    editor = page.locator(".cm-content");
  const choose = async (name: string, buffer: Buffer): Promise<void> => {
    await page.getByLabel("Menu").first().click();
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, "Open a script")]);
    await chooser.setFiles({ name, mimeType: "text/plain", buffer });
  };
  await tab.load(`file://${setup.build}/site/playground.html`);
  await choose("windows.lua", Buffer.from('\ufeffsay "Zo\u00eb chose it."\r\nwait "1s"', "utf16le"));
  await shows(page, ".pane .sentence", "Zo\u00eb chose it.");
  await shows(page, ".status", "windows.lua");
  await choose("run.trace", Buffer.from([1, 0, 2]));
  await shows(page, ".message", "run.trace is not a text file");
  await choose("large.lua", Buffer.alloc((1 << 20) + 1, " "));
  await shows(page, ".message", "large.lua is larger than 1 MiB");

  const dropped = join(setup.pages, "dropped.lua"),
    script = 'say "It was dropped." wait "1s"',
    { x, y } = (await editor.boundingBox())!,
    devTools = await page.context().newCDPSession(page);
  writeFileSync(dropped, script);
  for (const type of ["dragEnter", "dragOver", "drop"] as const) {
    const data = { items: [], files: [dropped], dragOperationsMask: 1 };
    await devTools.send("Input.dispatchDragEvent", { type, x: x + 30, y: y + 10, data });
  }
  await shows(page, ".pane .sentence", "It was dropped.");
  assert.equal(await editor.innerText(), script);
  await page.getByLabel("Menu").first().click();
  await tab.picture("open-a-script");
  await page.getByText("Examples", { exact: true }).click();
  await page.getByRole("button", { name: /^windows\.lua/ }).click();
  await shows(page, ".cm-content", "chose it");
  await tab.close();
}

/** The lesson takes a key that arrives after the editor has closed, and before the next frame. */
async function checkKeyAfterClosing(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup),
    { page } = tab;
  for (const way of ["click", "hashchange"]) {
    await tab.open("beats", "#edit");
    if (way === "click") {
      await shows(page, ".message", "This link opens the editor");
      await useMenu(page, "Edit the script");
      await awaitWarning(page, "Choose it again");
      await useMenu(page, "Edit the script");
    }
    await page.locator(".pane .lesson").waitFor();
    await page.evaluate((event) => {
      const pressEnd = (): boolean =>
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "End", bubbles: true }));
      addEventListener(event, pressEnd, { once: true });
    }, way);
    if (way === "click") await page.getByText("Close the editor").dispatchEvent("click");
    else await page.evaluate(() => location.replace("#beat=1"));
    await page.locator("body > .lesson.end").waitFor();
  }
  await tab.close();
}

/** A link opens a step; the time bar is dragged; V opens Details and closes it. */
async function checkSteps(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, { viewport: { width: 1280, height: 720 } }),
    { page } = tab;
  await tab.open("lesson", "#beat=5");
  await shows(page, ".sentence", "suspect");
  await tab.picture("walkthrough");
  await tab.checkAccessibility("a walkthrough");
  await page.locator(".track canvas").click({ position: { x: 60, y: 50 } });
  await shows(page, ".sentence", "3 primaries");
  const before = await time(page);
  await page.keyboard.press("v");
  await page.locator(".panel").waitFor();
  await page.keyboard.press("v");
  await page.locator(".panel").waitFor({ state: "detached" });
  assert.equal(await time(page), before);
  await page.keyboard.press("End");
  await shows(page, ".content", "As it ran.");
  await tab.open("trace", "#beat=99");
  await shows(page, ".warning", "There is no beat 99: this run has 2.");
  await tab.close();
}

/** A scenario without beats on a phone, in a browser that refuses storage. */
export async function testWalkthrough(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, PHONE),
    { page } = tab;
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("refused", "SecurityError");
    };
  });
  await tab.open("lesson", "#t=120.2&seed=3");
  await shows(page, ".question", "Which node takes over?");
  assert.equal(await time(page), 120.2);
  await shows(page, ".chapters", /n1 .* at 120\.0 s/);
  await page.waitForFunction(() => window.slotscope._page_end() === 140);
  assert.doesNotMatch(await page.locator(".chapters").innerText(), /failover/i, "it would reveal the answer");
  await tab.checkTouchTargets("a question on a phone");
  await tab.checkAccessibility("a question on a phone");
  await page.getByRole("button", { name: "Its replica" }).tap();
  await shows(page, ".chapters", /failover/i);

  await seek(page, 2);
  await page.getByLabel("Actions for n2").tap();
  await tab.checkTouchTargets("the menu of a node");
  await page.getByRole("button", { name: "Crash", exact: true }).tap();
  await shows(page, ".sentence", /n2.*crash/);
  await shows(page, ".chapters", /n2 .* at 2\.0 s/);
  await tab.picture("walkthrough-phone");
  await page.getByRole("button", { name: "Undo" }).tap();
  await shows(page, ".chapters", /^Start at 0\.0 s\. n1 /);

  await page.getByLabel("Menu").tap();
  await page.getByRole("button", { name: "Edit the script" }).tap();
  await write(page, 'say "It runs."');
  await shows(page, ".pane .sentence", "It runs.");
  await shows(page, "footer", "Not kept");

  await tab.open("trace", "#t=15");
  await shows(page, ".clock", "15.0 s");
  await tab.close();
  await checkSteps(setup);
}
