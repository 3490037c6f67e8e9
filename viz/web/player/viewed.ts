// viewed.ts -- what `slotscope view` of the npm package says about a page (viz/node/host/view.ts).
const { viewed, viewedTheme } = document.documentElement.dataset;

/** When the page was written from the user's own file, as Date.now() gives it; null in a published page. */
export const viewedAt = viewed === undefined ? null : Number(viewed);
/** The value of --theme. */
export const givenTheme = viewedTheme;
