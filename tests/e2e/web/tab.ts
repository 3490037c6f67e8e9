// tab.ts -- a tab of the browser, with the checks that every page must pass.
import assert from "node:assert/strict";
import { join } from "node:path";
import axe from "axe-core";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";

export interface Setup {
  browser: Browser;
  build: string; // has the programs, web/player.js and the site
  pages: string; // what browser.sh has written; tests may add files
  pictures?: string;
}

export const PHONE: BrowserContextOptions = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
/** Between the bars of its browser. */
export const LOW_PHONE: BrowserContextOptions = { ...PHONE, viewport: { width: 390, height: 664 } };
const TARGET_MIN = 44;
const FRAME_MS = Number(process.env.FRAME_MS ?? 0);

/** Runs in a page, and makes each frame late, as on a busy machine. */
function delayFrames(ms: number): void {
  const request = window.requestAnimationFrame.bind(window);
  let waiting: FrameRequestCallback[] = [];
  const flush = (): void => {
    for (const callback of waiting) request(callback);
    waiting = [];
  };
  window.requestAnimationFrame = (callback) => {
    if (waiting.length === 0) setTimeout(flush, ms);
    return waiting.push(callback);
  };
}

/** Each tab has a fresh profile. */
export class Tab {
  private constructor(
    readonly page: Page,
    private readonly setup: Setup,
    private readonly problems: string[] = [],
  ) {
    page.setDefaultTimeout(30_000);
    page.on("pageerror", (error) => this.problems.push(error.stack ?? error.message));
    page.on("request", (request) => {
      if (!/^((file|data|blob|about):|http:\/\/127\.0\.0\.1:)/.test(request.url()))
        this.problems.push(`it requests ${request.url()}`);
    });
  }

  /** With reduced motion unless the options say otherwise, so that each key press is one beat. */
  static async create(setup: Setup, options: BrowserContextOptions = {}): Promise<Tab> {
    const viewport = { width: 1366, height: 768 };
    const profile = await setup.browser.newContext({
      viewport,
      reducedMotion: "reduce",
      colorScheme: "dark",
      ...options,
    });
    if (FRAME_MS > 0) await profile.addInitScript(delayFrames, FRAME_MS);
    return new Tab(await profile.newPage(), setup);
  }

  /** It shares the profile of this tab, and closes with it. */
  async openAnother(): Promise<Tab> {
    return new Tab(await this.page.context().newPage(), this.setup, this.problems);
  }

  /** Opens a page of browser.sh. */
  open(name: string, hash = ""): Promise<void> {
    return this.load(`file://${this.setup.pages}/${name}.html${hash}`);
  }

  /** Loads a page with a player anew, and waits for its first frame. */
  async load(url: string): Promise<void> {
    await this.page.goto("about:blank");
    await this.page.goto(url);
    await this.page.waitForFunction(() => window.slotscope !== undefined);
  }

  async picture(name: string): Promise<void> {
    if (this.setup.pictures) await this.page.screenshot({ path: join(this.setup.pictures, `${name}.png`) });
  }

  /** WCAG 2.1 AA, as far as a program can judge it. */
  async checkAccessibility(what: string): Promise<void> {
    if (!(await this.page.evaluate(() => "axe" in window))) await this.page.evaluate(axe.source);
    const { violations } = await this.page.evaluate(() =>
      (window as unknown as { axe: typeof axe }).axe.run(document, {
        runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"],
      }),
    );
    const found = violations.map((each) => `${each.id}: ${each.help} (${each.nodes[0]?.html})`);
    assert.deepEqual(found, [], what);
    await this.picture(what.replaceAll(/\W+/g, "-"));
  }

  async checkTouchTargets(what: string): Promise<void> {
    const targets = await this.page.evaluate(() =>
      [...document.querySelectorAll("button, input, select, summary, a.button")]
        .filter((each) => each.checkVisibility())
        .map((each) => ({ html: each.outerHTML.slice(0, 80), box: each.getBoundingClientRect().toJSON() as DOMRect })),
    );
    assert.ok(targets.length > 0, `${what} has no controls`);
    const small = targets.filter(({ box }) => Math.min(box.width, box.height) < TARGET_MIN - 0.5);
    assert.deepEqual(small, [], `${what} has small touch targets`);
  }

  /** Fails if a script has thrown an error, or the page has used the network. */
  async close(): Promise<void> {
    assert.deepEqual(this.problems, []);
    await this.page.context().close();
  }
}
