import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import type { Browser } from "playwright-core";
import { scenarios } from "quorate/scenarios";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { runHashes } from "#tools";
import { configuredLimitMs } from "../support/until.ts";
import { launchChromium, launchFirefox } from "./launch.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** Serves dist/ unchanged, because the pure entries are ES modules that need no bundler. */
const server = createServer((request, response) => {
  const path = normalize(new URL(request.url ?? "/", "http://localhost").pathname);
  if (path === "/")
    return void response.setHeader("content-type", "text/html").end("<!doctype html><title>quorate</title>");
  readFile(join(root, "dist", path)).then(
    (body) => response.setHeader("content-type", "text/javascript").end(body),
    () => response.writeHead(404).end(),
  );
});
let browser: Browser;

const siteUrl = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  browser = await launchChromium();
});

afterAll(async () => {
  await browser.close();
  server.close();
});

describe("the pure entries in Chromium", () => {
  it.each([".", "model", "protocols", "check", "simulate", "explore", "machines", "scenarios", "trace"])(
    "%s loads and exports the same names",
    async (room) => {
      const page = await browser.newPage();
      page.setDefaultTimeout(configuredLimitMs());
      await page.goto(siteUrl());
      const path = `/entries/${room === "." ? "quorate" : room}.js`;
      // The script is a string, because the test runner would rewrite an import() inside a function.
      const names = await page.evaluate(`import(${JSON.stringify(path)}).then((room) => Object.keys(room).sort())`);
      const here = (await import(join(root, "dist", path))) as object;
      expect(names).toEqual(Object.keys(here).sort());
      await page.close();
    },
  );
});

describe("determinism", () => {
  const script = `Promise.all([import("/entries/scenarios.js"), import("/entries/internal/tools.js")])
    .then(([{ scenarios }, { runHashes }]) => runHashes(scenarios, [1, 2, 3]))`;

  const expectNodesHashes = (hashes: unknown): void => {
    expect(scenarios.length).toBeGreaterThan(0);
    expect(hashes).toEqual(runHashes(scenarios, [1, 2, 3]));
  };

  it("the same seed gives the same hash in Chromium as in Node", async () => {
    const page = await browser.newPage();
    page.setDefaultTimeout(configuredLimitMs());
    await page.goto(siteUrl());
    expectNodesHashes(await page.evaluate(script));
    await page.close();
  });

  // Chromium and Node share V8, so only Firefox shows what depends on the engine.
  it("the same seed gives the same hash in Firefox as in Node", async () => {
    const firefox = await launchFirefox();
    onTestFinished(() => firefox.close());
    const page = await firefox.newPage();
    page.setDefaultTimeout(configuredLimitMs());
    await page.goto(siteUrl());
    expectNodesHashes(await page.evaluate(script));
  });
});
