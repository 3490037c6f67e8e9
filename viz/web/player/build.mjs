// build.mjs -- bundles the player: node build.mjs FOLDER NOTICE...
// FOLDER has module.js, module.wasm and fonts.css, and gets player.js, player.css, site.js, site.css, site-search.js and
// notices.txt. For the site, player.js is also written in two parts: editor.js and site-player.js.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { build, transformSync } from "esbuild";

const folder = process.argv[2];
if (!folder) throw new Error("usage: node build.mjs FOLDER NOTICE...");
/** @type {import("esbuild").BuildOptions} */
const forBrowsers = { bundle: true, minify: true, format: "iife", target: "es2022" };
const result = await build({
  ...forBrowsers,
  entryPoints: ["main.ts", "editor_main.ts"],
  outdir: ".",
  write: false,
  metafile: true,
});
await build({ ...forBrowsers, entryPoints: ["site_main.ts"], outfile: join(folder, "site.js") });
const search = await build({
  ...forBrowsers,
  entryPoints: ["site_search.ts"],
  outfile: join(folder, "site-search.js"),
  metafile: true,
});
/** The license of each npm package that is in a bundle.
 * @type {(bundle: import("esbuild").Metafile) => string[]} */
const licensesOf = ({ inputs }) => {
  const packages = Object.keys(inputs).flatMap((path) => /^node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []);
  return [...new Set(packages)].sort().map((name) => {
    const file = readdirSync(join("node_modules", name)).find((each) => each.startsWith("LICENSE")) ?? "LICENSE";
    return `${name}\n${"-".repeat(name.length)}\n\n${readFileSync(join("node_modules", name, file), "utf8")}`;
  });
};
const given = process.argv.slice(3).map((path) => readFileSync(path, "utf8"));
const notices = [...given, ...licensesOf(result.metafile)].join("\n\n");
writeFileSync(join(folder, "notices.txt"), [notices, ...licensesOf(search.metafile)].join("\n\n"));
// Zopfli writes the format of gzip. Its output is 4% smaller, but it takes most of a minute.
const [compressor, flags] = process.env.SMALLEST ? ["zopfli", "-c"] : ["gzip", "-9nc"];
const wasm = execFileSync(compressor, [flags, join(folder, "module.wasm")], { maxBuffer: 2 ** 26 }).toString("base64");
// The text stands inside <script> when a page has its own player.
const inlinable = (text = "") => text.replaceAll("</script", "<\\/script");
const editor = inlinable(result.outputFiles[1]?.text);
const player = [
  `const slotscopeNotices=${JSON.stringify(notices)};`,
  transformSync(readFileSync(join(folder, "module.js"), "utf8"), { minify: true, target: "es2022" }).code,
  `const slotscopeWasm="${wasm}";`,
  result.outputFiles[0]?.text,
]
  .map((text) => inlinable(text))
  .join("\n");
writeFileSync(join(folder, "editor.js"), editor);
writeFileSync(join(folder, "site-player.js"), player);
writeFileSync(join(folder, "player.js"), player + editor);
// What runs in Node.js: the site, and the tests of the player.
await build({
  entryPoints: ["site.ts", "same_traces.ts", "browser.ts", "engines.ts", "frames.ts", "opening.ts"],
  outdir: ".",
  bundle: true,
  packages: "external",
  outExtension: { ".js": ".mjs" },
  format: "esm",
  platform: "node",
  target: "node26",
  logLevel: "warning",
});
// The colours are those of the view, so that a page has them before the module has started (theme.ts).
const slotscope = await createRequire(import.meta.url)(resolve(folder, "module.js"))({
  wasmBinary: readFileSync(join(folder, "module.wasm")),
});
const [dark, light, contrast] = ["dark", "light", "dark"].map((scheme, theme) => {
  const colors = Object.entries(JSON.parse(slotscope.UTF8ToString(slotscope._page_colors(theme))));
  return `{color-scheme:${scheme};${colors.map(([name, color]) => `--${name}:${color}`).join(";")}}\n`;
});
const chosen = Object.entries({ dark, light, contrast }).map(([name, rule]) => `:root[data-theme=${name}]${rule}`);
writeFileSync(
  join(folder, "themes.css"),
  `:root${dark}@media (prefers-color-scheme:light){:root${light}}${chosen.join("")}.slides${light}`,
);
/** @type {(name: string, paths: string[]) => void} */
const joinStyles = (name, paths) => {
  const text = paths.map((path) => readFileSync(path, "utf8")).join("");
  writeFileSync(join(folder, name), transformSync(text, { loader: "css", minifyWhitespace: true }).code);
};
joinStyles("player.css", [
  join(folder, "fonts.css"),
  join(folder, "themes.css"),
  "page.css",
  "lesson.css",
  "terminal.css",
  "terminal_layout.css",
  "run.css",
  "lab.css",
  "work.css",
  "editor.css",
  "playground.css",
  "zoom.css",
  "print.css",
]);
joinStyles("site.css", ["site.css", "exam.css"]);
