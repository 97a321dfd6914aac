import type { Cluster } from "./cluster.ts";
import type { Fault } from "./fault-context.ts";
import { crashesAndCuts, faults, overlapping } from "./faults.ts";
import { foundSlowly } from "./founding.ts";
import type { Consensus, ReplicaOrders } from "./orders.ts";
import type { Random } from "./random.ts";
import { type Counted, raftCounted, type Tally } from "./tally.ts";

/** What a run does to replicas of a protocol, and what has to happen in it. */
export interface Protocol {
  readonly faults: readonly Fault[];
  /** Those that may be injected during another one; none: one at a time. */
  readonly overlapping: readonly Fault[];
  /** Milliseconds between two faults, at least and at most. */
  readonly gapMs: readonly [number, number];
  readonly counted: readonly Counted[];
  /** The lies of the first replicas. */
  readonly liars: readonly ReplicaOrders["lies"][];
  /** Starts the replicas of a new cluster. */
  readonly found: (cluster: Cluster, random: Random, tally: Tally) => Promise<void>;
}

const pbftCounted: readonly Counted[] = [
  "kills of the leader",
  "kills of followers",
  "kills of all at once",
  "pauses of the leader",
  "pauses of followers",
  "cuts of the leader",
  "cuts of followers",
  "torn tails cut",
  "elections",
  "lies to other replicas",
  "wrong answers to clients",
];

/** The protocols by which replicas agree. */
export const protocols: { readonly [K in Consensus]: Protocol } = {
  raft: { faults, overlapping, gapMs: [50, 400], counted: raftCounted, liars: [], found: foundSlowly },
  pbft: {
    faults: crashesAndCuts,
    // With one liar among four replicas, every fault of another one stops the cluster until a view change after it.
    overlapping: [],
    gapMs: [1_500, 4_000],
    counted: pbftCounted,
    liars: ["to all"],
    found: async (cluster) => void (await Promise.all(cluster.members.map((id) => cluster.startOne(id)))),
  },
};
