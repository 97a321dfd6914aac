import { assert } from "../../../model/index.ts";
import { type Parameters, property } from "../../../tools/checkers/index.ts";
import { integer, prepare, runOnce } from "../../../tools/simulator/index.ts";
import { ownersOf, placements } from "../../textbook/sharding/placement.ts";
import { steadyRate } from "../../textbook/sharding/properties.ts";
import { throughputScenario } from "../../textbook/sharding/throughput.scenario.ts";
import { type Measurement, measurement } from "./measurement.ts";

const loads: { readonly [name: string]: Parameters } = {
  even: {},
  random: { load: "random" },
  "10 % across": { acrossPercent: 10 },
  "all across": { acrossPercent: 100 },
  "hot shard": { load: "hot" },
};

const clients = 8;
const transactions = 30;

const perSecond = (groups: number, parameters: Parameters, afterRun?: () => void): number => {
  const prepared = prepare(throughputScenario, { ...parameters, groups, clients, transactions });
  const timesMs: number[] = [];
  const stopwatch = property<null>({
    id: "stopwatch",
    kind: "safety",
    text: "Records the time of each commit.",
    init: () => null,
    on(_s, { name, at }) {
      if (name === "committed") timesMs.push(at);
    },
  });
  const setup = { ...prepared.setup, properties: [stopwatch] };
  runOnce({ ...prepared, setup }, { kind: "seed", seed: 1, edits: [] }, { eventsMax: 100_000_000 });
  assert(timesMs.length === groups * clients * transactions, "every transaction commits in a run without faults");
  afterRun?.();
  return Math.round(steadyRate(timesMs));
};

/** `quorate measure sharding`. */
export const shardedThroughput: Measurement = measurement({
  name: "sharding",
  title: "Sharding: throughput by number of groups",
  parameters: {
    groups: integer("most groups", 8, 1, 16),
    replicas: integer("replicas of each group", 3, 1, 5),
    costMs: integer("milliseconds that a replica takes to apply a command", 10, 1, 100),
  },
  measure: ({ groups: most, replicas, costMs }, afterRun) => [
    {
      title: "Transactions per simulated second",
      columns: ["groups", ...Object.keys(loads)].map((name) => ({ name })),
      rows: [...[1, 2, 4, 8].filter((groups) => groups < most), most].map((groups) => [
        groups,
        ...Object.values(loads).map((load) => perSecond(groups, { ...load, replicas, costMs }, afterRun)),
      ]),
      note: `One run of sharding/throughput for each number, with ${clients} clients per group, no faults and no lock conflicts. Applying a command takes ${costMs} ms at each replica; handling a message takes no time. A transaction across two groups takes five commands instead of one.`,
    },
  ],
});

/** `quorate measure rebalancing`. */
export const rebalancing: Measurement = measurement({
  name: "rebalancing",
  title: "Consistent hashing: how much data moves when a group joins",
  parameters: { groups: integer("most groups", 10, 2, 32), shards: integer("shards", 1_000, 1, 10_000) },
  measure: ({ groups: most, shards }) => [
    {
      title: "Shards that change their owner when group n joins",
      columns: [{ name: "n" }, ...[...placements, "1/n"].map((name) => ({ name, format: "share" as const }))],
      rows: Array.from({ length: most - 1 }, (_, at) => at + 2).map((groups) => [
        groups,
        ...placements.map((placement) => {
          const before = ownersOf(placement, shards, groups - 1);
          return ownersOf(placement, shards, groups).filter((owner, shard) => owner !== before[shard]).length / shards;
        }),
        1 / groups,
      ]),
      note: "Range: equal consecutive parts. Hash: the hash of the shard modulo n. Consistent hash: the next group on a ring. A fair share for the new group is 1/n.",
    },
  ],
});
