import { renameSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, describe, expect, it } from "vitest";
import { paxosExercise } from "../../src/lab/exercises/paxos/exercise.ts";
import { scratchFolder } from "../e2e/cli/command.ts";
import { replaced, solutionText } from "../exercises/cases.ts";
import { ordinaryProject, ordinaryWords, writeFiles } from "../support/project.ts";
import { click, hashOf, idle, open, quorate, replayedHash, serve } from "./browser.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const write = (name: string, content: string | Buffer): string => {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
};

/** A scenario of two files, with some statements in the handler of its message. */
const scenarioWith = (statements: string): string => {
  write("receive.mts", `type Io = any;\n\nexport const receive = (io: Io, odd: boolean): void => { ${statements} };`);
  return write(
    "mine.mts",
    `import { network, property, scenario, stack, toggle } from "quorate";
import { receive } from "./receive.mts";
const module = (odd: boolean) => ({ name: "mine", source: "test", init: () => ({}), upon: {
  request: { go: (s, io) => io.links.send(1, "hello") }, links: { deliver: (s, io) => receive(io, odd) } } });
export const mine = scenario({ id: "my/own", title: "Mine", parameters: { odd: toggle("misbehave", false) },
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  setup: ({ odd }) => ({ faults: { crashes: 0 },
    processes: ["a", "b"].map((name) => ({ name, stack: stack(module(odd), { links: network() }) })),
    workload: () => [{ node: 0, calls: [{ request: "go", args: [] }] }],
    properties: [property({ id: "Q", kind: "safety", text: "All is quiet.", init: () => ({}), on(s, { kind, event }, report) {
      report.premise(); if (kind === "indication") report.violated("it was <b>loud</b>", event); } })] }) });`,
  );
};

const run = /^Run .*mine/;

const says = (page: Page, hasText: string | RegExp): Promise<void> =>
  page.locator(".banner").filter({ hasText }).waitFor();

