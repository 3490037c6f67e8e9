// terminal_steps.ts -- what the tests of the terminal and of labs do in a page.
import type { Locator, Page } from "playwright-core";

export const field = (page: Page): Locator => page.getByRole("textbox", { name: "Command" });
export const row = (page: Page, hasText: string | RegExp): Locator => page.locator(".terminal-row", { hasText }).last();

/** Enters a line, and waits for a row with the reply. */
export async function enter(page: Page, line: string, reply: string | RegExp = line): Promise<void> {
  await field(page).fill(line);
  await field(page).press("Enter");
  await row(page, reply).waitFor();
}

export const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };

export async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((it) => navigator.clipboard.writeText(it), text);
  await page.keyboard.press("Control+v");
}

/** Selects all text of an element, and returns what Ctrl+C copies. */
export async function copy(source: Locator): Promise<string> {
  const page = source.page();
  await page.getByRole("log").focus();
  await source.evaluate((it) => getSelection()!.selectAllChildren(it));
  await page.keyboard.press("Control+c");
  return page.evaluate(() => navigator.clipboard.readText());
}
