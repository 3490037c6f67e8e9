// view.ts -- shows a page or a site in the browser, and writes it again whenever its file is saved, or its
// folder gets more results.
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { withSlashes } from "./files.ts";
import { die, runCommandLine, SIGNALS } from "./run.ts";

const POLL_MS = 250;
const RESULTS_POLL_MS = 2000; // a sweep that still runs changes its results all the time

function openInBrowser(page: string): void {
  const openers: Record<string, string> = { win32: "explorer", darwin: "open" };
  const opener = process.env.BROWSER || (openers[process.platform] ?? "xdg-open");
  spawn(opener, [page], { detached: true, stdio: "ignore" })
    .on("error", () => process.stderr.write(`slotscope: ${opener} cannot be started; open ${page} in a browser\n`))
    .unref();
}

/** Editors often replace a file, so its name is polled. The result is "" while there is no such file. */
function versionOf(path: string): string {
  const about = statSync(path, { bigint: true, throwIfNoEntry: false });
  return about ? `${about.ino} ${about.size} ${about.mtimeNs}` : "";
}

/** `words` is a command line of page or site. Returns only if the first page cannot be written, with that status. */
export async function view([command = "", ...words]: string[], path: string): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), "slotscope-")),
    page = join(folder, "index.html");
  const removeFolder = () => rmSync(folder, { recursive: true, force: true });
  for (const signal of SIGNALS)
    process.on(signal, () => {
      removeFolder();
      die(signal);
    });
  const write = () => runCommandLine([command, "-o", withSlashes(command === "site" ? folder : page), ...words]);
  const isResults = statSync(path, { throwIfNoEntry: false })?.isDirectory(),
    watched = isResults ? join(path, "results.jsonl") : path;
  let shown = versionOf(watched);
  const { status } = await write();
  if (status !== 0) {
    removeFolder();
    return status;
  }
  openInBrowser(page);
  const when = isResults ? `If ${path} gets more results` : `After you save ${path}`;
  process.stdout.write(`${when}, reload the page in the browser. Ctrl-C ends this.\n`);
  for (;;) {
    await setTimeout(isResults ? RESULTS_POLL_MS : POLL_MS);
    const saved = versionOf(watched);
    if (saved === shown || saved === "") continue;
    shown = saved;
    await write(); // after an error, which the program prints, the previous page stays
  }
}
