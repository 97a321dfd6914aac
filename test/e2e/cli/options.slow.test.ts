// Options that no test of a command's main path uses.
import { X509Certificate } from "node:crypto";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { replayString } from "../../../src/tools/simulator/index.ts";
import { command, quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const run = (line: string, ...more: readonly string[]) => quorateHere([...line.split(" "), ...more]);

describe("quorate explore", () => {
  const reportOf = async (line: string) => JSON.parse((await run(`explore ${line} --json`)).stdout);

  it("searches the model and the bounds that its options name", async () => {
    const model = "--network arbitrary --nodes byzantine --timing asynchronous";
    const bounds = "--duplicates 3 --timeouts 4 --partitions 2 --traitors 1 --lies 5 --forgeries 6 --depth 1";
    const report = await reportOf(`byzantine/consistent-broadcast ${model} ${bounds} --carries multiset`);
    expect(report.model).toEqual({ network: "arbitrary", nodes: "byzantine", timing: "asynchronous" });
    expect(report.bounds).toEqual(
      expect.arrayContaining([
        "network: multiset",
        "duplicates: at most 3",
        "timeouts: at most 4",
        "partitions (full): at most 2, one at a time",
        "depth: at most 1",
        "traitors: 1, any of the processes",
        "traitors send: at most 5 messages of the vocabulary",
        "forged messages: at most 6",
      ]),
    );
  });

  it("limits crashes and losses", async () => {
    const { bounds } = await reportOf(
      "commit/two-phase --crashes 3 --losses 2 --carries ordered --depth 1 --no-reduction",
    );
    expect(bounds).toEqual(expect.arrayContaining(["crashes: at most 3", "losses: at most 2"]));
  });

  it.each([
    ["", { distinct: 10, complete: false }],
    ["--depth-first", { distinct: 16, depth: 7 }],
    ["--few-interruptions", { distinct: 9 }],
    ["--keep-going", { distinct: 62, complete: true }],
  ])("with '%s' visits the states in that order, and to that end", async (option, expected) => {
    expect(await reportOf(`reference/single-copy --set servers=2 ${option}`.trim())).toMatchObject(expected);
  });

  it("has more states if writes become durable later", async () => {
    const statesOf = async (when: string) =>
      (await reportOf(`commit/two-phase --set transactions=1 --depth 2 --sync ${when}`)).distinct;
    expect(await statesOf("later")).toBeGreaterThan(await statesOf("at-once"));
  });
});

describe("quorate check", () => {
  /** Writes a history in which each operation has a process of its own, and takes one millisecond. */
  const historyOf = (...operations: readonly { readonly at: number; readonly [field: string]: unknown }[]): string => {
    const events = operations.flatMap((operation, process) => [
      { ...operation, process, type: "invoke" },
      { ...operation, process, type: "ok", at: operation.at + 1 },
    ]);
    const file = join(folder, "history.jsonl");
    writeFileSync(file, events.map((event) => JSON.stringify(event)).join("\n"));
    return file;
  };

  it("orders events by their lines or by their times, as --order says", async () => {
    const file = historyOf(
      { f: "write", value: 1, at: 1 },
      { f: "write", value: 2, at: 5 },
      { f: "read", value: 1, at: 3 },
    );
    expect((await run("check --order lines", file)).status).toBe(1);
    expect((await run("check --order time", file)).status).toBe(0);
  });

  it("is undecided about a field that it does not read, unless --ignore-fields names it", async () => {
    const file = historyOf({ f: "write", value: 1, at: 1, shard: 1 }, { f: "read", value: null, at: 3, shard: 2 });
    expect((await run("check", file)).status).toBe(2);
    expect((await run("check --ignore-fields shard", file)).status).toBe(1);
  });
});

it("export and happened-before leave events out, unless --all is given", async () => {
  const trace = join(folder, "run.jsonl");
  await run("run links/perfect --runs 1 --trace", trace);
  const linesOf = async (line: string) => (await run(line, trace)).stdout.split("\n").length;
  for (const line of ["export --to text", "happened-before"])
    expect(await linesOf(`${line} --all`), line).toBeGreaterThan(await linesOf(line));
});

it("quorate bounds prints what each system needs, and exits with 2 if time runs out", async () => {
  const { status, stdout } = await run("bounds --seconds 0.001 --markdown");
  expect(stdout).toContain("| crashes, partially synchronous | 2f + 1 |");
  expect(stdout).toContain("| lies, synchronous | 3f + 1 |");
  expect(status).toBe(2);
});

it("quorate mutants --markdown prints a row for each bug, with the seeds that it took", async () => {
  const { stdout } = await run("mutants broadcast/C1 --search seeds --no-cache --workers 1 --markdown");
  expect(stdout).toMatch(/^\| `broadcast\/C1` \| \w+ \| \d+ \|/m);
});

it("quorate matrix --all has more cells than the claim and the models one step weaker", async () => {
  const cellsOf = async (...more: readonly string[]) =>
    JSON.parse((await run("matrix links/perfect --seconds 0.001 --no-cache --workers 1 --json", ...more)).stdout).cells;
  expect((await cellsOf("--all")).length).toBeGreaterThan(2 * (await cellsOf()).length);
});

/** Runs a search with a cache of its own. `forge` changes the cached results, so that their reuse shows. */
const withCache = (name: string) => {
  const env = { XDG_CACHE_HOME: join(folder, name) };
  const search = (line: string) => quorateHere([name, ...line.split(" "), "--workers", "1", "--json"], { env });
  const forge = (change: (results: { [key: string]: object }) => object): void => {
    const cache = join(folder, name, "quorate");
    const path = join(cache, readdirSync(cache).find((file) => file.startsWith(name))!);
    writeFileSync(path, JSON.stringify(change(JSON.parse(readFileSync(path, "utf8")))));
  };
  return { forge, isReused: async (line: string) => (await search(line)).stdout.includes("FORGED") };
};

it("quorate matrix reuses a counterexample, and any other cell only if it was searched for long enough", async () => {
  const { forge, isReused } = withCache("matrix");
  // This shard has only the cell of the claimed model.
  const line = "links/perfect --shard 1/99 --seconds 0.001";
  const model = { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" };
  await isReused(line);
  const key = JSON.stringify(["links/perfect", model.network, model.nodes, model.timing, []]);
  const cell = { scenario: "links/perfect", model, strength: { by: "seeds", runs: 1 }, clause: "FORGED" };
  for (const [verdict, seconds, options, expected] of [
    ["violated", 0, "", true],
    ["holds", 0.00081, "", true],
    ["holds", 0.00079, "", false],
    ["violated", 0, " --no-cache", false],
  ] as const) {
    forge(() => ({ [key]: { seconds, report: { ...cell, verdict } } }));
    expect([verdict, seconds, options, await isReused(line + options)]).toEqual([verdict, seconds, options, expected]);
  }
});

it("quorate mutants reuses a result, unless --no-cache is given or the search is of another kind", async () => {
  const { forge, isReused } = withCache("mutants");
  await isReused("broadcast/C1 --search seeds");
  forge((results) => ({ "broadcast/C1": { ...results["broadcast/C1"], property: "FORGED" } }));
  expect(await isReused("broadcast/C1 --search seeds")).toBe(true);
  expect(await isReused("broadcast/C1 --search states --seconds 0.001")).toBe(false);
  expect(await isReused("broadcast/C1 --search seeds --no-cache")).toBe(false);
});

it.each([
  ["file:new file:old", "new.ts", "is for an upgrade: pass both files"],
  ["file:new file:old", "@ --upgrade-from gone.ts", "there is no file gone.ts"],
  ["file:new file:old", "@ --upgrade-from @", "would be compared with itself"],
  ["file:new", "new.ts --upgrade-from old.ts", "is not for an upgrade: leave out --upgrade-from"],
  ["links/perfect", "--upgrade-from old.ts", "compares two of your own files"],
  ["links/perfect", "--exercise links", "--exercise is only for a hand-in"],
  ["links/perfect", "new.ts", "is for scenario links/perfect: leave out the file new.ts"],
  ["my/own", "--json", 'is for your own scenario "my/own": pass its path too'],
])("quorate replay refuses a run of %s with %s", async (scenario, line, sentence) => {
  const model = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" } as const;
  const text = replayString({
    scenario,
    code: "unknown",
    model,
    parameters: {},
    source: { kind: "seed", seed: 1, edits: [] },
  });
  const args = line.split(" ").map((word) => (word === "@" ? command : word));
  expect(await run(`replay ${text}`, ...args)).toMatchObject({ status: 64, stderr: expect.stringContaining(sentence) });
});

it("quorate certs issues certificates for the given members, clients, hosts and days", async () => {
  const out = join(folder, "certificates");
  await run("certs --cluster shop --members 4 --clients ann --hosts db.example,10.0.0.7 --days 3", out);
  const issued = readdirSync(out).filter((name) => name.endsWith(".crt"));
  expect(issued.sort()).toEqual(["authority.crt", "client-ann.crt", "member-4.crt"]);
  const [authority, , member] = issued.map((name) => new X509Certificate(readFileSync(join(out, name))));
  expect(member!.verify(authority!.publicKey)).toBe(true);
  expect([member!.checkHost("db.example"), member!.checkIP("10.0.0.7")]).toEqual(["db.example", "10.0.0.7"]);
  const daysLeft = ({ validTo }: X509Certificate) => Math.round((Date.parse(validTo) - Date.now()) / 86_400_000);
  expect([daysLeft(member!), daysLeft(authority!)]).toEqual([3, 30]);
});
