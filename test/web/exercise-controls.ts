import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect } from "vitest";
import { until } from "../support/until.ts";
import { quorate } from "./browser.ts";

const types: Record<string, string> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };

/** Writes the studio with `--out`, and serves it as a static host would: below a path, and without any policy. */
export const staticStudio = (argsOf: (folder: string) => readonly string[] = () => []) => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-exercises-"));
  const requests: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    requests.push(url);
    readFile(join(folder, url)).then(
      (body) => response.writeHead(200, { "Content-Type": types[extname(url)] ?? "application/json" }).end(body),
      () => response.writeHead(404).end(),
    );
  });
  beforeAll(async () => {
    expect(quorate(["studio", "--out", join(folder, "course"), ...argsOf(folder)])).toMatchObject({ status: 0 });
    await once(server.listen(0, "127.0.0.1"), "listening");
  });
  afterAll(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });
  const origin = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { folder, requests, origin, urlOf: (hash: string) => `${origin()}/course/index.html#${hash}` };
};

export const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name, exact: true }).first().click();

/** Replaces the text in the editor. */
export const write = async (page: Page, text: string): Promise<void> => {
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText(text);
};

/** On a busy machine, a whole grade takes longer than one wait may. So each wait is for the end of one more test. */
const untilGraded = async (page: Page): Promise<void> => {
  const isDone = () => page.locator(".score[data-state=done]:not(:has-text('last change'))").isVisible();
  const progress = () => page.locator(".score").textContent();
  while (!(await isDone())) {
    const before = await progress();
    await until(async () => (await progress()) !== before || isDone());
  }
};

/** Presses “Check”, and waits for all tests. Returns the score, and the outcome of each test that has points. */
export const check = async (page: Page): Promise<{ score: number; outcomes: Record<string, string | null> }> => {
  await press(page, "Check");
  await untilGraded(page);
  await press(page, "Tests");
  const rows = await page.locator("[data-test]:not([data-test=processes])").all();
  const outcomes = rows.map(async (row) => [
    await row.getAttribute("data-test"),
    await row.getAttribute("data-outcome"),
  ]);
  return {
    score: Number.parseInt((await page.locator(".score b").textContent())!, 10),
    outcomes: Object.fromEntries(await Promise.all(outcomes)),
  };
};
