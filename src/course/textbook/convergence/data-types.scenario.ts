import { network, stack } from "../../../model/index.ts";
import type { AnyProperty } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  choice,
  type Draw,
  integer,
  type ParameterValues,
  type Setup,
  scenario,
} from "../../../tools/simulator/index.ts";
import { processes } from "../broadcast/broadcasting.setup.ts";
import { editsTakeEffect, exactSiblings, replicatedMap, stableOrder } from "./data-types.properties.ts";
import { concurrentEdits, siblings, writeBeatsRemove } from "./data-types.story.ts";
import { deltaReplication } from "./delta-replication.ts";
import { convergenceLabels } from "./labels.setup.ts";
import { lastWriterWinsMap, type MapOptions, type MapUpdate, observedRemoveMap } from "./maps.ts";
import { type MultiValueOptions, multiValueRegister } from "./multi-value-register.ts";
import { broadcastOf, type Strength } from "./operation-based.scenario.ts";
import { operationBasedReplication } from "./operation-based-replication.ts";
import { eventualDelivery, replicatedValue, strongConvergence } from "./properties.ts";
import type { OperationBasedType } from "./replicated-data.ts";
import { replicatedGrowableArray, type SequenceOptions, type SequenceUpdate } from "./replicated-growable-array.ts";
import { everybodyUpdates, model, replicas, size } from "./state-based.scenario.ts";

const uniqueValue = (_draw: Draw, node: number, at: number): string => `v${node}.${at + 1}`;

/** Sets or removes one of two keys. */
export const setOrRemove = (draw: Draw, node: number, at: number): MapUpdate<string> => ({
  key: draw.pick("key", ["x", "y"]),
  value: draw.chance("removes", 0.3) ? null : uniqueValue(draw, node, at),
});

const insertOrRemove = (draw: Draw, node: number, at: number): SequenceUpdate<string> =>
  draw.chance("removes", 0.3)
    ? { kind: "remove", index: draw.below("index", 3) }
    : { kind: "insert", index: draw.below("index", 4), value: uniqueValue(draw, node, at) };

const byOperations = <State, Update, Operation>(
  { n, updates, f, broadcast }: ParameterValues<typeof size> & { readonly broadcast: string },
  type: OperationBasedType<State, Update, Operation, unknown>,
  make: (draw: Draw, node: number, at: number) => Update,
  specification: readonly AnyProperty[],
): Setup => ({
  processes: processes(n, stack(operationBasedReplication(type), { broadcast: broadcastOf(broadcast as Strength) })),
  workload: everybodyUpdates(n, updates, make),
  properties: [strongConvergence(), eventualDelivery(), ...specification],
  f,
  windowMs: 300,
});

const reusedNumber = {
  change: "a replica restarts without its state, and uses the number of an update again",
  model: { nodes: "crash-recovery" },
  violates: "SEC1",
} as const;

export const multiValueScenario: AnyScenario = scenario({
  id: "convergence/multi-value-register",
  title: "Multi-value register: keep all concurrent writes",
  about:
    "Each value has a version vector. A merge drops a value only if another vector dominates it, so concurrent writes stay as siblings. The next write replaces the siblings that it has seen.",
  model,
  labels: convergenceLabels,
  parameters: size,
  setup: (parameters, _model, options: MultiValueOptions) =>
    replicas({
      ...parameters,
      type: multiValueRegister<string>(options),
      make: uniqueValue,
      specification: exactSiblings,
    }),
  tellingRun: siblings,
  counterexamples: [reusedNumber],
});

const mapReplicas = (parameters: ParameterValues<typeof size>, options: MapOptions): Setup =>
  replicas({
    ...parameters,
    type: observedRemoveMap<string>(options),
    make: setOrRemove,
    specification: replicatedMap("all"),
  });

export const mapScenario: AnyScenario = scenario({
  id: "convergence/map",
  title: "CRDT map: remove keys without tombstones",
  about:
    "A state lists its current writes and the updates that it has seen. If it has seen a write and no longer lists it, the write was removed. A write wins over a concurrent remove, and concurrent writes are all kept.",
  model,
  labels: convergenceLabels,
  parameters: size,
  setup: (parameters, _model, options: MapOptions) => mapReplicas(parameters, options),
  tellingRun: writeBeatsRemove,
  counterexamples: [reusedNumber],
});

export const deltaScenario: AnyScenario = scenario({
  id: "convergence/deltas",
  title: "Delta CRDTs: send the change instead of the whole state",
  about:
    "Each update of a map yields a small state, its delta. A replica sends the join of the deltas that a peer has not acknowledged, and the whole state only if the peer is far behind. Messages may still be lost, duplicated and reordered.",
  model,
  labels: convergenceLabels,
  parameters: { ...size, deltasMax: integer("deltas that a replica keeps", 4, 0, 1_000) },
  setup: ({ deltasMax, ...group }, _model, options: { readonly bug?: "assumes-delta-arrives" }) => ({
    ...mapReplicas(group, {}),
    processes: processes(
      group.n,
      stack(deltaReplication({ type: observedRemoveMap<string>(), deltasMax, ...options }), { links: network() }),
    ),
  }),
  counterexamples: [reusedNumber],
});

export const operationMapScenario: AnyScenario = scenario({
  id: "convergence/map-by-operations",
  title: "Operation-based CRDT map: the last writer of each key wins",
  about:
    "Each write is broadcast with a timestamp, and each replica keeps the latest write of a key. The order of delivery does not matter, but every operation must arrive.",
  model: { ...model, network: "reliable" },
  labels: convergenceLabels,
  parameters: { ...size, broadcast: choice("broadcast below", ["reliable", "causal", "best-effort"]) },
  setup: (parameters, _model, options: MapOptions) =>
    byOperations(parameters, lastWriterWinsMap<string>(options), setOrRemove, [replicatedValue(replicatedMap("one"))]),
  counterexamples: [
    {
      change: "best-effort broadcast: a replica misses the write of a crashed sender",
      parameters: { broadcast: "best-effort" },
      violates: "SEC2",
    },
  ],
});

export const sequenceScenario: AnyScenario = scenario({
  id: "convergence/sequence",
  title: "Sequence CRDT (RGA): edit one text at the same time",
  about:
    "An index means something else after a concurrent edit, so an insert names its left neighbour by id. Timestamps order concurrent inserts at the same place. A removed element stays as a tombstone.",
  model: { ...model, network: "reliable" },
  labels: convergenceLabels,
  parameters: { ...size, broadcast: choice("broadcast below", ["causal", "reliable", "best-effort"]) },
  setup: (parameters, _model, options: SequenceOptions) =>
    byOperations(parameters, replicatedGrowableArray<string>(options), insertOrRemove, [editsTakeEffect, stableOrder]),
  tellingRun: concurrentEdits,
  counterexamples: [
    {
      change: "no causal order: an insert overtakes its left neighbour",
      parameters: { broadcast: "reliable" },
      violates: "SEQ2",
    },
    {
      change: "no causal order: a remove overtakes its element",
      parameters: { broadcast: "reliable" },
      violates: "SEQ1",
    },
  ],
});
