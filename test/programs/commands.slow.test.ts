import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { system } from "quorate/programs";
import { assertHolds, type VerdictError } from "quorate/testing";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { command, quorate, scratchFolder } from "../e2e/cli/command.ts";

const cwd = scratchFolder();
afterAll(() => rmSync(cwd, { recursive: true }));

writeFileSync(
  join(cwd, "api.mjs"),
  `import { createServer } from "node:http";
let count = 0;
createServer((_, response) => response.end(String(++count))).listen(80);`,
);
writeFileSync(
  join(cwd, "api.system.mjs"),
  `import assert from "node:assert";
import { system } from "quorate/programs";
const next = async () => (await fetch("http://api/next")).text();
const checking = (check) => system({ hosts: { api: { run: "./api.mjs" } }, faults: { crashes: 1 },
  async test(sim) {
    const counts = [];
    for (const _ of "abc") counts.push((await sim.call("next", next)).value);
    await sim.healed();
    check([...counts.filter(Boolean), await next()]);
  } });
export const broken = checking((counts) => assert(new Set(counts).size === counts.length, "a count repeats"));
export const right = checking((counts) => assert(counts.length > 0));`,
);

const [broken, right] = ["api.system.mjs#broken", "api.system.mjs#right"] as const;
const run = (...args: readonly string[]) => quorate(args, { cwd });
const jsonOf = (...args: readonly string[]) => JSON.parse(run(...args, "--json").stdout);
const read = (name: string): string => readFileSync(join(cwd, name), "utf8");
const urlOf = (file: string): URL => new URL(file, pathToFileURL(`${cwd}/`));

describe("assertHolds", () => {
  it("resolves with the verdicts of a system that holds", async () =>
    expect((await assertHolds(urlOf(right), { runs: 20 })).map(({ verdict }) => verdict)).toEqual(
      Array(3).fill("holds"),
    ));

  it("rejects with the story, and with a string that `quorate replay` takes", async () => {
    const error = (await assertHolds(urlOf(broken)).catch((thrown) => thrown)) as VerdictError;
    expect(error.code).toBe("VERDICT");
    expect(error.message).toMatch(/^api.system.mjs#broken violates: test.*is killed.*starts again.*mjs#broken/s);
    expect(run("replay", error.replay!, broken)).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("a count repeats"),
    });
  });

  it.each([
    [urlOf("api.system.mjs"), "add #NAME to the path, one of broken, right"],
    [urlOf("absent.mjs"), "there is no file"],
    [new URL("data:text/javascript,"), "needs the URL of a file"],
  ])("rejects %s with a usage error", (url, text) =>
    expect(assertHolds(url)).rejects.toMatchObject({ code: "USAGE", message: expect.stringContaining(text) }),
  );

  it("asks for the URL in place of a system", () =>
    expect(() => assertHolds(system({ hosts: {}, test() {} }) as never)).toThrow("pass the file's URL"));
});

it("the number of workers does not change the report", () => {
  const [one, three] = ["1", "3"].map((workers) => jsonOf("run", right, "--runs", "120", "--workers", workers));
  expect(three).toMatchObject({ runs: 120, hash: one.hash, verdicts: one.verdicts });
});

it("merges shards", () => {
  for (const at of [1, 2])
    writeFileSync(join(cwd, `${at}.json`), run("run", right, "--runs", "40", "--shard", `${at}/2`, "--json").stdout);
  expect(run("merge", "1.json", "2.json")).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("40 random runs"),
  });
});

it("writes a JUnit report, and the trace of the counterexample", () => {
  expect(run("run", broken, "--junit", "report.xml", "--trace", "run.jsonl").status).toBe(1);
  expect(read("report.xml")).toContain('failures="1"');
  expect(read("run.jsonl")).toContain("GET /next → 200");
});

it("--story draws a run that holds", () =>
  expect(run("run", right, "--runs", "20", "--story").stdout).toMatch(/A short run.*GET \/next/s));

it.each([
  [["explore", right], "explore needs to see the state"],
  [["explore", right, "--bug", "none"], "explore needs to see the state"],
  [["run", "api.mjs"], "To test a Node program, see"],
  [["matrix", right], "matrix varies the system model"],
  [["run", right, "--exhaustive"], "--exhaustive needs to see the state"],
  [["run", right, "--processes"], "--processes is for protocols"],
  [["run", right, "--save-test", "saved.json"], "can't be saved as steps"],
  [["run", right, "--network", "fair-loss"], "programs have one system model"],
  [["run", right, "--upgrade-from", broken], "--upgrade-from is for state machines"],
])("declines %j", (args, text) => {
  const { status, stderr } = run(...args);
  expect([status, stderr.replace(/\s+/g, " ")]).toEqual([64, expect.stringContaining(text)]);
});

describe("the studio", () => {
  const servedTrace = async (...args: readonly string[]): Promise<string> => {
    const studio = spawn(process.execPath, [command, "studio", ...args, "--port", "0", "--json"], { cwd });
    onTestFinished(() => void studio.kill());
    const [printed] = await Promise.race([once(studio.stdout, "data"), once(studio, "exit")]);
    return (await fetch(JSON.parse(String(printed)).url.replace("#", ""))).text();
  };

  it("gets the trace of a replay, and the report does not promise that it can be changed", async () => {
    const { stdout } = run("run", broken);
    const [, name] = /See it in the browser:\nnpx quorate studio (\S+)/.exec(stdout)!;
    expect(await servedTrace(name!, broken)).toMatch(/a count repeats.*is killed.*starts again/s);
  });

  it("gets the counterexample of a file", async () => expect(await servedTrace(broken)).toContain("a count repeats"));
});
