// `npm run bench -- studio [--json]`
//
// Measures the studio in Chromium: the bytes and time until the first frame, and the frame rate while a lesson plays,
// and while it pans and zooms through traces of growing length; and the times of an exercise.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, type Page } from "playwright-core";
import { type Measurement, measurementsText } from "./support/measurement.ts";

const lengths: readonly number[] = [10_000, 100_000, 1_000_000];
const processes = 5;
const folder = mkdtempSync(join(tmpdir(), "quorate-studio-"));

/** The scripts are not compiled with the benchmarks, which run from .cache/bench. */
const script = <Exports>(path: string): Promise<Exports> =>
  import(new URL(`../../scripts/${path}`, import.meta.url).href);

/** Writes a trace file of `events` events, in which each process sends to the next one in a ring. */
const writeRun = async (path: string, events: number): Promise<void> => {
  const file = createWriteStream(path);
  const nodes = Array.from({ length: processes }, (_, id) => ({ id, name: `s${id + 1}` }));
  const model = { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" };
  const header = { format: "quorate-trace", version: 1, scenario: "bench/ring", model, parameters: {}, seed: 1 };
  file.write(`${JSON.stringify({ ...header, code: "bench", nodes })}\n`);
  for (let id = 0; id < events; id += 2) {
    const [from, to] = [(id / 2) % processes, (id / 2 + 1) % processes];
    const send = { id, kind: "send", node: from, at: id, peer: to, data: { kind: "token", round: id } };
    const deliver = { id: id + 1, kind: "deliver", node: to, at: id + 1, cause: id, peer: from };
    if (!file.write(`${JSON.stringify(send)}\n${JSON.stringify(deliver)}\n`)) await once(file, "drain");
  }
  file.end();
  await once(file, "finish");
};

/** Starts a studio server, which is killed when the result is disposed. */
const serve = async (path?: string): Promise<{ readonly url: string } & Disposable> => {
  const args = ["dist/cli/main.js", "studio", ...(path === undefined ? [] : [path]), "--port", "0", "--json"];
  const studio = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  const [line] = await once(studio.stdout!, "data");
  const { url } = JSON.parse(String(line)) as { url: string };
  return { url, [Symbol.dispose]: () => void studio.kill() };
};

/** A script for the page. It pans, zooms in to 20 events and out again, and returns the frame times in milliseconds. */
const frames = (events: number): string => `new Promise((resolve) => {
  const canvas = document.querySelector("canvas.diagram");
  const times = [];
  let before = performance.now();
  let count = 0;
  requestAnimationFrame(function next(now) {
    times.push(now - before);
    before = now;
    if (++count > 120) return resolve(times.slice(1));
    const zooms = count % 2 === 0;
    const delta = ${(250 * Math.log(events / 20)) / 30};
    canvas.dispatchEvent(new WheelEvent("wheel", { deltaY: count <= 60 ? -delta : delta, ctrlKey: zooms, shiftKey: !zooms, clientX: 700, bubbles: true, cancelable: true }));
    requestAnimationFrame(next);
  });
})`;

const quantile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) * share)]!;

const frameRate = (what: string, times: readonly number[], remark = ""): Measurement => {
  const meanMs = times.reduce((sum, ms) => sum + ms, 0) / times.length;
  const [median, slow] = [0.5, 0.95].map((share) => quantile(times, share).toFixed(1));
  const beside = `time of a frame: median ${median} ms, p95 ${slow} ms${remark}`;
  return { what, measured: Math.round(1_000 / meanMs), unit: "frames/s", beside };
};

/** A script for the page. It returns the times of at most 600 frames, for as long as a selector matches. */
const framesWhile = (selector: string): string => `(async () => {
  const frame = () => new Promise(requestAnimationFrame);
  const times = [];
  for (let before = await frame(); times.length < 600 && document.querySelector("${selector}"); ) {
    const now = await frame();
    times.push(now - before);
    before = now;
  }
  return times;
})()`;

const lessonFrames = async (page: Page): Promise<readonly Measurement[]> => {
  using studio = await serve();
  const timesWhile = async (selector: string): Promise<readonly number[]> => {
    await page.locator(selector).waitFor();
    return page.evaluate(framesWhile(selector));
  };
  // This step has the largest file, and the sketch with the most marks in motion.
  await page.goto(new URL("#lesson/why-distribute/4", studio.url).href, { waitUntil: "commit" });
  const drawn = await page.waitForFunction('document.querySelector(".space-time .drawing svg") && performance.now()');
  const firstMs = Number(await drawn.jsonValue());
  await page.getByRole("button", { name: "Show me" }).click();
  const step = await timesWhile(".space-time[data-is-playing=true]");
  await page.goto(new URL("#lesson/raft-log/play", studio.url).href);
  await page.getByRole("button", { name: "Free play" }).click();
  return [
    { what: "studio, first frame of a lesson", measured: firstMs, unit: "ms" },
    frameRate("studio, a step of a lesson plays", step),
    frameRate("studio, Raft's playground plays", await timesWhile(".playground[data-pace=playing]")),
  ];
};

