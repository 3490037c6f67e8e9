// view.ts -- shows a page or a site in the browser, and writes it again whenever its file is saved, or its
// folder gets more results.
import { spawn } from "node:child_process";
import { globSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { withSlashes } from "./files.ts";
import { die, type RunResult, runCommandLine, SIGNALS } from "./run.ts";

const POLL_MS = 250;
const RESULTS_POLL_MS = 2000; // a sweep that still runs changes its results all the time
const ALERT_STYLE =
  "position:fixed;inset:0 0 auto;z-index:9;margin:0;padding:12px 16px;border-bottom:3px solid;background:var(--panel);" +
  "color:var(--danger);font-size:18px;line-height:1.4;overflow-wrap:anywhere;white-space:pre-line";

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

/** Sets the attributes of each page in the folder, for viz/web/player/viewed.ts. A `problem` is shown above the page. */
function markPages(folder: string, attributes: string, problem: string): void {
  const text = problem.replaceAll("&", "&amp;").replaceAll("<", "&lt;"),
    alert =
      problem &&
      `<p id="viewed-problem" role="alert" style="${ALERT_STYLE}">This is the previous version, because of an error.\n${text}</p>`;
  for (const name of globSync("*.html", { cwd: folder })) {
    const page = readFileSync(join(folder, name), "utf8")
      .replace(/<html.*?(?= lang=)/, `<html${attributes}`)
      .replace(/(<p id="viewed-problem"[^<]*<\/p>)?<\/body>\n<\/html>\n$/, () => `${alert}</body>\n</html>\n`);
    writeFileSync(join(folder, name), page);
  }
}

/** `words` is a command line of page or site. Returns only if the first page cannot be written, with that status. */
export async function view({
  words: [command = "", ...words],
  path,
  attributes,
}: NonNullable<RunResult["view"]>): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), "slotscope-")),
    page = join(folder, "index.html");
  const removeFolder = () => rmSync(folder, { recursive: true, force: true });
  for (const signal of SIGNALS)
    process.on(signal, () => {
      removeFolder();
      die(signal);
    });
  const write = async (): Promise<number> => {
    if (command === "site") markPages(folder, "", ""); // it replaces only files that are as it wrote them
    const { status, errors } = await runCommandLine([
      command,
      "-o",
      withSlashes(command === "site" ? folder : page),
      ...words,
    ]);
    markPages(folder, ` data-viewed="${Date.now()}"${attributes}`, status === 0 ? "" : errors);
    return status;
  };
  const isResults = statSync(path, { throwIfNoEntry: false })?.isDirectory(),
    watched = isResults ? join(path, "results.jsonl") : path;
  let shown = versionOf(watched);
  const status = await write();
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
    await write();
  }
}
