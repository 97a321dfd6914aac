import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { workloadNames } from "../../../src/tools/maelstrom/settings.ts";
import { readTrace } from "../../../src/tools/trace/index.ts";
import { quorateHere } from "../cli/command.ts";
import { runNode, store } from "./run.ts";

const latest = (name: string): string => join(store, "latest", name);

it.each(workloadNames)(
  "a correct node passes %s with --strict, and the printed command checks its history",
  async (workload) => {
    const { status, text } = await runNode(workload, "--strict");
    expect({ status, text }).toEqual({ status: 0, text: expect.not.stringContaining("A rule that is stricter") });
    const [, check = ""] = /npx quorate (check .*) --seed/.exec(text) ?? [];
    expect((await quorateHere(check.replace(" \\ ", " ").split(" "))).status).toBe(0);
    expect(readFileSync(latest("node-logs/n1.log"), "utf8")).toMatch(/^n1 is process \d+\n$/);
  },
);

it.each([
  ["echo shouts", /PLEASE ECHO/],
  ["echo extra", /No echo succeeded.* it must not have the field "extra"/],
  ["unique-ids local", /The id "?46116860184273879\d\d"? was returned twice/],
  ["broadcast silent", /Read of process c\d@n\d misses \d+/],
  ["pn-counter silent", /✘ The final reads show the sum/],
  ["lin-kv stale", /✘ Linearizability/],
  ["kafka skips", /offset 4611686018427387905.* send\("\d+", \d+\) → \[/],
  ["kafka tail", /No poll shows \d+ committed records/],
  ["txn-list-append local", /✘ Transactions are strict-serializable/],
])("a broken node fails: %s", async (node, explanation) => {
  const { status, text } = await runNode(node, node === "kafka tail" ? "--max-writes-per-key 1000" : "");
  expect({ status, text }).toEqual({ status: 1, text: expect.stringMatching(explanation) });
  expect(existsSync(latest("history.html"))).toBe(text.includes("Picture:"));
});

it.each([
  ["g-set repeats", "", /names a member twice/],
  ["lin-kv absent", "", /is not possible/],
  ["txn-rw-register snapshot", "--node-count 1 --consistency-models read-committed", /T\d+/],
])("a rule that Maelstrom lacks is named, and fails nothing: %s", async (node, options, explanation) => {
  const { status, text } = await runNode(node, options);
  expect({ status, text }).toEqual({
    status: 0,
    text: expect.stringContaining("stricter than Maelstrom's is violated"),
  });
  expect(text).toMatch(explanation);
});

it.each([
  ["kafka ranges", "", /skips offset 0: its first record has offset 1000/],
  ["txn-rw-register forgets", "--consistency-models read-committed", /The nodes store nothing/],
])("a stricter rule is in JUnit, and counts only with --strict: %s", async (node, options, explanation) => {
  const junit = join(store, "junit.xml");
  const lenient = await runNode(node, `--junit ${junit} ${options}`);
  expect(lenient).toMatchObject({ status: 0, text: expect.stringContaining("passed, but only by Maelstrom's rules") });
  expect(readFileSync(junit, "utf8")).toMatch(/failures="0" errors="0" skipped="1".*name="stricter"><skipped /s);
  const strict = await runNode(node, `--strict --junit ${junit} ${options}`);
  expect(strict).toMatchObject({ status: 1, text: expect.stringMatching(explanation) });
  expect(readFileSync(junit, "utf8")).toMatch(/failures="1".*name="stricter"><failure /s);
});

it("marks stale answers of seq-kv and the counterexample in the trace", async () => {
  const { stdout } = await runNode("lin-kv stale", "--json");
  const { header, events } = readTrace(readFileSync(latest("trace.jsonl"), "utf8"));
  const marked = events.filter(({ data }) => /^STALE /.test((data as { kind?: string } | undefined)?.kind ?? ""));
  expect(marked.length).toBeGreaterThan(0);
  expect(marked).toHaveLength(JSON.parse(stdout).statistics.staleAnswers);
  const { operations } = JSON.parse(stdout).verdicts[1].culprit;
  expect(header.violation!.events.length).toBeGreaterThanOrEqual(2 * operations.length);
});

it("gossip survives partitions, pauses, loss and duplication", async () => {
  const faults = "--nemesis partition,pause --nemesis-interval 0.2 --loss 0.3 --duplication 0.3 --latency 5";
  const { stdout } = await runNode("broadcast", `${faults} --node-count 3 --time-limit 1 --json`);
  const { verdict, notTried } = JSON.parse(stdout);
  expect({ verdict, notTried }).toEqual({ verdict: "holds", notTried: ["kills"] });
});

it("a killed node starts again with init, and a counter in seq-kv survives that", async () => {
  const { status, text } = await runNode(
    "g-counter",
    "--nemesis kill --node-count 1 --concurrency 4 --time-limit 2 --rate 50",
  );
  expect({ status, text }).toEqual({ status: 0, text: expect.stringContaining("Injected: 1 kill") });
  expect(readFileSync(latest("node-logs/n0.log"), "utf8")).toMatch(/process \d+\n.*restarted.*\nn0 is process \d+/);
});

it("a seed repeats the requests", async () => {
  const requests = async (seed: number): Promise<readonly string[]> => {
    await runNode("echo", `--node-count 1 --seed ${seed}`);
    // How calls and replies interleave depends on real time.
    const calls = readFileSync(latest("history.jsonl"), "utf8").match(/"invoke".*Please echo \d+/g)!;
    return calls.slice(0, 4).map((call) => /Please echo \d+/.exec(call)![0]);
  };
  const first = await requests(5);
  expect(await requests(5)).toEqual(first);
  expect(await requests(6)).not.toEqual(first);
});
