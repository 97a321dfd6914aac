import type { TestFlags } from "./test-flags.ts";

/** Each figure must stay below its limit. */
export interface Thresholds {
  readonly messagesPerOperation: number;
  readonly medianMs: number;
  readonly maxMs: number;
}

export interface Challenge {
  readonly flags: Partial<TestFlags>;
  readonly thresholds?: Thresholds;
}

const broadcast = { workload: "broadcast", nodeCount: 5, timeLimit: 20, rate: 10 } as const;
const efficient = { ...broadcast, nodeCount: 25, rate: 100, latency: 100 } as const;
const busy = { nodeCount: 2, concurrency: "2n", timeLimit: 20, rate: 1_000 } as const;
const partition = { nemesis: ["partition"] } as const;
const kafka = { ...busy, workload: "kafka" } as const;
const transactions = {
  ...busy,
  workload: "txn-rw-register",
  consistencyModels: ["read-uncommitted"],
  availability: 1,
} as const;

/** The Gossip Glomers challenges. */
export const challenges: { readonly [name: string]: Challenge } = {
  1: { flags: { workload: "echo", nodeCount: 1, timeLimit: 10 } },
  2: { flags: { workload: "unique-ids", nodeCount: 3, timeLimit: 30, rate: 1_000, availability: 1, ...partition } },
  "3a": { flags: { ...broadcast, nodeCount: 1 } },
  "3b": { flags: broadcast },
  "3c": { flags: { ...broadcast, ...partition } },
  "3d": { flags: efficient, thresholds: { messagesPerOperation: 30, medianMs: 400, maxMs: 600 } },
  "3e": { flags: efficient, thresholds: { messagesPerOperation: 20, medianMs: 1_000, maxMs: 2_000 } },
  4: { flags: { workload: "g-counter", nodeCount: 3, timeLimit: 20, rate: 100, ...partition } },
  "5a": { flags: { ...kafka, nodeCount: 1 } },
  "5b": { flags: kafka },
  "5c": { flags: kafka },
  "6a": { flags: { ...transactions, nodeCount: 1 } },
  "6b": { flags: { ...transactions, ...partition } },
  "6c": { flags: { ...transactions, ...partition, consistencyModels: ["read-committed"] } },
};
