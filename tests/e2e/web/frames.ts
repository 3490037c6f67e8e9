// frames.ts -- how fast a page opens and draws, in Chromium:
//   node frames.mjs PAGE.html[#t=SECONDS]...
// For each page: ms until the first picture, then the median and the slowest of 120 frames.
import { resolve } from "node:path";
import { launch } from "./chromium";

const browser = await launch();
for (const name of process.argv.slice(2)) {
  const page = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
  const [file = "", hash = ""] = name.split("#");
  const seconds = Number(new URLSearchParams(hash).get("t") ?? 0);
  await page.goto(`file://${resolve(file)}#${hash}`);
  const opened = await page.evaluate(async () => {
    while (!window.slotscope) await new Promise((next) => setTimeout(next, 1));
    return performance.now();
  });
  await page.waitForFunction((at) => window.slotscope._page_time() >= at, seconds, { timeout: 120_000 });
  const times = (await page.evaluate(() => window.slotscope.player.frameTimes(120))).sort((a, b) => a - b);
  const [median = 0, slowest = 0] = [times[60], times[119]];
  console.log(
    `${name}: open after ${opened.toFixed(0)} ms, a frame takes ${median.toFixed(1)} ms, the slowest ${slowest.toFixed(1)} ms`,
  );
  await page.close();
}
await browser.close();
