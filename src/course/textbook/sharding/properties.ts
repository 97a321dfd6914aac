import { type AnyProperty, linearizable, property, specifications } from "../../../tools/checkers/index.ts";
import { operationTermination } from "../registers/properties.ts";
import type { StoreOperation } from "../transactions/transactional-store.ts";
import type { ShardingOptions } from "./shard-messages.ts";

interface Served {
  readonly shards: readonly number[];
  readonly index: number;
}

/**
 * SHARD1: no two groups serve a shard at the same time. Replicas lag and replay their logs, so a group's state is taken
 * from the highest index that any of its replicas has reported.
 */
export const singleOwner = ({ groups, owners }: ShardingOptions): AnyProperty =>
  property<Served[]>({
    id: "SHARD1",
    name: "Single owner",
    kind: "safety",
    text: "No two groups serve a shard at the same time.",
    init: () =>
      groups.map((_, group) => ({ shards: [...owners.keys()].filter((shard) => owners[shard] === group), index: 0 })),
    on(served, { node, name, args, event }, report) {
      if (name !== "serves") return;
      const change = args[0] as Served;
      const group = groups.findIndex((members) => members.includes(node));
      if (change.index <= served[group]!.index) return;
      served[group] = change;
      report.premise();
      for (const shard of change.shards) {
        const other = served.findIndex(({ shards }, at) => at !== group && shards.includes(shard));
        if (other >= 0) report.violated(`group ${other} and group ${group} both serve shard ${shard}`, event);
      }
    },
  });

/**
 * SHARD2: all transactions and moves complete. This implies that every shard gets an owner again, and that every lock
 * is released.
 */
export const requestsComplete: AnyProperty = {
  ...operationTermination("SHARD2", { transact: "committed", move: "moved" }),
  name: "Termination",
  text: "Every transaction eventually commits, and every move completes.",
};

/** A forged answer may have no operation. */
const onlyOperation = ([operations]: readonly unknown[]): StoreOperation | undefined =>
  (operations as readonly StoreOperation[] | null)?.[0];

/** For transactions of one operation each. */
export const linearizableKeys: AnyProperty = linearizable("LIN", specifications.listAppend<string>(), {
  input: (name, args) => (name === "transact" ? onlyOperation(args) : undefined),
  output: (_name, args) => {
    const operation = onlyOperation(args);
    return { output: operation?.kind === "read" ? operation.value : undefined };
  },
});

/** Commits per second, from their times. The first and the last quarter are left out: not all clients are active then. */
export const steadyRate = (timesMs: readonly number[]): number => {
  const quarter = Math.floor(timesMs.length / 4);
  return (1_000 * 2 * quarter) / (timesMs[3 * quarter]! - timesMs[quarter]!);
};

/** SHARD3: a minimum throughput. It applies only to runs in which all `total` transactions commit. */
export const throughputAtLeast = (perSecond: number, total: number): AnyProperty =>
  property<{ readonly timesMs: number[] }>({
    id: "SHARD3",
    name: "Scalability",
    kind: "safety",
    text: `The groups together commit at least ${perSecond} transactions a second.`,
    init: () => ({ timesMs: [] }),
    on({ timesMs }, { name, at, event }, report) {
      if (name !== "committed" || timesMs.push(at) < total) return;
      report.premise();
      const rate = Math.round(steadyRate(timesMs));
      if (rate < perSecond) report.violated(`the groups commit only ${rate} transactions a second`, event);
    },
  });
