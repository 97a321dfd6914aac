import { bootstrapSlowly } from "./bootstrap.ts";
import type { Cluster } from "./cluster.ts";
import type { Fault } from "./fault-context.ts";
import { crashesAndCuts, faults, overlapping } from "./faults.ts";
import type { Random } from "./random.ts";
import type { Consensus, ReplicaOptions } from "./replica-ipc.ts";
import { type Counted, raftCounted, type Tally } from "./tally.ts";

/** The fault plan for one consensus protocol, and the events that a run must cover. */
export interface Protocol {
  readonly faults: readonly Fault[];
  /** The faults that may be injected while another one is active. */
  readonly overlapping: readonly Fault[];
  /** The minimum and maximum pause between two faults. */
  readonly gapMs: readonly [number, number];
  readonly counted: readonly Counted[];
  /** How each Byzantine replica lies, indexed by replica id. */
  readonly liars: readonly ReplicaOptions["lies"][];
  /** Starts the replicas of a new cluster. */
  readonly bootstrap: (cluster: Cluster, random: Random, tally: Tally) => Promise<void>;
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

export const protocols: { readonly [K in Consensus]: Protocol } = {
  raft: { faults, overlapping, gapMs: [50, 400], counted: raftCounted, liars: [], bootstrap: bootstrapSlowly },
  pbft: {
    faults: crashesAndCuts,
    // The Byzantine replica uses up the one tolerated failure, so each further fault stalls the cluster until a later
    // view change. Faults therefore don't overlap.
    overlapping: [],
    gapMs: [1_500, 4_000],
    counted: pbftCounted,
    liars: ["to all"],
    bootstrap: async (cluster) => void (await Promise.all(cluster.members.map((id) => cluster.startOne(id)))),
  },
};
