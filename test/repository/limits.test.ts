import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { dialDefinitions } from "../../src/tools/simulator/scenario/settings.ts";
import { constantIn } from "./constant-in.ts";

// Checks that each constant in docs/reference/limits.md exists in the stated file with the stated value, and likewise
// some numbers of other pages.

const root = fileURLToPath(new URL("../..", import.meta.url));
const page = readFileSync(join(root, "docs", "reference", "limits.md"), "utf8");
const rows = [...page.matchAll(/^\| .+ \| ([\d,]+) \| .+ \| `(\w+)` in `(src\/[\w./-]+)` \|$/gm)].map(
  ([, value = "", name = "", file = ""]) => ({ name, value: Number(value.replaceAll(",", "")), file }),
);

describe("the page of limits", () => {
  it("lists each constant of a file once", () => {
    expect(rows.length).toBeGreaterThan(10);
    expect(new Set(rows.map(({ name, file }) => `${file} ${name}`)).size).toBe(rows.length);
    expect(page.match(/^\| (?!limit \||--- \|)/gm)).toHaveLength(rows.length);
  });

  it.each(rows)("$name is $value in $file", ({ name, value, file }) => {
    expect(constantIn(readFileSync(join(root, file), "utf8"), name)).toBe(value);
  });

  it("the source scan evaluates constants and detects a missing one", () => {
    expect(constantIn("const otherMax = 5;\n", "goneMax")).toBeUndefined();
    expect(constantIn("export const thereMax: number = 2 * 1_024;\n", "thereMax")).toBe(2_048);
    expect(constantIn("const limits = { otherMax: 5, thereMax: 1_024 };\n", "thereMax")).toBe(1_024);
  });
});

/** Numbers that a page states in a sentence, and that no test can afford to reach. */
const statedNumbers: readonly (readonly [page: string, words: string, file: string, name: string, value: number])[] = [
  ["verify/databases", "takes 30 real seconds for one step", "programs/databases/database-process", "secondsMax", 30],
  ["verify/databases", "at most 1,024 connections", "programs/databases/supervisor", "connectionsMax", 1_024],
  ["verify/databases", "at most 256 MiB at once", "programs/databases/supervisor", "sentBytesMax", 256 << 20],
  ["verify/databases", "the ten virtual seconds", "programs/databases/offline-server", "leadUs", 10e6],
  ["verify/programs", "about 128 MiB at most", "programs/modules/cached-compiler", "cacheBytesMax", 128 << 20],
  ["verify/programs", "the default is 10,000", "programs/run/fault-plan", "durationMsMaxDefault", 10_000],
  ["verify/programs", "more than 4 KiB may be cut", "programs/disk/file-contents", "pageBytes", 4_096],
  ["verify/programs", "has waited 13 seconds", "programs/network/connection-timer", "briefBackOffUsMax", 12.6e6],
  ["verify/counterexamples", "has room for 400 steps", "tools/reports/draw-violation", "rowsShownOfOne", 400],
  ["verify/counterexamples", "A run of more than 12 steps", "tools/reports/explain/run-inputs", "shortMax", 12],
  ["verify/counterexamples", "The last 500 strings", "cli/terminal/replay-names", "replayNamesMax", 500],
  ["verify/histories", "guesses up to four", "cli/commands/verify/check/find-initial", "candidatesMax", 4],
  ["verify/faults", "about 20,000 events", "tools/simulator/harsh/measure-timescale", "windowEventsMax", 20_000],
  ["verify/faults", "The default of 1,000 runs", "cli/commands/verify/run", "runsDefault", 1_000],
  ["verify/byzantine", "about 500 lies", "tools/simulator/faults/traitors/fabricator", "liesMax", 500],
  [
    "verify/byzantine",
    "up to 24 altered copies",
    "tools/simulator/faults/traitors/fabricator",
    "nearMissesOfMessageMax",
    24,
  ],
  ["reference/errors", "runs for more than 5 seconds", "cli/options/scenario-argument", "stepSecondsOfFile", 5],
  ["reference/command-line", "but at least 5 s", "tools/workers/worker-pool", "loadMsMin", 5_000],
  ["reference/limits", "at most 200 nodes", "cli/commands/verify/maelstrom/test-flags", "nodesMax", 200],
  ["reference/limits", "and 10,000 clients", "cli/commands/verify/maelstrom/test-settings", "clientsMax", 10_000],
  ["reference/limits", "more than 10 s to answer", "tools/maelstrom/cluster", "initTimeoutMs", 10_000],
  ["reference/limits", "500 levels of nesting", "tools/maelstrom/envelope", "depthMax", 500],
  ["reference/limits", "128 MB of messages are in flight", "tools/maelstrom/network", "delayedLengthMax", 128 << 20],
  ["reference/limits", "services hold 128 MB", "tools/maelstrom/services", "storedLengthMax", 128 << 20],
  ["reference/limits", "history has 64 MB", "tools/maelstrom/recorder", "historyLengthMax", 64 << 20],
  ["reference/limits", "the first 300,000 events", "tools/maelstrom/journal", "journalEventsMax", 300_000],
  ["reference/limits", "events or 64 MB", "tools/maelstrom/journal", "journalLengthMax", 64 << 20],
  ["reference/limits", "its first 4 MB", "tools/maelstrom/node-log", "partLengthMax", 4 << 20],
];

it.each(statedNumbers)("docs/%s.md says “%s”, as src/%s.ts does", (name, words, file, constant, value) => {
  expect(readFileSync(join(root, "docs", `${name}.md`), "utf8").replace(/\s+/g, " ")).toContain(words);
  expect(constantIn(readFileSync(join(root, "src", `${file}.ts`), "utf8"), constant)).toBe(value);
});

it("the settings have the defaults that docs/verify/faults.md lists", () => {
  const rows = [...readFileSync(join(root, "docs/verify/faults.md"), "utf8").matchAll(/^\| (`.*`) \| ([\d., ]+) \|/gm)];
  const listed = rows.flatMap(([, names, values]) =>
    names!.match(/\w+/g)!.map((name, at) => [name, { default: Number(values!.split(", ")[at]!.replace(",", "")) }]),
  );
  expect(listed).toHaveLength(11);
  expect(dialDefinitions).toMatchObject(Object.fromEntries(listed));
});
