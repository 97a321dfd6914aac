import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { interruptedSearch, isOneSentence, quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
const junit = join(folder, "junit.xml");
afterAll(() => rmSync(folder, { recursive: true }));

let files = 0;
const save = (content: string | Buffer) => {
  const path = join(folder, `${++files}.json`);
  writeFileSync(path, content);
  return path;
};
const halves = async (command: string) => {
  const half = async (shard: string) =>
    save((await quorateHere([...command.split(" "), "--shard", shard, "--json"])).stdout);
  return [await half("1/2"), await half("2/2")] as const;
};
const jsonOf = async (...args: string[]) => JSON.parse((await quorateHere([...args, "--json"])).stdout);

describe("a campaign in shards", () => {
  let holding: readonly [string, string];
  let broken: readonly [string, string];
  beforeAll(async () => {
    holding = await halves("run links/perfect --seed 5 --runs 41");
    broken = await halves("run broadcast/eager-reliable --bug no-relay --runs 400");
  });

  it("the shards together run each seed once", async () => {
    expect(holding.map((path) => JSON.parse(readFileSync(path, "utf8")))).toMatchObject([
      { seed: 5, runs: 20 },
      { seed: 25, runs: 21 },
    ]);
    const merged = await jsonOf("merge", ...holding.toReversed());
    expect(merged).toMatchObject({ seed: 5, runs: 41, missingShards: [] });
    expect(merged.verdicts[0]).toMatchObject({ verdict: "holds", strength: { runs: 41 } });
  });

  it("reports a violation with a string that replays it", async () => {
    expect(await quorateHere(["merge", ...broken, "--junit", junit])).toMatchObject({ status: 1 });
    const [, replay] = /<failure [\s\S]*replay (q1:\S+)/.exec(readFileSync(junit, "utf8"))!;
    expect(await quorateHere(["replay", replay!])).toMatchObject({ status: 1 });
  });

  it("the merged verdict is undecided while a shard is missing", async () => {
    const { status, stderr } = await quorateHere(["merge", holding[0], "--junit", junit]);
    expect([status, stderr]).toEqual([2, expect.stringContaining("interrupted: 2.")]);
    expect(readFileSync(junit, "utf8")).toContain('failures="0" errors="1"');
  });

  it.each([
    ["SIGTERM", 143],
    ["SIGHUP", 129],
  ] as const)("a shard that is stopped by %s still reports its completed runs", async (signal, exitCode) => {
    const { status, stdout } = await interruptedSearch(
      "run links/perfect --runs 100000000 --workers 1 --shard 1/1 --json".split(" "),
      signal,
    );
    expect(status).toBe(exitCode);
    const { runs, missingShards } = await jsonOf("merge", save(stdout));
    expect([runs > 0, missingShards]).toEqual([true, [1]]);
  });

  it.each([0, 500])("merge reports the other shards' verdict if a killed shard wrote only %i bytes", async (bytes) => {
    const torn = save(readFileSync(broken[1]).subarray(0, bytes));
    const stderr = expect.stringContaining(`${torn} is empty or truncated`);
    expect(await quorateHere(["merge", torn, broken[0]])).toMatchObject({ status: 1, stderr });
    expect(await quorateHere(["merge", torn, holding[0]])).toMatchObject({ status: 2, stderr });
  });

  it("merge finds shard files by a pattern that the shell did not expand", async () => {
    for (const [at, path] of holding.entries()) writeFileSync(join(folder, `shard (${at}).json`), readFileSync(path));
    expect(await jsonOf("merge", join(`${folder}*`, "shard (?).*"))).toMatchObject({ runs: 41 });
  });

  it("merge reads shard files as PowerShell saves them", async () => {
    const saved = save(Buffer.from(`\ufeff${readFileSync(holding[0], "utf8").replaceAll("\n", "\r\n")}`, "utf16le"));
    expect(await quorateHere(["merge", saved, holding[1]])).toMatchObject({ status: 0 });
  });

  it.each([
    ["different searches", () => ["merge", holding[0], broken[1]]],
    ["both shard 1", () => ["merge", holding[0], holding[0]]],
    ["was changed", () => ["merge", save(readFileSync(broken[0], "utf8").replaceAll('"safety"', '"other"'))]],
    ["not the result of a shard", () => ["merge", save("null")]],
    ["the file is empty", () => ["merge", save("")]],
    ["--runs with at least 20", () => ["run", "links/perfect", "--shard", "1/2"]],
  ])("merge refuses invalid input: %s", async (reason, args) => {
    const finished = await quorateHere(args());
    expect(finished).toMatchObject({ status: 64, stderr: expect.stringContaining(reason) });
    expect(isOneSentence(finished)).toBe(true);
  });
});

it("merges the shards of mutants into the report of the whole search", async () => {
  const command = "mutants broadcast/C1 broadcast/C7 broadcast/fifo-drops-early --search seeds --no-cache --workers 1";
  expect(await jsonOf("merge", ...(await halves(command)))).toMatchObject(await jsonOf(...command.split(" ")));
});

it("merges the shards of a matrix into a table with each cell once", async () => {
  const command = "matrix links/perfect links/fifo --seconds 0.001 --no-cache --workers 1";
  const places = ({ cells }: { cells: { scenario: string; model: object }[] }) =>
    cells.map(({ scenario, model }) => [scenario, model]);
  const shards = await halves(command);
  expect(places(await jsonOf("merge", ...shards))).toEqual(places(await jsonOf(...command.split(" "))));
  expect((await quorateHere(["merge", shards[1]])).stdout).toContain("links/fifo");
  expect((await quorateHere(["merge", ...shards, "--markdown"])).stdout).toMatch(/^\| .*links\/fifo/m);
});

it("escapes markup from a history in JUnit XML", async () => {
  const events = ["invoke", "ok"].map((type) => ({
    process: 0,
    type,
    f: "read",
    value: type === "ok" ? "</failure>" : null,
  }));
  const history = save(events.map((event) => JSON.stringify(event)).join("\n"));
  expect(await quorateHere(["check", history, "--junit", junit])).toMatchObject({ status: 1 });
  expect(readFileSync(junit, "utf8").match(/<\/failure>/g)).toHaveLength(1);
  expect(readFileSync(junit, "utf8")).toContain("&lt;/failure&gt;");
});
