import { describe, expect, it } from "vitest";
import { answersIn, answersOfStory } from "../../../../test/support/answers.ts";
import { freshSeeds, runsOf } from "../../../../test/support/scale.ts";
import { prepare, type RunResult, runOnce, type Setup } from "../../../tools/simulator/index.ts";
import { idsFrom } from "../roles.setup.ts";
import { transact } from "../transactions/transaction-workload.setup.ts";
import type { StoreOperation } from "../transactions/transactional-store.ts";
import { ownersOf, type Placement } from "./placement.ts";
import { movingRangesScenario, shardedTransactionsScenario } from "./sharding.scenario.ts";
import { throughputScenario } from "./throughput.scenario.ts";

const seeded = (seed: number) => ({ kind: "seed", seed, edits: [] }) as const;
const put = (value: string, ...keys: number[]) => transact(keys.map((key) => ({ kind: "append", key, value })));

/** The controller is 0 to 2, the groups 3 to 5 and 6 to 8, the operator 9, and the clients 10 and 11. */
const run = (change: Partial<Setup>, seed = 1): RunResult => {
  const prepared = prepare(shardedTransactionsScenario, {}, { nodes: "crash-stop", timing: "synchronous" });
  return runOnce({ ...prepared, setup: { ...prepared.setup, faults: { crashes: 0 }, ...change } }, seeded(seed), {
    trace: true,
  });
};
const commitsOf = ({ trace }: RunResult, client: number) =>
  trace!.events.filter(({ kind, name, node }) => kind === "answer" && name === "committed" && node === client);

describe("B36, DSLabs lab 4", () => {
  it("while groups cannot communicate, only transactions within one group make progress", () => {
    const result = run({
      plan: [{ kind: "partition", at: 0, until: 2_000, form: "full", left: [3, 4, 5], right: [6, 7, 8] }],
      workload: () => [
        { node: 10, calls: [put("a", 0, 1)] },
        { node: 11, calls: [put("b", 1)] },
      ],
    });
    expect(commitsOf(result, 10)[0]?.at).toBeGreaterThan(2_000);
    expect(commitsOf(result, 11)[0]?.at).toBeLessThan(2_000);
  });

  it("if a write spans two groups, a read of both groups sees all of it or none of it", () => {
    const get = transact(
      [0, 1].map((key) => ({ kind: "read", key })),
      20,
    );
    const numbers = idsFrom(1, 8);
    const result = run({
      workload: () => [
        { node: 10, calls: numbers.map((at) => ({ ...put(`a${at}`, 1, 0), afterMs: 100 })) },
        { node: 11, calls: numbers.map(() => get) },
      ],
    });
    const reads = commitsOf(result, 11).map(({ data }) => (data as [[StoreOperation, StoreOperation]])[0]);
    expect(new Set(reads.map(([first]) => first.value?.length)).size).toBeGreaterThan(2);
    for (const [first, second] of reads) expect(first.value).toEqual(second.value);
  });
});

it("transactions and moves complete although every group loses a replica", () => {
  for (const seed of freshSeeds(runsOf(3, 100))) {
    const result = run(
      { f: 3, plan: [0, 3, 6].map((first) => ({ kind: "crash", at: 230, node: first + (seed % 3) })) },
      seed,
    );
    expect(result.violations).toEqual([]);
    expect(["committed", "moved"].map((name) => answersIn(result.trace!, name).length)).toEqual([6, 2]);
  }
});

it("eight groups reach their full throughput under even load, but not with one hot shard", () => {
  const clausesOf = (load: string) =>
    runOnce(prepare(throughputScenario, { groups: 8, load }), seeded(1)).violations.map(({ clause }) => clause);
  expect(clausesOf("even")).toEqual([]);
  expect(clausesOf("hot")).toEqual(["the groups commit only 100 transactions a second"]);
});

it("when a tenth group joins, consistent hashing moves a tenth of the shards, all to that group", () => {
  const moved = (placement: Placement): readonly number[] => {
    const before = ownersOf(placement, 1_000, 9);
    return ownersOf(placement, 1_000, 10).filter((owner, shard) => owner !== before[shard]);
  };
  expect(new Set(moved("consistent-hash"))).toEqual(new Set([10]));
  expect(moved("consistent-hash").length / 1_000).toBeCloseTo(0.1, 1);
  expect(moved("range").length / 1_000).toBeCloseTo(0.5, 1);
  expect(moved("hash").length / 1_000).toBeCloseTo(0.9, 1);
});

it("the example runs end as their captions say", () => {
  expect(answersOfStory(movingRangesScenario, "moved")).toEqual(["operator [2,2]"]);
  expect(answersOfStory(movingRangesScenario, "committed")).toHaveLength(1);
  expect(answersOfStory(shardedTransactionsScenario, "committed")).toHaveLength(1);
});
