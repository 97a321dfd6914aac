import type { Mutant } from "../../../tools/simulator/index.ts";

/** Known bugs of sharding that the scenarios must find. */
export const shardingMutants: readonly Mutant[] = [
  {
    id: "sharding/two-owners",
    scenario: "sharding/moving-ranges",
    change: "The old owner keeps serving a shard until the move is complete. The new owner lacks these writes.",
    rules: { bug: "two-owners" },
    parameters: { replicas: 1 },
    violates: ["SHARD1", "LIN"],
  },
  {
    id: "sharding/installs-shard-again",
    scenario: "sharding/moving-ranges",
    change: "A delayed copy of a handover replaces the shard, and with it the writes since.",
    rules: { bug: "installs-shard-again" },
    parameters: { replicas: 1 },
    violates: ["LIN", "SHARD1"],
  },
  {
    id: "sharding/executes-retry-again",
    scenario: "sharding/moving-ranges",
    change: "A group executes every copy of a request that reaches its log.",
    rules: { bug: "executes-retry-again" },
    parameters: { replicas: 1 },
    violates: ["LIN"],
  },
  {
    id: "sharding/moves-locked-shard",
    scenario: "sharding/transactions",
    change: "A shard moves while a transaction is prepared on it. The commit writes to the old copy.",
    rules: { bug: "moves-locked-shard" },
    parameters: { replicas: 1 },
    violates: ["TX1"],
  },
  {
    id: "sharding/ignores-prepared-locks",
    scenario: "sharding/transactions",
    change: "A group executes transactions on keys that a prepared transaction has locked.",
    rules: { bug: "ignores-prepared-locks" },
    parameters: { replicas: 1 },
    violates: ["TX1"],
  },
  {
    id: "sharding/commits-despite-refusal",
    scenario: "sharding/transactions",
    change: "The coordinating group commits its part although another group has refused.",
    rules: { bug: "commits-despite-refusal" },
    parameters: { replicas: 1 },
    violates: ["TX1"],
  },
];
