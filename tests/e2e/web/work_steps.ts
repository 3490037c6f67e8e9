// work_steps.ts -- what a student does in the tests of work and homework.
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";

const CLICKS_MAX = 80;
const READING_MS = 650; // more than DOUBLE_CLICK_MS in look_ahead.c

/** Waits for a warning, and then until the same request confirms it. */
export async function awaitWarning(page: Page, text: string): Promise<void> {
  await page.locator(".content", { hasText: text }).waitFor();
  await page.waitForTimeout(READING_MS);
}

/** Confirms a link that leads past an open question. */
export async function confirmLink(page: Page): Promise<void> {
  await awaitWarning(page, "The link leads past this question");
  await page.keyboard.press("PageDown");
  await page.locator(".content", { hasText: "The link leads past" }).waitFor({ state: "detached" });
}

/** Goes on until the question is shown, and skips those before it. */
export async function reach(page: Page | Frame, question: string): Promise<void> {
  await page.locator(".lesson > nav button").first().waitFor();
  const isShown = await page.evaluate(
    async ([text, limit, pause]) => {
      for (let i = 0; i < limit; i++) {
        for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame);
        if (document.querySelector(".content")!.textContent!.includes(text)) return true;
        if (/^(Press again|The link)/.test(document.querySelector(".content .warning")?.textContent ?? ""))
          await new Promise((done) => setTimeout(done, pause));
        document.querySelector<HTMLElement>(".skip button, .lesson:not(.end) > nav .next")?.click();
      }
      return false;
    },
    [question, CLICKS_MAX, READING_MS] as const,
  );
  assert.ok(isShown, `the lesson does not reach "${question}"`);
}

/** `choice` counts from 1. */
export const choose = (page: Page | Frame, choice: number): Promise<void> =>
  page
    .locator('.content :is(.choice, .move)[aria-disabled="false"]')
    .nth(choice - 1)
    .click();

export async function predict(page: Page | Frame, question: string, choice: number): Promise<void> {
  await reach(page, question);
  await choose(page, choice);
}

/** Returns the points of the end card, such as "7 of 9 points". */
export async function finish(page: Page): Promise<string> {
  await reach(page, "Hand in");
  return page.locator(".work .points").innerText();
}

/** Returns the name of the file in the folder. */
export async function handIn(page: Page, student: string, folder: string, frame = page.mainFrame()): Promise<string> {
  await frame.getByLabel("Your name or student number").fill(student);
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    frame.getByRole("button", { name: "Hand in" }).click(),
  ]);
  await file.saveAs(join(folder, file.suggestedFilename()));
  await frame.locator(".hand-in", { hasText: file.suggestedFilename() }).waitFor();
  return file.suggestedFilename();
}

export async function useMenu(page: Page, name: string): Promise<void> {
  await page.getByLabel("Menu").locator("visible=true").first().click();
  await page.locator("details[open] .popup").getByText(name, { exact: true }).click();
}
