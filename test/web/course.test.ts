import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import axe from "axe-core";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { textOf } from "../../src/course/lab/syllabus/lesson-text.ts";
import { lessonChapters, lessons } from "../../src/course/lab/syllabus/lessons.ts";
import { exampleLesson } from "../support/example-lesson.ts";
import { click, open, serve } from "./browser.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-course-"));
const still = { reducedMotion: "reduce" } as const;
let url: string;

beforeAll(async () => {
  url = (await serve()).replace(/#.*/, "");
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Stores progress as an earlier visit would have, and loads the page again. */
const withStored = async (page: Page, items: Readonly<Record<string, string>>): Promise<void> => {
  for (const [key, value] of Object.entries(items))
    await page.evaluate(`localStorage.setItem("quorate.progress.${key}", ${JSON.stringify(value)})`);
  await page.reload();
};
const record = (step: string, isFinished: boolean): string =>
  JSON.stringify({ step, isFinished, answers: {}, goals: [] });

const mainAction = async (page: Page): Promise<readonly (string | null)[]> => {
  const link = page.locator(".main-action");
  return [await link.textContent(), await link.getAttribute("href")];
};

it("the first page lists every lesson and starts the first, from at most 100 kB gzipped and no worker", async () => {
  const page = await open("about:blank", still);
  const loaded: string[] = [];
  page.on("request", (request) => loaded.push(request.url()));
  await page.goto(url, { waitUntil: "networkidle" });
  expect(await page.locator(".course-chapter h2").allTextContents()).toEqual(lessonChapters.map(({ title }) => title));
  expect(await page.locator(".lesson-path b").allTextContents()).toEqual(lessons.map(({ title }) => title));
  const pictures = await page.locator(".course-chapter > svg").evaluateAll((all) => all.map((one) => one.innerHTML));
  expect(new Set(pictures).size).toBe(lessonChapters.length);
  expect(await page.evaluate("document.getAnimations().length")).toBe(0);
  expect(loaded.filter((file) => file.includes("worker"))).toEqual([]);
  const texts = await Promise.all(loaded.map(async (file) => (await fetch(file)).text()));
  expect(texts.reduce((sum, text) => sum + gzipSync(text).length, 0)).toBeLessThan(100_000);
  await page.getByRole("link", { name: "Start lesson 1" }).click();
  await page.getByRole("heading", { level: 1, name: lessons[0]!.title }).waitFor();
});

it("the main button continues where the student stopped, and a reset needs a confirmation", async () => {
  const page = await open(url, still);
  await withStored(page, { "lesson.paxos": record("4", false), latest: "paxos" });
  expect(await mainAction(page)).toEqual(["Continue: Paxos", "#lesson/paxos/4"]);
  await withStored(page, { "lesson.paxos": record("4", true) });
  const next = lessons[lessons.findIndex(({ id }) => id === "paxos") + 1]!;
  expect(await mainAction(page)).toEqual([`Continue: ${next.title}`, `#lesson/${next.id}`]);
  await click(page, "Reset progress", "Keep it");
  expect(await page.locator("[data-state=finished] b").allTextContents()).toEqual(["Paxos"]);
  await click(page, "Reset progress", "Reset");
  await page.reload();
  expect((await mainAction(page))[0]).toBe("Start lesson 1");
});

it("damaged progress and blocked storage each give a sentence and a fresh start", async () => {
  const page = await open(url, still);
  await withStored(page, { "lesson.paxos": "{<b>" });
  expect(await page.locator(".notice").textContent()).toContain("damaged");
  await page.addInitScript('Object.defineProperty(window, "localStorage", { get() { throw new Error("denied"); } })');
  await page.reload();
  expect(await page.locator(".notice").textContent()).toContain("doesn't let the page save");
  expect((await mainAction(page))[0]).toBe("Start lesson 1");
});

it("a link with a number of 0.3.0 opens the lesson that had that number", async () => {
  const page = await open(`${url}#lesson/17/4`, still);
  await page.waitForURL(/#lesson\/paxos\/4$/);
  expect(await page.locator("h1").textContent()).toContain("Paxos");
});

it("the search answers with a definition first, and a caption opens its step", async () => {
  const page = await open(url, still);
  await page.getByRole("searchbox").fill("what is a split vote?");
  const first = page.locator(".course-search section").first();
  expect(await first.textContent()).toMatch(/^Split voteAn election in which/);
  expect((await first.boundingBox())!.y).toBeLessThan(200);
  const { id, caption } = textOf(lessons.find((one) => one.id === "paxos")!).steps[2]!;
  await page.getByRole("searchbox").fill(caption.slice(0, 150).replace(/ \S*$/, ""));
  await page.locator(`.course-search a[href="#lesson/paxos/${id}"]`).click();
  await page.locator('main[data-step="3"]').waitFor();
  await page.goBack();
  await page.locator(`.course-search a[href="#lesson/paxos/${id}"]`).click();
  await page.locator('main[data-step="3"]').waitFor();
  await page.getByRole("link", { name: "Course", exact: true }).first().click();
  expect(await page.getByRole("searchbox").inputValue()).toBe("");
});

it("the first search says that it is working, and loads a few files", async () => {
  const page = await open(url, still);
  await page.locator("[data-chapter]").first().waitFor();
  const requests: string[] = [];
  page.context().on("request", (request) => requests.push(request.url()));
  await page.route("**/course-texts.json", async (route) => {
    await page.getByText("Searching …").waitFor();
    await route.continue();
  });
  await page.getByRole("searchbox").fill("paxos");
  await page.locator('.course-search a[href="#lesson/paxos"]').waitFor();
  expect(requests.length, requests.join("\n")).toBeLessThan(15);
});

it("a lecturer's lesson is in the search and among the rules", async () => {
  const own = join(folder, "own.ts");
  writeFileSync(own, exampleLesson.replace(/title: ".*?"/, 'title: "Sharing a <b>printer</b>"'));
  const page = await open((await serve("--lessons", own)).replace(/#.*/, "#lab"), still);
  await page.getByRole("searchbox").fill("printer");
  expect(await page.locator('a[href="#lesson/sender-crashes"]').textContent()).toContain("Sharing a <b>printer</b>");
  await page.getByRole("link", { name: "Rules", exact: true }).click();
  expect(await page.locator(".rules h3").first().textContent()).toBe("Sharing a <b>printer</b>");
});

it("the page of rules prints every rule, without its controls", async () => {
  const page = await open(`${url}#rules`, still);
  await page.locator(".rules").waitFor();
  await page.emulateMedia({ media: "print" });
  expect(await page.locator(".rules li > p:visible").allTextContents()).toEqual(lessons.map(({ rule }) => rule));
  expect(await page.locator("nav:visible, button:visible").count()).toBe(0);
});

it("a link to the glossary shows its term, and a wrong one gives a sentence", async () => {
  const page = await open(`${url}#glossary/split-vote`, still);
  const { y } = (await page.locator(".wanted", { hasText: "Split vote" }).boundingBox())!;
  expect(y > 0 && y < 800).toBe(true);
  expect(await page.locator(".wanted dd a").getAttribute("href")).toBe("#lesson/raft-election");
  await page.goto(`${url}#glossary/Stale%20reads`);
  await page.locator(".wanted", { hasText: "Stale read" }).waitFor();
  await page.goto(`${url}#glossary/%3Cb%3E%zz`);
  expect(await page.getByRole("alert").textContent()).toContain("no term “<b>%zz”");
});

it.each([
  ["consensus/paxos", "lesson/paxos"],
  ["consensus/multi-paxos", "lesson/multi-paxos"],
  ["story", "lessons"],
])("the page #%s leads to #%s", async (from, to) => {
  const page = await open(`${url}#${from}`, still);
  await page.locator("canvas").waitFor();
  expect(await page.locator(`main a[href="#${to}"]`).count()).toBeGreaterThan(0);
});

it.each(["", "#rules", "#glossary/quorum"])(
  "the page %j fits a phone, and has no serious axe finding",
  async (hash) => {
    const page = await open(url + hash, still);
    await withStored(page, { "lesson.rpc": record("2", true), "lesson.paxos": record("2", false) });
    await page.locator("main.course").waitFor();
    await page.evaluate(axe.source);
    for (const [colorScheme, width] of [
      ["light", 1280],
      ["dark", 390],
    ] as const) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 844 });
      const found = await page.evaluate(
        'axe.run().then(({ violations }) => violations.filter(({ impact }) => impact === "serious" || impact === "critical").map(({ id, nodes }) => id + ": " + nodes[0].html))',
      );
      expect(found).toEqual([]);
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);
    }
  },
);