const secondsOf = async (work: () => Promise<unknown>): Promise<number> => {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1_000;
};

const withoutProcesses = `import { defineExercise, findExercise } from "quorate";
const raft = findExercise("raft")!;
export default defineExercise({ ...raft, tests: raft.tests.filter(({ stage }) => stage !== "processes") });`;

/** Opens Raft's exercise and checks its starting file. Then it grades a solution, beside the command line. */
const exerciseTimes = async (page: Page): Promise<readonly Measurement[]> => {
  using studio = await serve();
  const solution = "test/exercises/raft/figure-2.ts";
  const checkUntil = async (selector: string): Promise<void> => {
    await page.getByRole("button", { name: "Check", exact: true }).click();
    // A locator would look only twice a second.
    await page.waitForFunction(`document.querySelector("${selector}")`, undefined, { polling: 20, timeout: 600_000 });
  };
  // This server makes the script on the first request, but a static host has it ready.
  await (await fetch(new URL("/studio/sandbox/course.js", studio.url))).text();
  const editor = await secondsOf(async () => {
    await page.goto(new URL("#exercise/raft", studio.url).href);
    await page.locator(".cm-content").click();
  });
  const counterexample = await secondsOf(() => checkUntil(".counterexample canvas"));
  await page.locator(".cm-content").press("Control+a");
  await page.keyboard.insertText(readFileSync(solution, "utf8"));
  const inPage = await secondsOf(() => checkUntil(".score[data-state=done]"));
  assert.match((await page.locator(".score").textContent())!, /^100 of 100/);
  const exercise = join(folder, "raft.exercise.ts");
  writeFileSync(exercise, withoutProcesses);
  const command = await secondsOf(async () =>
    execFileSync(process.execPath, ["dist/cli/main.js", "exercise", "check", solution, "--exercise", exercise]),
  );
  const beside = `the command line, with the same tests: ${command.toFixed(1)} s; ratio ${(inPage / command).toFixed(2)}`;
  return [
    { what: "studio, the editor of an exercise is usable", measured: editor, unit: "s" },
    { what: "studio, from then to the starting file's counterexample", measured: counterexample, unit: "s" },
    { what: "studio, a full grade of Raft", measured: inPage, unit: "s", beside },
  ];
};

const framesOf = async (page: Page, events: number): Promise<readonly Measurement[]> => {
  const path = join(folder, `${events}.jsonl`);
  await writeRun(path, events);
  using studio = await serve(path);
  const start = performance.now();
  await page.goto(studio.url);
  await page.locator("main[aria-busy=false] .facts", { hasText: "records" }).waitFor({ timeout: 300_000 });
  const openSeconds = (performance.now() - start) / 1_000;
  const times = (await page.evaluate(frames(events))) as readonly number[];
  const what = `studio, zooming and panning through ${events.toLocaleString("en")} events`;
  return [frameRate(what, times, `; the file opens in ${openSeconds.toFixed(1)} s`)];
};

const firstFrame = async (page: Page): Promise<readonly Measurement[]> => {
  using studio = await serve();
  const start = performance.now();
  await page.goto(new URL("#story", studio.url).href);
  await page.locator("canvas.diagram").waitFor();
  const runMs = performance.now() - start;
  const firstMs = Number(await page.evaluate('performance.getEntriesByType("paint").at(-1).startTime'));
  const { firstFrameBytes } = await script<{ readonly firstFrameBytes: () => number }>("build/site.mjs");
  return [
    {
      what: "studio, loaded before the first frame",
      measured: firstFrameBytes() / 1_000,
      unit: "kB, compressed",
    },
    { what: "studio, first frame", measured: firstMs, unit: "ms" },
    { what: "studio, a cluster runs in the page", measured: runMs, unit: "ms" },
  ];
};

const { findChromium } = await script<{ readonly findChromium: () => string }>("test/chromium.mjs");
const browser = await chromium.launch({ executablePath: findChromium(), args: ["--no-sandbox"] });
const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, bypassCSP: true });
const measurements: Measurement[] = [];
try {
  measurements.push(...(await firstFrame(page)), ...(await lessonFrames(page)), ...(await exerciseTimes(page)));
  for (const events of lengths) measurements.push(...(await framesOf(page, events)));
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
console.log(
  process.argv.includes("--json") ? JSON.stringify({ measurements }, null, 2) : measurementsText(measurements),
);