describe("a scenario file", () => {
  it("the printed studio command opens a violation, runs the file only after consent, and follows a fix", async () => {
    const { stdout } = quorate(["run", scenarioWith("io.up.noise();"), "--runs", "3"]);
    const page = await open("about:blank");
    const loaded: string[] = [];
    page.on("request", (request) => loaded.push(request.url()));
    await page.goto(await serve(.../^npx quorate studio (.*)$/m.exec(stdout)![1]!.split(" ")));
    await page.getByRole("button", { name: run }).waitFor();
    expect(loaded.join()).not.toContain("mine.mts");
    await click(page, run);
    expect(loaded.join()).toContain("mine.mts");
    expect(await page.locator(".violation").textContent()).toContain("It was <b>loud</b>.");
    expect(await hashOf(page)).toBe(await replayedHash(page));
    const link = page.url();
    scenarioWith("");
    await says(page, /has changed.*no longer violates All is quiet \(Q\)/);
    await says(page, "No violation in 1,000 random runs");
    expect(await hashOf(page)).toBe(await replayedHash(page));
    await page.goto(link);
    await click(page, run);
    await says(page, /has changed since this run.*no longer violates All is quiet \(Q\)/);
  });

  it("saves keep the seed and the parameters, and a broken or missing file keeps the previous run", async () => {
    const page = await open(await serve(scenarioWith("")));
    await click(page, run, /^Random run/);
    await page.getByText("Parameters", { exact: true }).click();
    await page.getByLabel("odd").click();
    await page.keyboard.press("Escape");
    await idle(page);
    const saveByRename = (body: string): void =>
      renameSync(write("next", `export const receive = (io, odd) => { ${body} };`), join(folder, "receive.mts"));
    saveByRename("if (odd) io.up.noise();");
    await says(page, "It now violates All is quiet");
    expect(await page.locator(".facts").textContent()).toContain("seed 2");
    const hash = await hashOf(page);
    saveByRename("const = ;");
    await says(page, /cannot be loaded.*receive\.mts:1/);
    rmSync(join(folder, "receive.mts"));
    await says(page, "no such file");
    saveByRename("}; nope; () => {");
    await says(page, "nope is not defined");
    await says(page, "still the previous run");
    await click(page, /b receives/);
    expect(await page.locator(".spoken").textContent()).toContain("b receives from a");
    expect(await hashOf(page)).toBe(hash);
    saveByRename("for (;;);");
    await page.locator("main[aria-busy=true]").waitFor();
    for (let save = 0; save < 20; save++) saveByRename(`io.up.noise(${save});`);
    await says(page, "It still violates All is quiet");
    expect(await page.locator(".outline").textContent()).toContain("noise(19)");
    expect(await hashOf(page)).toBe(await replayedHash(page));
    // The edit hides the bug from this run only.
    saveByRename('if (io.random("luck", 50) === 49) io.up.noise();');
    await says(page, "but this run fails");
  });

  it("a save before the consent runs nothing", async () => {
    const page = await open(await serve(scenarioWith("")));
    const loaded: string[] = [];
    page.on("request", (request) => loaded.push(request.url()));
    await page.getByRole("button", { name: run }).waitFor();
    const offered = page.waitForResponse(/\/file$/);
    scenarioWith("io.up.noise();");
    await offered;
    await idle(page);
    expect(loaded.join()).not.toContain("mine.mts");
    await click(page, run);
    await says(page, "It was <b>loud</b>.");
  });

  it("a project with packages gives the same run in the studio as on the command line", async () => {
    writeFiles(join(folder, "project"), ordinaryProject);
    const page = await open(await serve(join(folder, "project", "mine.ts")));
    await click(page, run);
    expect(await page.locator(".violation").textContent()).toContain(ordinaryWords);
    expect(await hashOf(page)).toBe(await replayedHash(page));
  });

  it("a scenario file cannot use the network, storage or Math.random, and the error is shown", async () => {
    const url = await serve(scenarioWith(""));
    const page = await open(url);
    await click(page, run);
    for (const name of ["fetch", "indexedDB", "Math.random"]) {
      scenarioWith(`io.note(typeof ${name});`);
      await says(page, `${name.replace("Math.", "")} is not available`);
      expect(await page.locator(".violation").textContent()).toContain("threw an exception");
    }
    const { headers } = await fetch(new URL("studio/engine/worker.js", url));
    expect(headers.get("Content-Security-Policy")).toBe("default-src 'none'; script-src 'self'; worker-src 'none'");
  });

  it("a scenario file that throws is reported with the line of its source", async () => {
    const page = await open(await serve(scenarioWith("io.missing.push(1);")));
    await click(page, run);
    expect(await page.locator(".violation").textContent()).toContain("(receive.mts:3)");
  });

  it.each([
    ["while it loads", "setup: nope"],
    ["in its setup", "setup: () => nope"],
  ])("an unknown name in a scenario file %s is reported as it is written, with its line", async (_when, setup) => {
    const model = '{ network: "reliable", nodes: "crash-stop", timing: "synchronous" }';
    const source = `import { scenario } from "quorate";\nexport const mine = scenario({ id: "my/own", title: "Mine", parameters: {}, model: ${model},\n${setup} });`;
    const page = await open(await serve(write("mine.mts", source)));
    await click(page, run);
    expect(await page.getByRole("alert").textContent()).toMatch(/^(?=.*mine\.mts:3).*nope is not defined/);
  });

  it("a scenario file that loops is stopped, and the previous run stays usable", async () => {
    const page = await open(await serve(scenarioWith("while (odd);")));
    await click(page, run);
    await page.getByText("Parameters", { exact: true }).click();
    await page.getByLabel("odd").click();
    await page.locator("main[aria-busy=true]").waitFor();
    await page.evaluate("expire()");
    expect(await page.getByRole("alert").textContent()).toContain("loops forever");
    await click(page, /b receives/);
    expect(await page.locator(".spoken").textContent()).toContain("b receives from a");
  });

  it.each([
    ['import "node:fs";', "needs Node"],
    ['import "quorate/client";', "needs Node"],
    ['import "./gone.ts";', "no such file"],
    ["const = ;", "cannot be loaded"],
  ])("quorate studio refuses a scenario file that contains %j", (source, sentence) => {
    expect(quorate(["studio", write("bad.mts", source), "--port", "0"]).stderr.replace(/\s+/g, " ")).toContain(
      sentence,
    );
  });
});

