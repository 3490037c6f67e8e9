// opening.ts -- what the first visit of the site costs, in Chromium:
//   node opening.mjs SITE
// Each lesson is opened from the folder in a fresh profile, so that nothing is cached.
import { readdirSync } from "node:fs";
import { resolve } from "node:path";
import { launch } from "./chromium";
import { serveSite, TRANSFER_MAX, transferred } from "./site_server";

const site = resolve(process.argv[2] ?? "build/site");
const browser = await launch();

/** ms from the start of the navigation until the frame with the first beat has been painted. */
function watchFirstBeat(): void {
  const painted = new Promise((done) => {
    const look = (): void => {
      if (document.querySelector(".lesson .content p")) setTimeout(() => done(performance.now()));
      else requestAnimationFrame(look);
    };
    look();
  });
  Object.assign(window, { painted });
}

async function open(name: string): Promise<{ name: string; wall: number; cpu: number }> {
  const page = await browser.newPage({ viewport: { width: 1920, height: 1080 } }),
    tools = await page.context().newCDPSession(page);
  await page.addInitScript(watchFirstBeat);
  await tools.send("Performance.enable");
  await page.goto(`file://${site}/${name}`, { waitUntil: "commit" });
  const wall = await page.evaluate<number>("window.painted"),
    { metrics } = await tools.send("Performance.getMetrics");
  await page.close();
  return { name, wall, cpu: 1000 * metrics.find((metric) => metric.name === "ThreadTime")!.value };
}

const runs = [];
for (const name of readdirSync(site).filter((file) => /^\d\d-.*(?<!-guide)\.html$/.test(file)))
  runs.push(await open(name));
for (const [measure, what] of [
  ["wall", "until the first beat"],
  ["cpu", "CPU time of the page's thread"],
] as const) {
  runs.sort((a, b) => a[measure] - b[measure]);
  const [median, slowest] = [runs[runs.length >> 1]!, runs.at(-1)!];
  console.log(
    `${what}: median ${median[measure].toFixed(0)} ms, at most ${slowest[measure].toFixed(0)} ms (${slowest.name})`,
  );
}

const server = await serveSite(site, ["/"]),
  page = await browser.newPage();
await page.goto(server.origin);
await page.locator(".continue").click();
await page.locator(".lesson").waitFor();
console.log(`the start screen and a lesson transfer ${transferred(server)} bytes with gzip (target: ${TRANSFER_MAX})`);
for (const { path, size } of server.requests) console.log(`  ${String(size).padStart(8)} ${path}`);
await browser.close();
server.close();
