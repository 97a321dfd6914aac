import { type AnyBound, type Bound, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, type Draw, integer, numbered, scenario } from "../../../tools/simulator/index.ts";
import {
  type Broadcast,
  bestEffortBroadcast,
  eagerReliableBroadcast,
  waitingCausalBroadcast,
} from "../broadcast/index.ts";
import { operationCounter } from "./counters.ts";
import { convergenceLabels } from "./labels.setup.ts";
import { operationObservedRemoveSet } from "./observed-remove-set.ts";
import { operationBasedReplication } from "./operation-based-replication.ts";
import {
  eventualDelivery,
  replicatedCounter,
  replicatedSet,
  replicatedValue,
  strongConvergence,
} from "./properties.ts";
import { addOrRemove, everybodyUpdates } from "./state-based.scenario.ts";

/** Broadcasts by strength. */
export type Strength = "best-effort" | "reliable" | "causal";

/** The decision that operation-based replication depends on. */
export interface OperationDeliveryRules {
  /** The broadcast that is actually used if one of the given strength is required. */
  readonly broadcast: (asked: Strength) => Strength;
}

/** The stack of a broadcast, directly on the network. */
export const broadcastOf = <M>(strength: Strength): Bound<Broadcast<M>> => {
  const reliable = <R>(): Bound<Broadcast<R>> =>
    stack(eagerReliableBroadcast<R>(), { bestEffort: stack(bestEffortBroadcast(), { links: network() }) });
  if (strength === "best-effort") return stack(bestEffortBroadcast<M>(), { links: network() });
  return strength === "reliable" ? reliable() : stack(waitingCausalBroadcast<M>(), { reliable: reliable() });
};

export const operationBasedScenario: AnyScenario = scenario({
  id: "convergence/operations",
  title: "Operation-based CRDTs: which broadcast they need",
  about:
    "Replicas exchange operations instead of states. Reliable broadcast is enough if all operations commute, as those of a counter do. The remove of a set must come after the addition that it removes, so it needs causal broadcast.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: convergenceLabels,
  parameters: {
    n: integer("replicas", 3, 1, 9),
    updates: integer("updates of each replica", 3, 1, 50),
    f: integer("replicas that may crash", 1, 0, 8),
    data: choice("data type", ["set", "counter"]),
    broadcast: choice("broadcast below", ["causal", "reliable", "best-effort"]),
  },
  setup: ({ n, updates, f, data, broadcast }, _model, rules: Partial<OperationDeliveryRules>) => {
    const strength = (rules.broadcast ?? ((asked) => asked))(broadcast as Strength);
    const one: AnyBound =
      data === "set"
        ? stack(operationBasedReplication(operationObservedRemoveSet<string>()), { broadcast: broadcastOf(strength) })
        : stack(operationBasedReplication(operationCounter), { broadcast: broadcastOf(strength) });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: one })),
      workload: everybodyUpdates(n, updates, (draw: Draw) =>
        data === "set" ? addOrRemove(draw) : 1 + draw.below("amount", 5),
      ),
      properties: properties(
        strongConvergence("SEC1"),
        eventualDelivery("SEC2"),
        replicatedValue(data === "set" ? replicatedSet : replicatedCounter, "CRDT1"),
      ),
      f,
      windowMs: 300,
    };
  },
  counterexamples: [
    {
      change: "best-effort broadcast: if the sender crashes while sending, some replicas miss the operation",
      parameters: { broadcast: "best-effort" },
      violates: "SEC2",
    },
    {
      change: "reliable broadcast without causal order: a remove overtakes the addition",
      parameters: { broadcast: "reliable" },
      violates: "CRDT1",
      eventsMax: 12,
    },
  ],
});
