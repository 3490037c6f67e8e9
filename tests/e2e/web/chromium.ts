// chromium.ts -- the browser of the tests: Debian's Chromium, quiet on the network. CHROMIUM names another one.
import { execFileSync } from "node:child_process";
import { type Browser, chromium } from "playwright-core";

const args = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

export function launch(): Promise<Browser> {
  const executablePath = process.env.CHROMIUM ?? execFileSync("which", ["chromium"], { encoding: "utf8" }).trim();
  return chromium.launch({ executablePath, args });
}
