import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, it } from "vitest";
import { scenarios } from "../../dist/entries/scenarios.js";
import { click, hashOf, idle, open, replayedHash } from "./browser.ts";

const types: Record<string, string> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };
const missing: string[] = [];

const notes = '<link rel="icon" href="data:,"><iframe src="course/index.html#generals/two" width="500"></iframe>';

/** An ordinary web server with site/ in a subfolder, and lecture notes that embed it. */
const server = createServer(({ url = "" }, response) => {
  if (url === "/notes.html") return void response.writeHead(200, { "Content-Type": "text/html" }).end(notes);
  readFile(url.startsWith("/course/") ? join("site", url.slice("/course/".length)) : "").then(
    (body) => response.writeHead(200, { "Content-Type": types[extname(url)]! }).end(body),
    () => {
      missing.push(url);
      response.writeHead(404).end();
    },
  );
});

beforeAll(async () => {
  execFileSync(process.execPath, ["scripts/build.mjs", "--site"]);
  await once(server.listen(0, "127.0.0.1"), "listening");
});
afterAll(() => void server.close());

const urlOf = (hash: string): string =>
  `http://127.0.0.1:${(server.address() as AddressInfo).port}/course/index.html#${hash}`;

it.each([
  ["", "canvas"],
  ["lab", 'a[href="#consensus/paxos"]'],
  ["models", "main table"],
])("the built site shows the page #%s", async (hash, content) => {
  const page = await open(urlOf(hash));
  await page.locator(content).or(page.getByRole("alert")).first().waitFor();
  await idle(page);
  expect([...missing, ...(await page.getByRole("alert").allTextContents())]).toEqual([]);
});

it("the built site computes the same run as the command", async () => {
  const page = await open(urlOf("consensus/paxos"));
  await click(page, "Random run");
  expect(await hashOf(page)).toBe(await replayedHash(page));
});

it("the built site runs in a frame of another page", async () => {
  const page = await open(new URL("/notes.html", urlOf("")).href);
  await page.frameLocator("iframe").locator("canvas").waitFor();
  expect(missing).toEqual([]);
});

it("the built site says that it needs a server if it is opened as a file", async () => {
  const page = await open(pathToFileURL(join("site", "index.html")).href);
  expect(await page.locator("body").textContent()).toContain("needs a web server");
});

it("the built site loads at most 250 kB gzipped, and no other scenario", async () => {
  const page = await open("about:blank", { reducedMotion: "reduce" });
  const loaded = new Set<string>();
  page.on("request", (request) => loaded.add(request.url()));
  await page.goto(urlOf(""));
  await page.locator("canvas").waitFor();
  const texts = await Promise.all([...loaded].map(async (file) => (await fetch(file)).text()));
  const included = scenarios.filter(({ title }) => texts.some((text) => text.includes(title)));
  expect(included.map(({ id }) => id)).toEqual(["consensus/raft-stale-read"]);
  expect(texts.reduce((sum, text) => sum + gzipSync(text).length, 0)).toBeLessThan(250_000);
});
