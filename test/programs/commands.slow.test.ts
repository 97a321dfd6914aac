import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { system } from "quorate/programs";
import { assertHolds, type VerdictError } from "quorate/testing";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { quorate, quorateHere, scratchFolder } from "../e2e/cli/command.ts";
import { servedTrace } from "./served-trace.ts";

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
export const right = checking((counts) => { assert(counts.length > 0); console.assert(false, "odd"); });
export const flaky = system({ hosts: {}, faults: {},
  async test(sim) { for (const isFirst of [true, false]) await sim.call("ask", () => isFirst || JSON.parse("")); } });`,
);
const remark = "An assertion of the test fails, but is only printed: Assertion failed: odd";

const [broken, right] = ["api.system.mjs#broken", "api.system.mjs#right"] as const;
const run = (...args: readonly string[]) => quorate(args, { cwd });
const jsonOf = (...args: readonly string[]) => JSON.parse(run(...args, "--json").stdout);
const read = (name: string): string => readFileSync(join(cwd, name), "utf8");
const urlOf = (file: string): URL => new URL(file, pathToFileURL(`${cwd}/`));

describe("assertHolds", () => {
  it("resolves with the verdicts of a system that holds, and warns of each remark", async () => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    const verdicts = await assertHolds(urlOf(right), { runs: 20 });
    expect(verdicts).toMatchObject(Array(3).fill({ verdict: "holds", strength: { runs: 20 } }));
    expect(warn).toHaveBeenCalledWith(`${right}: ${remark}`, { code: "QUORATE_REMARK" });
  });

  it("rejects a warning only with strict, as the command does", async () => {
    const flaky = "api.system.mjs#flaky";
    const warning = expect.stringContaining("fails before any fault: Unexpected end of JSON input");
    await expect(assertHolds(urlOf(flaky), { runs: 1, strict: true })).rejects.toMatchObject({
      message: expect.stringContaining("Warning: ask()"),
    });
    const [plain, strict] = [[], ["--strict"]].map((more) => run("run", flaky, "--runs", "1", "--json", ...more));
    expect([plain!.status, strict!.status]).toEqual([0, 2]);
    expect(JSON.parse(plain!.stdout)).toMatchObject({
      warnings: [warning],
      verdicts: Array(3).fill({ verdict: "holds" }),
    });
    expect(JSON.parse(strict!.stdout)).toMatchObject({
      warnings: [warning],
      verdicts: Array(3).fill({ verdict: "unknown", clause: warning }),
    });
  });

  it("rejects with the story, and with a string that `quorate replay` takes", async () => {
    const error = (await assertHolds(urlOf(broken)).catch((thrown) => thrown)) as VerdictError;
    expect(error.code).toBe("VERDICT");
    expect(error.message).toMatch(
      /^api.system.mjs#broken violates: test.*next: .* {4}at .*is killed.*starts again.*mjs#broken/s,
    );
    expect(run("replay", error.replay!, broken)).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/first violation\n {2}next: .*a count repeats.*\n {4}at .*api.system.mjs:11/s),
    });
  });

  it.each([
    [urlOf("api.system.mjs"), "add #NAME to the path, one of broken, flaky, right"],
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
  expect(three).toMatchObject({ runs: 120, hash: one.hash, verdicts: one.verdicts, calls: one.calls });
  expect(one.calls[0].outcomes).toContainEqual({ kind: "value", text: '"1"', count: expect.any(Number) });
});

it("merges shards", () => {
  for (const at of [1, 2])
    writeFileSync(join(cwd, `${at}.json`), run("run", right, "--runs", "40", "--shard", `${at}/2`, "--json").stdout);
  expect(JSON.parse(read("1.json"))).toMatchObject({
    calls: [
      { name: "next", outcomes: expect.arrayContaining([{ kind: "value", text: '"1"', count: expect.any(Number) }]) },
      { name: "GET api/next" },
    ],
    remarks: expect.arrayContaining([remark]),
  });
  const { status, stdout } = run("merge", "1.json", "2.json");
  const counts = [.../^ {2}next: .*?\n(?! {4})/ms.exec(stdout)![0].matchAll(/×(\d+)/g)].map(([, count]) =>
    Number(count),
  );
  expect([status, counts.reduce((sum, count) => sum + count)]).toEqual([0, 3 * 40]);
  expect(stdout).toContain("40 random runs");
});

it("writes a JUnit report, and the trace of the counterexample", () => {
  expect(run("run", broken, "--junit", "report.xml", "--trace", "run.jsonl").status).toBe(1);
  expect(read("report.xml")).toContain('failures="1"');
  expect(read("run.jsonl")).toContain("GET /next → 200");
});

it("reports an endless loop in a program's words", () => {
  writeFileSync(
    join(cwd, "loop.system.mjs"),
    `import { system } from "quorate/programs";
export default system({ hosts: {}, faults: {}, test: (sim) => sim.call("spin", () => { for (;;); }) });`,
  );
  const { status, stdout } = run("run", "loop.system.mjs", "--workers", "1", "--step-seconds", "1");
  expect([status, stdout]).toEqual([1, expect.stringContaining("Absence of endless loops is violated.")]);
  expect(stdout).not.toMatch(/handler|protocol|Model/);
});

it("--story draws a run that holds, here with the network's delays changed", () => {
  const delays = ["--set", "delayMsMin=200", "--set", "delayMsMax=200"];
  const { stdout } = run("run", right, "--runs", "20", "--story", ...delays);
  // A reply that follows after more than 100 ms has its own row.
  expect(stdout).toMatch(/A short run.*GET \/next\n.*GET \/next → 200/s);
});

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
])("declines %j", async (args, text) => {
  const { status, stderr } = await quorateHere(
    args.map((word) => (/\.(?:mjs|json)/.test(word) ? join(cwd, word) : word)),
  );
  expect([status, stderr.replace(/\s+/g, " ")]).toEqual([64, expect.stringContaining(text)]);
});

describe("the studio", () => {
  it("gets the trace of a replay, and the report does not promise that it can be changed", async () => {
    const { stdout } = run("run", broken);
    const [, name] = /See it in the browser:\nnpx quorate studio (\S+)/.exec(stdout)!;
    expect(await servedTrace(cwd, name!, broken)).toMatch(/a count repeats.*is killed.*starts again/s);
  });

  it("gets the counterexample of a file", async () =>
    expect(await servedTrace(cwd, broken)).toContain("a count repeats"));
});
