import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BugNames } from "../bug-names.setup.ts";
import type { CounterRules } from "./counters.ts";
import type { LastWriterWinsRules } from "./last-writer-wins-register.ts";
import type { ObservedRemoveRules } from "./observed-remove-set.ts";
import type { OperationDeliveryRules } from "./operation-based.scenario.ts";
import { sessionMutants } from "./sessions/known-bugs.ts";
import type { AntiEntropyRules } from "./state-based-replication.ts";

/** Known bugs of convergent data types that the scenarios must find. */
export const convergenceMutants: readonly Mutant[] = [
  {
    id: "crdt/V2",
    scenario: "convergence/last-writer-wins",
    change: "Equal timestamps are not ordered by process id: each replica keeps its own value (Truxify#13986).",
    rules: { replaces: (local, remote) => !(local.time >= remote.time) } satisfies Partial<LastWriterWinsRules>,
    violates: ["SEC1"],
  },
  {
    id: "crdt/V3",
    scenario: "convergence/observed-remove-set",
    change: "A remove deletes all copies of the value, not only those that it observed: a concurrent add is lost.",
    rules: {
      removes: ({ value }, tombstones) => tombstones.some((tombstone) => tombstone.value === value),
    } satisfies Partial<ObservedRemoveRules>,
    violates: ["CRDT1"],
  },
  {
    id: "crdt/V4",
    scenario: "convergence/counter",
    change: "A counter merges by sum: a state that is received twice counts twice.",
    rules: { merge: (local, remote) => local + remote } satisfies Partial<CounterRules>,
    violates: ["CRDT1", "SEC1"],
  },
  {
    id: "crdt/V7",
    scenario: "convergence/observed-remove-set",
    change:
      "A tombstone is dropped before every replica has seen the remove: the element comes back (Riak's doomstone).",
    rules: { mayForget: () => true } satisfies Partial<AntiEntropyRules>,
    violates: ["CRDT1", "SEC1"],
  },
  {
    id: "crdt/V8",
    scenario: "convergence/operations",
    change: "Operations are not delivered in causal order: a remove overtakes the addition (CRDT-Redis#2).",
    rules: { broadcast: () => "reliable" } satisfies Partial<OperationDeliveryRules>,
    violates: ["CRDT1", "SEC1"],
  },
  {
    id: "crdt/positive-negative-merged-by-sum",
    scenario: "convergence/counter",
    change: "The positive-negative counter merges by sum: a state that is received twice counts twice.",
    rules: { merge: (local, remote) => local + remote } satisfies Partial<CounterRules>,
    violates: ["CRDT1", "SEC1"],
  },
  {
    id: "crdt/operations-over-best-effort",
    scenario: "convergence/operations",
    change: "Operations use best-effort broadcast: if the sender crashes while sending, some replicas miss one.",
    rules: { broadcast: () => "best-effort" } satisfies Partial<OperationDeliveryRules>,
    violates: ["SEC2", "CRDT1", "SEC1"],
  },
  {
    id: "crdt/longer-history-wins",
    scenario: "convergence/multi-value-register",
    change: "Version vectors are compared by their sums: a concurrent write is lost.",
    rules: { bug: "longer-history-wins" },
    violates: ["CRDT1"],
  },
  {
    id: "crdt/overwrites-one-sibling",
    scenario: "convergence/multi-value-register",
    change: "A write takes the version vector of one sibling only: the other siblings come back.",
    rules: { bug: "overwrites-one-sibling" },
    violates: ["CRDT1"],
  },
  {
    id: "crdt/merges-by-union",
    scenario: "convergence/map",
    change: "A merge keeps all local entries, also those that the other replica has replaced or removed.",
    rules: { bug: "merges-by-union" },
    violates: ["CRDT1"],
  },
  {
    id: "crdt/removes-timestamp",
    scenario: "convergence/map-by-operations",
    change: "A removed key loses its timestamp: an older write that arrives late brings it back.",
    rules: { bug: "removes-timestamp" },
    violates: ["SEC1"],
  },
  {
    id: "crdt/inserts-in-arrival-order",
    scenario: "convergence/sequence",
    change: "An insert goes directly behind its neighbour: the order of concurrent inserts depends on their arrival.",
    rules: { bug: "inserts-in-arrival-order" },
    violates: ["SEQ2"],
  },
  {
    id: "crdt/drops-removed-element",
    scenario: "convergence/sequence",
    change: "A removed element leaves no tombstone: a concurrent insert does not find its neighbour.",
    rules: { bug: "drops-removed-element" },
    violates: ["SEQ2"],
  },
  {
    id: "crdt/assumes-delta-arrives",
    scenario: "convergence/deltas",
    change: "A delta counts as acknowledged once it is sent: a later one leaves a gap.",
    rules: { bug: "assumes-delta-arrives" },
    violates: ["CRDT1"],
  },
  {
    id: "repair/repair-overwrites",
    scenario: "convergence/read-repair",
    change: "A replica applies a repair without comparing timestamps: a late repair undoes a newer write.",
    rules: { bug: "repair-overwrites" },
    violates: ["AE2"],
  },
  {
    id: "repair/hashes-keys-only",
    scenario: "convergence/merkle-anti-entropy",
    change: "The hash of a leaf covers its keys, but not their versions: different values look equal.",
    rules: { bug: "hashes-keys-only" },
    violates: ["AE1"],
  },
  {
    id: "repair/deletes-without-tombstone",
    scenario: "convergence/merkle-anti-entropy",
    change: "A delete leaves no tombstone: anti-entropy takes the key for a missing write.",
    parameters: { n: 2 },
    rules: { bug: "deletes-without-tombstone" },
    violates: ["AE2"],
  },
  ...sessionMutants,
];

export const convergenceBugNames: BugNames = {
  "crdt/V2": "no-tie-break",
  "crdt/V3": "removes-unseen-additions",
  "crdt/V4": "merge-by-sum",
  "crdt/V7": "early-collection",
  "crdt/V8": "no-causal-order",
  "crdt/positive-negative-merged-by-sum": "signed-merge-by-sum",
  "crdt/operations-over-best-effort": "best-effort-broadcast",
};
