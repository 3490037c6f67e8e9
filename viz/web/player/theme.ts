// theme.ts -- the theme of all pages of a host: the system's, until the user chooses another one.
//
// A line in the head of each page sets data-theme before the first paint. build.mjs writes the colours.
import { button } from "./dom";
import { carry, takeCarried } from "./site_links";
import { givenTheme } from "./viewed";

const THEMES = ["dark", "light", "contrast"]; // in the order of ThemeName in viz/draw/theme.h
export const LIGHT_THEME = THEMES.indexOf("light");
const KEY = "slotscope theme";
const prefersLight = matchMedia("(prefers-color-scheme: light)");
const { dataset } = document.documentElement;

const systemTheme = (): number => THEMES.indexOf(prefersLight.matches ? "light" : "dark");

export function currentTheme(): number {
  const chosen = THEMES.indexOf(dataset.theme ?? "");
  return chosen < 0 ? systemTheme() : chosen;
}

function apply(name: string, isStored: boolean): void {
  dataset.theme = name;
  carry("theme", name, isStored);
}

function keep(name: string): void {
  try {
    localStorage.setItem(KEY, name);
    apply(name, true);
  } catch {
    apply(name, false);
  }
}

function restore(): void {
  try {
    const name = localStorage.getItem(KEY);
    if (name !== null) apply(name, true);
  } catch {
    // If the browser refuses access to its storage, keep the current theme.
  }
}

/** Stores the user's choice. Choosing the system's current theme makes the pages follow the system again. */
export function chooseTheme(theme: number): void {
  keep(theme === systemTheme() ? "system" : THEMES[theme]!);
}

export function themeButton(): HTMLElement {
  return button("Change the theme", () => chooseTheme((currentTheme() + 1) % THEMES.length));
}

/** Applies the stored theme; call it once per page. It also adds the theme button to the start screen, guide and
 * exam. */
export function startTheme(): void {
  const carried = takeCarried("theme");
  if (carried === null) restore();
  else keep(carried);
  if (givenTheme) dataset.theme = givenTheme;
  window.addEventListener("storage", ({ key }) => key === KEY && restore());
  window.addEventListener("pageshow", ({ persisted }) => persisted && restore());
  document.querySelector("body > :is(nav, footer)")?.append(themeButton());
}
