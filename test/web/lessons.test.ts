import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import axe from "axe-core";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { lessons } from "../../src/lab/course/lessons.ts";
import { exercises } from "../../src/lab/exercises/index.ts";
import { exampleWithGame } from "../support/example-lesson.ts";
import { click, newPage, open, quorate, serve } from "./browser.ts";

const types: Record<string, string> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".json": "application/json",
};
const folder = mkdtempSync(join(tmpdir(), "quorate-lessons-"));
const server = createServer(({ url = "" }, response) => {
  readFile(join(folder, url)).then(
    (body) => response.writeHead(200, { "Content-Type": types[extname(url)]! }).end(body),
    () => response.writeHead(404).end(),
  );
});
const urls = { served: "", static: "" };

beforeAll(async () => {
  const own = join(folder, "own.ts");
  writeFileSync(own, exampleWithGame);
  urls.served = (await serve("--lessons", own)).replace(/#.*/, "");
  expect(quorate(["studio", "--out", join(folder, "course"), "--lessons", own]).status).toBe(0);
  await once(server.listen(0, "127.0.0.1"), "listening");
  urls.static = `http://127.0.0.1:${(server.address() as AddressInfo).port}/course/index.html`;
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

const seriousFindings = async (page: Page): Promise<unknown> => {
  // On a phone the buttons float over the page until its end, and axe would take them for the background of a text.
  await page.evaluate("scrollTo(0, document.body.scrollHeight)");
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source);
  return page.evaluate(
    'axe.run().then(({ violations }) => violations.filter(({ impact }) => impact === "serious" || impact === "critical").map(({ id, nodes }) => id + ": " + nodes[0].html))',
  );
};

const win = async (page: Page, solution: readonly string[]): Promise<void> => {
  for (const [turn, name] of solution.entries())
    await page.locator(`.game[data-turn="${turn}"]`).getByRole("button", { name, exact: true }).click();
  await page.getByText("You win.").waitFor();
};

const titleOf = (page: Page) => page.locator(".caption h2").evaluate((title) => title.firstChild!.textContent);

/** Each walk takes seconds, so outside the campaign the two sites share the lessons. */
const lessonsOn = (site: "served" | "static") =>
  lessons.filter((_, at) => process.env["QUORATE_CAMPAIGN"] === "1" || at % 2 === Number(site === "static"));

describe.each([
  { site: "served", viewport: { width: 1440, height: 900 }, colorScheme: "light" },
  { site: "static", viewport: { width: 390, height: 844 }, colorScheme: "dark" },
] as const)("the $site site at $viewport.width pixels", ({ site, viewport, colorScheme }) => {
  // One page follows the links to all lessons, as a student's would: a new one takes seconds to load.
  let shared: Awaited<ReturnType<typeof newPage>>;
  beforeAll(async () => {
    shared = await newPage({ viewport, colorScheme, reducedMotion: site === "static" ? "reduce" : "no-preference" });
  });
  afterAll(() => shared.page.close());

  it.each(lessonsOn(site))(
    "walks through $id, with caption and picture on the first screen",
    async ({ id, runs, rule }) => {
      const { page, errors } = shared;
      await page.goto(`${urls[site]}#lesson/${id}`);
      const steps = runs.flatMap((run) => run.steps);
      const lastFix = steps.findLastIndex(({ part }) => part === "fix");
      // Axe takes most of the time, so it sees one step of each lesson, and each site another kind of step.
      const audited = site === "served" ? steps.findIndex(({ question }) => question) : lastFix;
      for (const [at, { title, question, verdict, game }] of steps.entries()) {
        if (at > 0) await page.locator(".pager .primary").click();
        await page.locator(`main[data-step="${at + 1}"] .space-time svg`).waitFor();
        expect([await titleOf(page), new URL(page.url()).hash]).toEqual([
          title,
          `#lesson/${id}${at > 0 ? `/${at + 1}` : ""}`,
        ]);
        const picture = (await page.locator(".space-time").boundingBox())!;
        expect(picture.y + picture.height, title).toBeLessThan(viewport.height);
        expect(await page.evaluate("document.documentElement.scrollWidth"), title).toBe(viewport.width);
        expect(await page.locator(".outcome.violated").count()).toBe(Number(verdict === "violated"));
        if (game === undefined) expect(await page.locator(".code mark").textContent()).not.toBe("");
        else await win(page, game.solution);
        if (question !== undefined) await click(page, question.options.find(({ isRight }) => isRight)!.text);
        if (at === lastFix) expect(await page.locator(".rule").textContent()).toContain(rule);
        const offered = at < lastFix ? [] : exercises.filter(({ lesson }) => lesson === id);
        if (at === 0 || at >= lastFix)
          expect(await page.locator(".exercise code").allTextContents()).toEqual(
            offered.map(({ name }) => `npx quorate exercise start ${name}`),
          );
        if (at === audited || game !== undefined) expect(await seriousFindings(page)).toEqual([]);
      }
      expect(errors.splice(0)).toEqual([]);
    },
  );

  it("lists a lecturer's lesson first, shows its words as text, and plays its game", async () => {
    const page = await open(`${urls[site]}#lessons`, { viewport, colorScheme });
    await page.locator("[data-chapter=own] a").first().waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    await page.locator("[data-chapter=own] a").first().click();
    await click(page, "Break it: crash the sender", "No", "Next");
    expect(await page.locator(".caption p").textContent()).toContain("Make <b>p1</b>");
    await click(page, "Deliver it");
    await page.getByText("Not this time. They agree.").waitFor();
    await click(page, "Show a way to win");
    await page.getByText("One way to win: Lose it.").waitFor();
    await click(page, "Undo");
    await win(page, ["Lose it"]);
    expect(await page.locator(".outcome.violated").count()).toBe(1);
    expect(await seriousFindings(page)).toEqual([]);
  });
});

it("a question stops the arrow key until it is answered, and says why an answer is wrong", async () => {
  const page = await open(`${urls.served}#lesson/lamport-clocks/2`);
  const title = await titleOf(page);
  await page.keyboard.press("ArrowRight");
  expect(await titleOf(page)).toBe(title);
  await click(page, "2");
  expect(await page.locator(".question [role=status]").textContent()).toMatch(
    /Not “2”.*before its own send.*“4” is right/,
  );
  await page.keyboard.press("ArrowRight");
  await page.locator('main[data-step="3"]').waitFor();
});

it("a line that a bug replaces is not shown as the code that ran", async () => {
  const page = await open(`${urls.served}#lesson/lamport-clocks/7`);
  expect(await page.locator(".code mark").textContent()).toContain("Math.max(own, theirs) + 1");
  expect(await page.locator(".code h2").last().textContent()).toContain("did not run");
});

it("a presentation has larger type, and goes past questions with the keys", async () => {
  const page = await open(`${urls.served}#lesson/lamport-clocks/2`, { viewport: { width: 1920, height: 1080 } });
  await click(page, "Present");
  await page.keyboard.press("PageDown");
  await page.locator('main.present[data-step="3"]').waitFor();
  expect(page.url()).toMatch(/\/3\/present$/);
  expect(
    await page.evaluate('parseInt(getComputedStyle(document.querySelector(".caption")).fontSize)'),
  ).toBeGreaterThan(24);
  await page.keyboard.press("Escape");
  await page.locator("main.page").waitFor();
});

it("a frame of 500 pixels shows the caption, the pictures, the answered question and the way on", async () => {
  const page = await open(`${urls.static}#lesson/paxos/4/embed`, { viewport: { width: 760, height: 500 } });
  await page.locator(".question button").first().click();
  for (const part of [".caption", ".space-time svg", ".state svg", ".question", ".pager"]) {
    const { y, height } = (await page.locator(part).boundingBox())!;
    expect(y + height, part).toBeLessThanOrEqual(500);
  }
});

it("the lab draws the views of a scenario", async () => {
  const page = await open(`${urls.served}#convergence/last-writer-wins`);
  expect(await page.locator(".state-drawing [role=img]").getAttribute("aria-label")).toContain(
    "The replicas. p0 has: value",
  );
});

it("a step is saved as an SVG with its caption", async () => {
  const page = await open(`${urls.served}#lesson/paxos/12`);
  await page.getByText("Share", { exact: true }).click();
  const [download] = await Promise.all([page.waitForEvent("download"), click(page, "Save this step as SVG")]);
  const svg = readFileSync(await download.path(), "utf8");
  expect(download.suggestedFilename()).toBe("paxos-12.svg");
  for (const words of ["Two values are decided (with a bug)", "Acceptors check only the ballot", "dog in 5"])
    expect(svg.replace(/<[^>]*>/g, "")).toContain(words);
  await page.goto(`data:image/svg+xml,${encodeURIComponent(svg)}`);
  expect(await page.locator("parsererror").count()).toBe(0);
});

it.each([
  ["paxxos", 'There is no lesson "paxxos"'],
  ["paxos/99", "has 13 steps, and no step 99"],
  ["paxos/2/slides", 'This link ends in "slides"'],
])("the wrong link #lesson/%s gives a sentence", async (rest, sentence) => {
  const page = await open(`${urls.served}#lesson/${rest}`);
  expect(await page.getByRole("alert").textContent()).toContain(sentence);
});
