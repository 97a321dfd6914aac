import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Worker } from "node:worker_threads";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { codeVersion } from "../../../dist/tools/package/code-version.js";
import { mutants, scenarios } from "../../../src/course/lab/index.ts";
import { dialNames, type Scenario } from "../../../src/tools/simulator/index.ts";
import { isOneSentence, command as path, quorate, quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
const env = { XDG_CACHE_HOME: join(folder, "cache") };
const manifest = JSON.parse(readFileSync(new URL("../../../package.json", import.meta.url), "utf8")) as {
  version: string;
};
afterAll(() => rmSync(folder, { recursive: true }));

const json = async <T>(...args: readonly string[]): Promise<T> =>
  JSON.parse((await quorateHere([...args, "--json"], { env })).stdout) as T;

interface Listed {
  readonly id: string;
  readonly properties: readonly object[];
  readonly parameters: {
    readonly [name: string]: {
      readonly type: string;
      readonly text: string;
      readonly range: readonly (number | string | boolean)[];
      readonly default: number | string | boolean;
    };
  };
}

/** Whether a parameter's default is within its range. */
const isOf = (type: string, range: readonly unknown[], value: unknown): boolean => {
  if (type === "boolean" || type === "choice") return range.includes(value) && range.length > 1;
  const [min, max] = range as readonly [number, number];
  return ["integer", "number"].includes(type) && min < max && Number(value) >= min && Number(value) <= max;
};

describe("quorate lab", () => {
  it("accepts a search of several words without quotes", async () => {
    expect((await quorateHere(["lab", "two", "generals"])).stdout).toContain("generals/two");
  });

  it("puts the definition and the lessons first, and lists lessons in JSON", async () => {
    const { stdout } = await quorateHere(["lab", "Paxos", "protocol"]);
    expect(stdout).toMatch(
      /^Paxos\n +A consensus protocol[\s\S]*?\n\nLessons\n.*Paxos\n +npx quorate studio lesson\/paxos\n[\s\S]*consensus\/paxos/,
    );
    expect((await json<{ lessons: object[] }>("lab")).lessons).toContainEqual({
      id: "paxos",
      number: expect.any(Number),
      title: "Paxos",
      problem: expect.any(String),
      keywords: expect.any(Array),
      scenario: "consensus/paxos",
    });
  });

  it("lists every scenario as JSON", async () => {
    const { scenarios: listed } = await json<{ scenarios: Listed[] }>("lab");
    expect(listed.map(({ id }) => id)).toEqual((scenarios as unknown as readonly Scenario[]).map(({ id }) => id));
    for (const scenario of listed) {
      const always = ["id", "title", "model", "properties", "parameters"];
      const keys = Object.keys(scenario).filter((key) => !["alsoModels", "notClaimed"].includes(key));
      expect(keys).toEqual(always);
      expect(scenario.properties.length).toBeGreaterThan(0);
      for (const property of scenario.properties)
        expect(Object.keys(property).filter((key) => key !== "name")).toEqual(["id", "kind", "text"]);
      // --set also accepts the simulator's dials, so they are listed as parameters.
      expect(Object.keys(scenario.parameters)).toEqual(expect.arrayContaining([...dialNames]));
      for (const [name, { type, text, range, default: value }] of Object.entries(scenario.parameters))
        expect([name, isOf(type, range, value), text.length > 0]).toEqual([name, true, true]);
    }
    expect(listed.find(({ id }) => id === "links/perfect")).toMatchObject({
      title: "Perfect links: exactly one delivery over a lossy network",
      model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
      properties: [{ id: "PL1", kind: "liveness", text: expect.any(String) }, { id: "PL2" }, { id: "PL3" }],
      parameters: {
        n: { type: "integer", range: [2, 10], default: 3 },
        loss: { type: "number", range: [0, 1], default: 0.1 },
      },
    });
    expect(listed.find(({ id }) => id === "commit/two-phase")).toMatchObject({ notClaimed: [{ id: "NBAC1" }] });
    expect(listed.find(({ id }) => id === "detectors/eventually-perfect")).toMatchObject({
      model: { timing: "unknown-bound" },
      alsoModels: [{ timing: "eventually-synchronous" }],
    });
  });

  it("lists every scenario in 80 columns, and describes a single one", async () => {
    const { status, stdout } = await quorateHere(["lab"]);
    expect(status).toBe(0);
    for (const { id } of scenarios as unknown as readonly Scenario[]) expect(stdout).toContain(`  ${id}`);
    for (const line of stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
    expect((await quorateHere(["lab", "links/perfect"])).stdout).toMatch(
      /Properties[\s\S]*PL1[\s\S]*--set[\s\S]*messages/,
    );
  });

  it("exits quietly if its output pipe is closed", () => {
    const { status, stderr } = spawnSync("sh", ["-c", `"${process.execPath}" "${path}" lab --json | head -c 10`], {
      encoding: "utf8",
    });
    expect([status, stderr]).toEqual([0, ""]);
  });
});

describe("help and version", () => {
  const commands = [
    ...["demo", "lab", "run", "replay", "explore", "export", "matrix", "mutants", "completion"],
    ...["up", "serve", "kv", "status", "member", "certs"],
  ];

  it.each(["", ...commands])("quorate %s --help and --version exit with 0, within 80 columns", async (command) => {
    const name = command === "" ? [] : [command];
    const help = await quorateHere([...name, "--help"]);
    expect([help.status, help.stderr]).toEqual([0, ""]);
    expect(help.stdout).toMatch(/^Usage: quorate/);
    for (const line of help.stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
    expect(await quorateHere([...name, "--version"])).toEqual({
      status: 0,
      stdout: `quorate ${manifest.version}\n`,
      stderr: "",
    });
  });

  it("help for an unknown command prints one sentence with a suggestion", async () => {
    expect(await quorateHere(["help", "statsu"])).toEqual({
      status: 64,
      stdout: "",
      stderr: 'quorate: there is no command "statsu", did you mean status?\n',
    });
    expect((await quorateHere(["help", "kv", "put"])).stdout).toMatch(/^Usage: quorate kv put/);
  });

  it("help lists every command", async () => {
    const { stdout } = await quorateHere(["--help"]);
    for (const name of commands) expect(stdout).toContain(`\n  ${name}`);
  });

  it.each(["bash", "zsh", "fish"])("the %s completion includes commands, scenarios and model values", async (shell) => {
    const { status, stdout } = await quorateHere(["completion", shell]);
    expect(status).toBe(0);
    for (const word of [...commands, "links/perfect", "eventually-synchronous"]) expect(stdout).toContain(word);
    if (shell === "bash") expect(spawnSync("bash", ["-n"], { input: stdout }).status).toBe(0);
  });
});

describe("quorate export", () => {
  const trace = join(folder, "trace.jsonl");

  it.each([
    ["json", /^\{"header":/],
    ["shiviz", /p0 \{"p0":1\}/],
    ["mermaid", /^sequenceDiagram/],
    ["perfetto", /"traceEvents":/],
    ["svg", /^<svg /],
  ])("quorate export writes %s to stdout and to a file", async (format, beginning) => {
    if (!existsSync(trace)) await quorateHere(["run", "links/perfect", "--runs", "1", "--trace", trace]);
    const { status, stdout } = await quorateHere(["export", trace, "--to", format]);
    expect(status).toBe(0);
    expect(stdout).toMatch(beginning);
    const out = join(folder, `out.${format}`);
    expect(await quorateHere(["export", trace, "--to", format, "--out", out])).toEqual({
      status: 0,
      stdout: "",
      stderr: "",
    });
    expect(readFileSync(out, "utf8").trimEnd()).toBe(stdout.trimEnd());
  });

  it.each([
    [
      "text that is not a trace",
      "nonsense\n",
      /line 1: this is not a trace file: expected it to begin with \{"format":"quorate-trace"/,
    ],
    [
      "another program's JSON",
      '{\n  "name": "quorate"\n}\n',
      /not a trace file: .*give a file that --trace FILE wrote/,
    ],
    ["bytes", "\u0000\u001f\ufffd\n\u0001", /it has NUL characters, so it is binary/],
    ["a truncated first line", '{"format":"quorate-trace","ver', /line 1: the line is truncated/],
    ["a newer version", '{"format":"quorate-trace","version":999}\n', /line 1: .*version/],
    ["nothing", "", /empty/],
  ])("quorate export refuses %s with one sentence", async (_what, text, sentence) => {
    const path = join(folder, "bad.jsonl");
    writeFileSync(path, text);
    const finished = await quorateHere(["export", path, "--to", "svg"]);
    expect(finished.status).toBe(64);
    expect(finished.stderr).toMatch(sentence);
    expect(isOneSentence(finished)).toBe(true);
  });

  it("quorate export refuses an unusable path and an unknown format", async () => {
    expect((await quorateHere(["export", join(folder, "none"), "--to", "svg"])).stderr).toMatch(
      /there is no such file/,
    );
    for (const [args, sentence] of [
      [["export", ""], /the path of the trace is empty: give a file/],
      [["export", folder], /it is a directory. Give a file/],
      [["export", join(trace, "part")], /a part of its path is not a directory. Give a file/],
      [["export", trace, "--out", ""], /the path of the output file is empty/],
      [["export", trace, "--out", join(trace, "part")], /is not a directory: choose another place/],
    ] as const) {
      const finished = await quorateHere([...args, "--to", "svg"]);
      expect(finished.status).toBe(64);
      expect(finished.stderr).toMatch(sentence);
      expect(isOneSentence(finished)).toBe(true);
    }
    expect(await quorateHere(["export", trace, "--to", "pdf"])).toMatchObject({ status: 64 });
    expect(await quorateHere(["export", trace])).toMatchObject({ status: 64 });
  });
});

describe("quorate matrix", () => {
  interface Cell {
    readonly scenario: string;
    readonly model: { readonly network: string; readonly nodes: string; readonly timing: string };
    readonly verdict: string;
    readonly strength: { readonly by: string; readonly runs?: number };
    readonly replay?: string;
  }

  it("quorate matrix passes the claimed model, finds violations in weaker ones, and caches by code version", async () => {
    const { cells } = await json<{ cells: Cell[] }>("matrix", "links/perfect", "--seconds", "200");
    expect(cells.map(({ model: { network, nodes, timing } }) => [network, nodes, timing].join(" "))).toEqual([
      "fair-loss crash-stop asynchronous",
      "arbitrary crash-stop asynchronous",
      "fair-loss crash-recovery asynchronous",
    ]);
    expect(cells.map(({ verdict }) => verdict)).toEqual(["holds", "violated", "violated"]);
    const keys = ["scenario", "model", "verdict", "strength"];
    const violated = [...keys, "clause", "replay", "finding", "expected", "reason"];
    expect(cells.map((cell) => Object.keys(cell))).toEqual([[...keys, "finding", "expected"], violated, violated]);
    expect(cells[0]!.strength).toEqual({ by: "seeds", runs: expect.any(Number) });
    expect(cells[1]!.strength).toEqual({ by: "counterexample", events: expect.any(Number) });
    expect((await quorateHere(["replay", cells[2]!.replay!])).status).toBe(1);
    expect(existsSync(join(env.XDG_CACHE_HOME, "quorate", `matrix-${codeVersion()}.json`))).toBe(true);
    // Without time to search, only the cache can give these cells.
    const again = await json<{ cells: Cell[] }>("matrix", "links/perfect", "--seconds", "0.001");
    expect(again.cells).toEqual(cells);
  });

  it("quorate matrix reports cells that it had no time for as unknown, and exits with 2", async () => {
    const { status, stdout } = await quorateHere(["matrix", "--seconds", "0.001", "--no-cache", "--json"], { env });
    expect(status).toBe(2);
    const { cells } = JSON.parse(stdout) as { cells: Cell[] };
    expect(cells.length).toBeGreaterThan(scenarios.length);
    expect(cells.some(({ verdict, strength }) => verdict === "unknown" && strength.runs === 0)).toBe(true);
  });

  it("quorate matrix prints a Markdown table with --markdown", async () => {
    const { stdout, status } = await quorateHere(["matrix", "links/perfect", "--markdown", "--seconds", "200"], {
      env,
    });
    expect(status).toBe(0);
    expect(stdout).toMatch(/^\| scenario \| claimed model \|.*\n\| --- .*\n\| `links\/perfect` \|.*\*\*violated\*\*/);
  });
});

describe("quorate mutants", () => {
  it("quorate mutants finds a known bug and does not report an equivalent mutant", async () => {
    const bug = mutants.find(({ id }) => id === "paxos/P1")!;
    const none = mutants.find(({ id }) => id === "paxos/P5e")!;
    const { status, stdout } = await quorateHere(["mutants", bug.id, none.id, "--search", "seeds", "--json"], { env });
    expect(status).toBe(0);
    const { mutants: found } = JSON.parse(stdout) as { mutants: object[] };
    expect(found).toEqual([
      {
        id: bug.id,
        found: true,
        property: expect.toBeOneOf([...bug.violates]),
        search: "seeds",
        cost: expect.any(Number),
        length: expect.any(Number),
        equivalent: false,
        complete: true,
      },
      {
        id: none.id,
        found: false,
        property: null,
        search: "seeds",
        cost: 2_000,
        length: null,
        equivalent: true,
        complete: true,
      },
    ]);
  });

  it("quorate mutants exits with 2 if time runs out before a bug is found", async () => {
    const { status, stdout } = await quorateHere(["mutants", "--seconds", "0.001", "--no-cache"], { env });
    expect(status).toBe(2);
    expect(stdout).toContain("not reached");
  });
});

describe("a command in a clone", () => {
  it("a command in a clone reuses an up-to-date build", () => {
    const root = fileURLToPath(new URL("../../..", import.meta.url));
    const bin = join(root, "bin", "quorate.mjs");
    const builtAt = (): number => statSync(join(root, "dist", "cli", "main.js")).mtimeMs;
    spawnSync(process.execPath, [bin, "--version"]);
    const before = builtAt();
    expect(spawnSync(process.execPath, [bin, "--version"], { encoding: "utf8" }).status).toBe(0);
    expect(builtAt()).toBe(before);
  });
});

describe("quorate demo", () => {
  it("quorate demo shows a protocol that holds and the same one with a known bug", () => {
    const { status, stdout } = quorate(["demo"]);
    expect(stdout).toMatch(
      /✔ Agreement \(C4\): no violation[\s\S]*known bug[\s\S]*✘ Agreement \(C4\): violated[\s\S]*\(C4\) is violated\.[\s\S]*Next steps/,
    );
    expect(stdout.split("known bug")[1]).not.toContain("✔");
    expect(stdout.match(/ is violated\./g)).toHaveLength(1);
    expect(stdout.split("Next steps")[1]!.match(/(?<=npx quorate )\S+( \S+)?/g)).toEqual([
      "lab",
      "run consensus/paxos-safety",
      "run ./mine.ts",
      "--help",
    ]);
    expect(status).toBe(0);
  });

  it("quorate demo exits with 2 if it misses the known bug", async () => {
    const { postMessage } = Worker.prototype;
    const spy = vi.spyOn(Worker.prototype, "postMessage").mockImplementation(function (this: Worker, task, transfers) {
      if (task.input !== undefined) Object.assign(task.input, { runs: 1, seconds: 600 });
      postMessage.call(this, task, transfers);
    });
    onTestFinished(() => spy.mockRestore());
    const { status, stdout } = await quorateHere(["demo"]);
    expect(stdout.split("known bug")[0]!.match(/^ +\S(?= \w.*: )/gm)).toEqual(Array(8).fill("  ✔"));
    expect(status).toBe(2);
  });
});
