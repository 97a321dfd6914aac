export const workloadNames = [
  "echo",
  "unique-ids",
  "broadcast",
  "g-set",
  "g-counter",
  "pn-counter",
  "lin-kv",
  "kafka",
  "txn-list-append",
  "txn-rw-register",
] as const;
export type WorkloadName = (typeof workloadNames)[number];

export const topologyNames = ["grid", "line", "total", "tree", "tree2", "tree3", "tree4"] as const;
export type TopologyName = (typeof topologyNames)[number];

export const latencyDistributions = ["constant", "uniform", "exponential"] as const;

export const faultKinds = ["partition", "kill", "pause"] as const;
export type FaultKind = (typeof faultKinds)[number];

/** What the network does to messages. */
export interface NetworkSettings {
  readonly seed: number;
  readonly latencyMs: number;
  readonly latencyDistribution: (typeof latencyDistributions)[number];
  /** The probability that a message between two nodes is lost. */
  readonly loss: number;
  /** The probability that a message between two nodes arrives twice. */
  readonly duplication: number;
}

/** One test of a program. */
export interface TestSettings extends NetworkSettings {
  readonly workload: WorkloadName;
  readonly command: string;
  readonly args: readonly string[];
  readonly nodes: readonly string[];
  /** The number of clients. */
  readonly concurrency: number;
  /** Requests a second, of all clients together. */
  readonly rate: number;
  readonly timeLimitMs: number;
  /** The time between healing and the final reads. */
  readonly recoveryMs: number;
  readonly topology: TopologyName;
  readonly faults: readonly FaultKind[];
  readonly faultIntervalMs: number;
  readonly keyCount: number;
  readonly transactionLengthMax: number;
  readonly writesPerKeyMax: number;
}
