import { expect, it } from "vitest";
import { wrappedMachine } from "../../../../service/replication/wrapped-machine.ts";
import { isKeyValueOperation } from "../../../../service/store/kv/command-shape.ts";
import type { KeyValueState } from "../../../../service/store/kv/key-value-state.ts";
import type { KeyValueOperation } from "../../../../service/store/kv/key-value-types.ts";
import type { StoreResult } from "../../../../service/store/leases/coordination-types.ts";
import { prepare, runOnce, searchedSource } from "../../../../tools/simulator/index.ts";
import type { CoordinationRules } from "../coordination/cluster.ts";
import { mistaking } from "../known-bugs.ts";
import { storeScenario } from "./store.scenario.ts";

/** Whether one of the first runs violates a property. One replica is enough for these faults. */
const isFound = (rules: Partial<CoordinationRules>, property: string): boolean => {
  const prepared = prepare(storeScenario, { replicas: 1 }, {}, { rules });
  return Array.from({ length: 200 }, (_, seed) => seed).some((seed) =>
    runOnce(prepared, searchedSource(seed), { cover: "outside", stopAtViolation: property }).violations.some(
      (violation) => violation.property === property,
    ),
  );
};

const withoutInnerLeases = (command: KeyValueOperation): KeyValueOperation =>
  command.kind === "transaction"
    ? { ...command, success: command.success.map((each) => (each.kind === "put" ? { ...each, lease: 0 } : each)) }
    : command;

/** Loses the deletions at the oldest revision that a compaction has left, as etcd-io/etcd#18089 did. */
const losesCompactedDeletion: NonNullable<CoordinationRules["machine"]> = (machine) =>
  wrappedMachine(machine, {
    parts: {
      ...machine.parts!,
      part(state, query, cursor) {
        const part = machine.parts!.part(state, query, cursor);
        const result = part.result as StoreResult;
        if (result.kind !== "changes") return part;
        const compacted = (state as KeyValueState).coordination?.compacted;
        const events = result.events.filter(({ entry, revision }) => entry !== null || revision !== compacted);
        return { ...part, result: { ...result, events } as typeof part.result };
      },
    },
  });

/** Lets the conditions of a nested transaction see earlier writes, as only native ones may. */
const asNative = (command: KeyValueOperation): KeyValueOperation => {
  const { dialect, ...native } = command as KeyValueOperation & { readonly dialect?: string };
  const isNested = command.kind === "transaction" && command.success[1]?.kind === "transaction";
  return isNested && isKeyValueOperation(native) ? native : command;
};

it.each<[string, Partial<CoordinationRules>, string]>([
  ["a transaction that ignores the lease of a put", { machine: mistaking(withoutInnerLeases) }, "STORE1"],
  ["a transaction that ignores its dialect", { machine: mistaking(asNative) }, "STORE1"],
  ["a watch that skips a revision", { resumesAfter: (until) => until + 1 }, "STORE3"],
  ["a watch that misses a deletion at the compacted revision", { machine: losesCompactedDeletion }, "STORE3"],
  ["a waiter that does not reread the queue", { rereadsQueue: () => false }, "STORE4"],
  ["a holder that counts its lease from the answer", { renewedAt: (_sentMs, answeredMs) => answeredMs }, "STORE5"],
])("the scenario of the whole store finds %s", (_fault, rules, property) => {
  expect(isFound(rules, property)).toBe(true);
});
