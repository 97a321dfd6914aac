import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { command, type Finished } from "../e2e/cli/command.ts";
import { configuredLimitMs } from "../support/until.ts";
import { launchChromium } from "./launch.ts";

const studios: ChildProcess[] = [];
let browser: Browser;

beforeAll(async () => {
  browser = await launchChromium();
});

afterAll(async () => {
  for (const studio of studios) studio.kill();
  await browser.close();
});

/** Runs the command and waits for it to exit. */
export const quorate = (args: readonly string[]): Finished =>
  spawnSync(process.execPath, [command, ...args], { encoding: "utf8" });

/** Starts `quorate studio` until the end of the test file, and returns the address that it prints. */
export const startStudio = async (...args: readonly string[]): Promise<string> => {
  const studio = spawn(process.execPath, [command, "studio", ...args, "--json"], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  studios.push(studio);
  const [line] = await once(studio.stdout!, "data");
  return (JSON.parse(String(line)) as { url: string }).url;
};

/** Starts a studio on a free port. */
export const serve = (...args: readonly string[]): Promise<string> => startStudio(...args, "--port", "0");

/**
 * Disables the studio's time limits, so that results don't depend on machine load. Searches then end by run count, and
 * a run times out only when the test calls `expire()` in the page.
 */
const stopClocks = async (page: Page): Promise<void> => {
  await page.route("**/engine/worker.js", async (route) => {
    const response = await fetch(route.request().url());
    await route.fulfill({
      headers: Object.fromEntries(response.headers),
      body: `performance.now = () => 0;${await response.text()}`,
    });
  });
  await page.addInitScript(`{
    const start = setTimeout;
    window.setTimeout = (run, ms, ...rest) => (ms === 20000 ? void (window.expire = run) : start(run, ms, ...rest));
  }`);
};

/** Opens an empty page. `errors` collects what it does not catch. */
export const newPage = async (options: BrowserContextOptions): Promise<{ page: Page; errors: Error[] }> => {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, ...options });
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));
  page.setDefaultTimeout(configuredLimitMs());
  await stopClocks(page);
  return { page, errors };
};

/** Opens a page until the end of the test. An uncaught error in it fails the test. */
export const open = async (url: string, options: BrowserContextOptions = {}): Promise<Page> => {
  const { page, errors } = await newPage(options);
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  await page.goto(url);
  return page;
};

/** Waits until the page has nothing pending. */
export const idle = (page: Page): Promise<void> => page.locator("main:not([aria-busy=true])").waitFor();

/** Clicks buttons by name, and waits for the page to be idle after each. */
export const click = async (page: Page, ...names: readonly (string | RegExp)[]): Promise<void> => {
  for (const name of names) {
    await idle(page);
    await page.getByRole("button", { name, exact: true }).first().click();
  }
  await idle(page);
};

/** The hash of the run that the page shows. */
export const hashOf = async (page: Page): Promise<string> => {
  await idle(page);
  return /hash (\w{8})/.exec((await page.locator(".facts").textContent())!)![1]!;
};

/** Runs the command that the page offers for its run, and returns the hash that it prints. */
export const replayedHash = async (page: Page): Promise<string> => {
  const words = (await page.getByLabel("Command").inputValue()).split(" ");
  return (JSON.parse(quorate([...words.slice(2), "--json"]).stdout) as { hash: string }).hash;
};

/** Presses the way on until a lesson's step is over. It runs in the page, so the step can't end between look and press. */
export const finishStep = (page: Page): Promise<void> =>
  page.evaluate(`(async () => {
    while (document.querySelector("main:not(:has(.game)) [data-is-over=false]")) {
      document.querySelector(".pager .go").click();
      await new Promise((done) => setTimeout(done));
    }
  })()`);
