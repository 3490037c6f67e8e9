// site_html.ts -- the HTML around the pages of the site that `slotscope page` does not write.

/** A lesson or an incident. */
export interface Scenario {
  isLab: boolean;
  name: string; // of its page, without .html
  title: string;
  guide: string; // the path of its Markdown file
}

/** Of a lesson; NaN for an incident. */
export const numberOf = ({ name }: Scenario): number => Number.parseInt(name, 10);

export const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/** Without it, a browser asks the root of the host for an icon. */
export const NO_ICON = '<link rel="icon" href="data:,">';

/** The fonts and colours come from player.css, which a lesson then finds in the cache. */
export function htmlPage(title: string, kind: string, body: string, script = "site.js"): string {
  return `<!doctype html>
<html lang="en" class="site">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escaped(title)} - Slotscope</title>
<link rel="stylesheet" href="player.css">
<link rel="stylesheet" href="site.css">
<link rel="index" href="index.html">
${NO_ICON}
</head>
<body class="${kind}">
${body}
<script src="${script}"></script>
</body>
</html>
`;
}