describe("a hand-in", () => {
  it("opens on its simplest violation, and each save shows what fails next", async () => {
    const [solution, name] = [solutionText("paxos", "classic.ts"), "mine-paxos.ts"];
    const page = await open(await serve(write(name, paxosExercise.starter)));
    await click(page, run);
    await says(page, "Termination (C1) is violated");
    expect(await page.getByLabel("stage").inputValue()).toBe("no-faults");
    expect(await hashOf(page)).toBe(await replayedHash(page));
    write(name, `import { protocols } from "quorate";\nprotocols.paxos();\n${solution}`);
    await says(page, /a hand-in is one file.*mine-paxos\.ts:2/);
    // A variable would survive crashes, and be shared by all processes.
    const sharing = replaced(paxosExercise.starter, [["s.proposal = value;", "io.up.decide(first ??= value);"]]);
    write(name, `let first: string | undefined;\n${sharing}`);
    await says(page, "(C4) is violated");
    write(name, replaced(solution, [["  upon: {", "  start: (_s, io) => io.disk.accepted.set(null),\n  upon: {"]]));
    await says(page, /no longer violates.*\(C4\), but this run fails/);
    expect(await page.getByLabel("stage").inputValue()).toBe("faults");
    expect(await hashOf(page)).toBe(await replayedHash(page));
  });
});

const trace = [
  {
    format: "quorate-trace",
    version: 1,
    scenario: "elsewhere",
    model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    seed: 1,
    code: "other",
    nodes: [
      { id: 7, name: "<i>a</i>" },
      { id: 70_000, name: "b" },
    ],
  },
  { id: 5, kind: "send", node: 7, peer: 70_000, at: 9, data: "hi" },
  { id: 8, kind: "deliver", node: 70_000, peer: 7, at: 12, cause: 5 },
]
  .map((line) => `${JSON.stringify(line)}\r\n`)
  .join("");

const choose = async (page: Page, path: string): Promise<void> => {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), click(page, "Open trace")]);
  await chooser.setFiles(path);
};

describe("bad input", () => {
  it("a foreign trace in UTF-16 opens with a notice of reduced detail, and its markup is escaped", async () => {
    const page = await open(await serve(write("<u>.trace", Buffer.from(`\uFEFF${trace}`, "utf16le"))));
    expect(await page.locator(".outline").textContent()).toContain('b receives "hi" from <i>a</i>');
    expect(await page.locator("header").textContent()).toMatch(/<u>\.trace.*shows less/s);
  });

  it("damaged links and files each show an error, and the page stays usable", async () => {
    const url = await serve();
    const page = await open(`${url}#trace`);
    const links = {
      "q1:AAAA": "string is damaged",
      "z1:AAAAAAAA": "link is damaged",
      "no/such": "no scenario",
      file: "needs a scenario file",
    };
    for (const [hash, sentence] of Object.entries(links))
      await page.goto(`${url}#${hash}`).then(() => says(page, sentence));
    truncateSync(write("huge", trace), 5e9);
    write("torn", trace.slice(0, -9));
    write("empty", "");
    for (const [name, sentence] of Object.entries({ huge: "larger than 400 MB", torn: "line 3", empty: "is empty" }))
      await choose(page, join(folder, name)).then(() => says(page, sentence));
    await choose(page, write("whole", trace));
    expect(await page.locator(".facts").textContent()).toBe("1 row · 2 trace records");
  });
});
