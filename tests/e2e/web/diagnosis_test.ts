// diagnosis_test.ts -- the playground says about a pasted text what `slotscope explain` says.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { paste, press, seek, shows } from "./playground_test";
import { type Setup, Tab } from "./tab";

const PASTED = ".diagnosis > .outline";
const SIMULATED = ".diagnosis details";
const WITHOUT_LIST = {
  info: `cluster_state:fail
cluster_slots_assigned:16384
cluster_slots_ok:10922
cluster_slots_pfail:0
cluster_slots_fail:5462
cluster_known_nodes:6
cluster_size:3
`,
  log: `1:M 03 Mar 2025 10:00:01.000 * Marking node 4957ed3d0d87a626bdf104725af33f33a290aa95 as failing (quorum reached).
1:M 03 Mar 2025 10:00:01.001 # Cluster state changed: fail
`,
};

function variantsOf(nodes: string): Record<string, string> {
  const second = /^(\w{40}) .* 5461-/m.exec(nodes)?.[1];
  return {
    unchanged: nodes,
    failed: nodes.replace(/master( .*) connected 5461-/, "master,fail$1 disconnected 5461-"),
    "same-host": nodes.replace("10.0.2.12:6379@16379", "10.0.1.11:6380@16380"),
    "open-slot": nodes.replace("0-5460", `0-5460 [100->-${second}]`),
    gap: nodes.replace("0-5460", "0-5000"),
    "no-quorum": nodes.replace(/ master( .*) connected/g, " master,fail?$1 disconnected"),
  };
}

function explain({ build, pages }: Setup, name: string, text: string): string {
  writeFileSync(join(pages, name), text);
  const run = (...options: string[]) =>
    spawnSync(join(build, "slotscope"), ["explain", name, ...options], { cwd: pages, encoding: "utf8" });
  if (name.endsWith(".lua")) return run().stdout;
  // The page has no options, so it shows the details, and then each script.
  const repairs: { title: string }[] = JSON.parse(run("--json", "-").stdout).clusters[0].repairs;
  const scripts = repairs.map(({ title }, index) => {
    const { status, stdout, stderr } = run("--script", String(index + 1));
    const usage = `${title}. Paste the whole block, from ( to ). ${stderr}`;
    return status === 0 ? `Script for repair ${index + 1}\n${usage}${stdout}` : "";
  });
  return run("--details").stdout + scripts.join("");
}

/** The same words, and each script of the command as one block that is copied verbatim. */
async function compare(page: Page, selector: string, explained: string): Promise<void> {
  const squeeze = (text: string): string => text.replace(/[\s`]+/g, "");
  const shown = await page.locator(`${selector} :is(h2, h3, p, pre)`).allTextContents();
  assert.notEqual(explained, "");
  assert.equal(squeeze(shown.join("")), squeeze(explained.replace(/^ {1,2}(\d+\.|-) /gm, "")));
  assert.equal(await page.locator(".commands + .commands").count(), 0);
  for (const block of await page.locator(`${selector} .commands`).all()) {
    await block.getByRole("button").click();
    await block.getByRole("button", { name: "Copied" }).waitFor();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    const indented = Array.from({ length: 10 }, (_, width) => copied.replace(/^/gm, " ".repeat(width)));
    assert.equal(copied, await block.locator("pre").textContent());
    assert.ok(
      indented.some((script) => explained.includes(`\n${script}\n`)),
      copied,
    );
  }
}

async function takePictures(tab: Tab, name: string): Promise<void> {
  for (const height of [1080, 720]) {
    await tab.page.setViewportSize({ width: (height * 16) / 9, height });
    await tab.page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    await tab.picture(`diagnosis-${name}-${height}`);
  }
}

/** The diagnosis of the text stays, and no statement on the twin outlasts a change. */
async function checkChanges(setup: Setup, tab: Tab, nodes: string): Promise<void> {
  const { page } = tab,
    script = spawnSync(join(setup.build, "slotscope"), ["twin", "-"], { input: nodes, encoding: "utf8" }).stdout;
  const explainScript = async (verdict: string): Promise<void> => {
    await press(page, "Diagnosis");
    await page.locator(`${SIMULATED} summary`).click();
    await shows(page, `${SIMULATED} h2`, verdict);
  };
  await paste(page, `${nodes}\nrequirepass Zq7marker\n`);
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage) + document.body.textContent), /Zq7marker/);
  await paste(page, nodes);
  await explainScript("is healthy");
  await compare(page, SIMULATED, explain(setup, "twin.lua", script));
  await seek(page, 10);
  await page.keyboard.press("PageUp"); // from the end card
  await shows(page, ".sentence", /^3 primaries share all/);
  await page.getByLabel("Actions for n3").click();
  await page.getByRole("button", { name: "Crash", exact: true }).click();
  await shows(page, SIMULATED, "The run differs");
  await page.locator(".sentence", { hasText: "3 primaries share" }).waitFor({ state: "detached" });
  await shows(page, ".subject", "not of your changes");
  await compare(page, PASTED, explain(setup, "pasted text", nodes));
  await takePictures(tab, "killed");
  await press(page, "Undo");
  await shows(page, `${SIMULATED} h2`, "is healthy");

  await press(page, "Script");
  await page.locator(".cm-content").press("Control+End");
  await paste(page, 'c.n3:kill()\nwait "30s"\n-- cluster_state:fail\n');
  await shows(page, SIMULATED, "The run differs");
  await page.keyboard.press("Control+Enter");
  await seek(page, 20);
  await shows(page, ".sentence", /\bn3\b/);
  await explainScript("is down");
  await compare(page, PASTED, explain(setup, "pasted text", nodes));

  await press(page, "Copy link");
  await shows(page, ".message", "node IDs");
  await tab.load(page.url());
  await explainScript("is down");
  await shows(page, ".subject", "Paste it again");
}

export async function testDiagnosis(setup: Setup): Promise<void> {
  const tab = await Tab.create(setup, { permissions: ["clipboard-read", "clipboard-write"] }),
    { page } = tab,
    nodes = readFileSync(join(setup.pages, "nodes.txt"), "utf8");
  await tab.open("lesson", "#edit");
  await checkChanges(setup, tab, nodes);
  for (const [name, text] of Object.entries({ ...variantsOf(nodes), ...WITHOUT_LIST })) {
    assert.equal(text === nodes, name === "unchanged");
    await press(page, "Paste CLUSTER NODES");
    await page.locator("dialog textarea").fill(text);
    await press(page, "Diagnose");
    await shows(page, ".subject", "Diagnosis of the pasted text");
    await takePictures(tab, name);
    await compare(page, PASTED, explain(setup, "pasted text", text));
    assert.equal(await page.locator(".pane").isHidden(), name in WITHOUT_LIST, "only a twin stands beside the verdict");
  }
  await paste(page, WITHOUT_LIST.info);
  await compare(page, PASTED, explain(setup, "pasted text", WITHOUT_LIST.info));
  await tab.checkAccessibility("a diagnosis without a twin");
  await tab.close();
}
