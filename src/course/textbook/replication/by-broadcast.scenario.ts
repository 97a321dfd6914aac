import { type Bound, describe, equal, type NodeId, type SystemModel, stack } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, type Setup, scenario } from "../../../tools/simulator/index.ts";
import { bestEffort, perfectLinks, processes, reliable } from "../broadcast/broadcasting.setup.ts";
import { type Broadcast, sequencerBroadcast, waitingCausalBroadcast } from "../broadcast/index.ts";
import { operationCounter, operationObservedRemoveSet } from "../convergence/index.ts";
import { idsFrom } from "../roles.setup.ts";
import { type BroadcastData, type BroadcastReplicaOptions, broadcastReplica } from "./broadcast-replica.ts";

/** From the strongest to the weakest. */
export const broadcastStrengths: readonly string[] = ["total-order", "causal", "reliable", "best-effort"];

/**
 * Kinds of updates. For each kind, `data` names a data type that has such updates, and `needs` is the weakest broadcast
 * that the textbook allows for them.
 */
export const updateKinds: readonly { readonly data: string; readonly updates: string; readonly needs: string }[] = [
  { data: "text", updates: "deterministic", needs: "total-order" },
  { data: "set", updates: "concurrent ones commute", needs: "causal" },
  { data: "counter", updates: "all commute", needs: "reliable" },
  { data: "maximum", updates: "also idempotent, repeated", needs: "best-effort" },
];

const text: BroadcastData<string, string, string> = {
  name: "text",
  initial: "",
  prepare: (_state, suffix) => suffix,
  apply: (state, suffix) => state + suffix,
  value: (state) => state,
};

const maximum: BroadcastData<number, number, number> = {
  name: "maximum",
  initial: 0,
  prepare: (_state, offered) => offered,
  apply: (state, offered) => Math.max(state, offered),
  value: (state) => state,
  repeat: (state) => state,
};

const broadcastOf = <M>(strength: string, model: SystemModel): Bound<Broadcast<M>> => {
  if (strength === "total-order")
    return stack(sequencerBroadcast<M>({ sequencer: 0 }), { links: perfectLinks(model), reliable: reliable(model) });
  if (strength === "causal") return stack(waitingCausalBroadcast<M>(), { reliable: reliable(model) });
  return strength === "reliable" ? reliable(model) : bestEffort(model);
};

const convergence = (initial: unknown): AnyProperty =>
  property<Map<NodeId, unknown>>({
    id: "CONV1",
    name: "Convergence",
    kind: "liveness",
    lasting: true,
    text: "After the last update, all correct replicas eventually show the same value.",
    init: ({ nodes }) => new Map(nodes.map((node) => [node, initial])),
    on(values, { node, name, args }, report) {
      if (name === "update") report.premise();
      if (name === "changed") values.set(node, args[0]);
    },
    pending(values, { correct: [first = 0, ...others] }) {
      const other = others.find((node) => !equal(values.get(node), values.get(first)));
      if (other === undefined) return null;
      return `process ${first} ends with ${describe(values.get(first))} and process ${other} with ${describe(values.get(other))}`;
    },
  });

export const byBroadcastScenario: AnyScenario = scenario({
  id: "replication/by-broadcast",
  title: "Which broadcast does which update need?",
  about:
    "Appends to a text need total order. In an observed-remove set concurrent updates commute, so causal order is enough. All additions to a counter commute, so reliable broadcast is enough. A maximum is also idempotent: replicas can repeat their state, which makes up for what best-effort broadcast loses. p0 is the sequencer and does not crash. `quorate bounds --broadcasts` searches all 16 combinations.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    data: choice(
      "data type",
      updateKinds.map(({ data }) => data),
    ),
    broadcast: choice("broadcast that carries the updates", broadcastStrengths),
    n: integer("replicas", 3, 2, 9),
    updates: integer("updates of each replica", 2, 1, 20),
    f: integer("replicas that may crash", 1, 0, 8),
  },
  setup: ({ data, broadcast, n, updates, f }, model, options: BroadcastReplicaOptions) => {
    const setupOf = <S, U, O>(type: BroadcastData<S, U, O>, updateOf: (node: NodeId, at: number) => U): Setup => ({
      processes: processes(n, stack(broadcastReplica(type, options), { broadcast: broadcastOf<O>(broadcast, model) })),
      workload: (draw) =>
        idsFrom(0, n).map((node) => ({
          node,
          calls: idsFrom(0, updates).map((at) => ({
            request: "update",
            args: [updateOf(node, at)],
            afterMs: draw.pause("pause", 20),
          })),
        })),
      properties: [convergence(type.value(type.initial))],
      f,
      faults: { candidates: idsFrom(1, n - 1) },
      windowMs: 40,
      patienceMs: 20_000,
    });
    if (data === "text") return setupOf(text, (node) => (10 + node).toString(36));
    if (data === "counter") return setupOf(operationCounter, (node) => node + 1);
    if (data === "maximum") return setupOf(maximum, (node, at) => at * n + node + 1);
    return setupOf(operationObservedRemoveSet<string>(), (node, at) => ({
      kind: at % 2 === 0 ? ("add" as const) : ("remove" as const),
      value: `x${node}`,
    }));
  },
  counterexamples: [
    {
      change: "appends to a text by causal broadcast: concurrent ones arrive in different orders",
      parameters: { data: "text", broadcast: "causal" },
      violates: "CONV1",
    },
    {
      change: "a set by reliable broadcast: a removal overtakes its addition",
      parameters: { data: "set", broadcast: "reliable" },
      violates: "CONV1",
    },
    {
      change: "a counter by best-effort broadcast: the sender crashes, and only some replicas add",
      parameters: { data: "counter", broadcast: "best-effort" },
      violates: "CONV1",
    },
  ],
});
