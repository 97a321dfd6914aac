import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  choice,
  type Draw,
  integer,
  numbered,
  type Script,
  type Setup,
  scenario,
} from "../../../tools/simulator/index.ts";
import { type CounterRules, growOnlyCounter, positiveNegativeCounter, signedCounter } from "./counters.ts";
import { convergenceLabels } from "./labels.setup.ts";
import { type LastWriterWinsRules, lastWriterWinsRegister } from "./last-writer-wins-register.ts";
import { lostWrite } from "./lost-write.story.ts";
import { type ObservedRemoveRules, observedRemoveSet, type SetUpdate } from "./observed-remove-set.ts";
import {
  eventualDelivery,
  type ReplicatedSpecification,
  replicatedCounter,
  replicatedMultiValueRegister,
  replicatedRegister,
  replicatedSet,
  replicatedValue,
  strongConvergence,
} from "./properties.ts";
import type { StateBasedType } from "./replicated-data.ts";
import { counterViews, registerViews } from "./state-based.views.ts";
import { type AntiEntropyRules, stateBasedReplication } from "./state-based-replication.ts";

/** Every process makes the given number of updates, whether or not it can reach the others. */
export const everybodyUpdates =
  (n: number, updates: number, make: (draw: Draw, node: number, at: number) => unknown) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: updates }, (_one, at) => ({
        request: "update",
        args: [make(draw, node, at)],
        afterMs: draw.pause("pause", 60),
      })),
      resumes: true,
    }));

/** Adds or removes one of two elements. */
export const addOrRemove = (draw: Draw): SetUpdate<string> => ({
  kind: draw.chance("removes", 0.4) ? "remove" : "add",
  value: draw.pick("element", ["x", "y"]),
});

interface Replicas<State, Update, Value> {
  readonly n: number;
  readonly f: number;
  readonly updates: number;
  readonly type: StateBasedType<State, Update, Value>;
  readonly make: (draw: Draw, node: number, at: number) => Update;
  readonly specification: ReplicatedSpecification;
  readonly rules?: Partial<AntiEntropyRules>;
}

/** Replicas of a data type that exchange whole states. */
export const replicas = <State, Update, Value>(of: Replicas<State, Update, Value>): Setup => {
  const one = stack(stateBasedReplication({ type: of.type, rules: of.rules ?? {} }), { links: network() });
  return {
    processes: Array.from({ length: of.n }, (_, node) => ({ ...numbered(node), stack: one })),
    workload: everybodyUpdates(of.n, of.updates, of.make),
    properties: properties(
      strongConvergence("SEC1"),
      eventualDelivery("SEC2"),
      replicatedValue(of.specification, "CRDT1"),
    ),
    f: of.f,
    windowMs: 300,
  };
};

/** The parameters that all scenarios of replicated data share. */
export const size: { readonly [Name in "n" | "updates" | "f"]: ReturnType<typeof integer> } = {
  n: integer("replicas", 3, 1, 9),
  updates: integer("updates of each replica", 3, 1, 50),
  f: integer("replicas that may crash", 1, 0, 8),
};

/**
 * The weakest model without Byzantine processes: no replica depends on another, and later states make up for lost ones.
 */
export const model = { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" } as const;

export const counterScenario: AnyScenario = scenario({
  id: "convergence/counter",
  title: "CRDT counter: replicas count alone and still agree",
  about:
    "Each replica keeps one count of increments and one of decrements, and merges by taking the maximum for each replica. With one signed count the maximum would lose decrements.",
  model,
  labels: convergenceLabels,
  views: counterViews,
  parameters: { ...size, counter: choice("how it counts", ["positive and negative", "grow-only", "signed"]) },
  setup: ({ n, updates, f, counter }, _model, rules: Partial<CounterRules>) => {
    const make = (draw: Draw): number => {
      const amount = 1 + draw.below("amount", 5);
      return counter !== "grow-only" && draw.chance("down", 0.4) ? -amount : amount;
    };
    const all = { n, f, updates, make, specification: replicatedCounter };
    if (counter === "grow-only") return replicas({ ...all, type: growOnlyCounter(rules) });
    if (counter === "signed") return replicas({ ...all, type: signedCounter });
    return replicas({ ...all, type: positiveNegativeCounter(rules) });
  },
  counterexamples: [
    {
      change: "each replica has one signed count, merged by maximum: decrements are lost",
      parameters: { counter: "signed" },
      violates: "CRDT1",
      eventsMax: 12,
    },
    {
      change: "a replica that recovers has forgotten its own count",
      model: { nodes: "crash-recovery" },
      violates: "SEC1",
    },
  ],
});

export const lastWriterWinsScenario: AnyScenario = scenario({
  id: "convergence/last-writer-wins",
  title: "Last writer wins: replicas converge, but a write is lost",
  about:
    "Every replica accepts writes at once. All of them keep the write with the highest logical timestamp, with ties broken by process id. They converge, and one of two concurrent writes is silently lost.",
  model,
  labels: convergenceLabels,
  views: registerViews,
  parameters: { ...size, claim: choice("what is claimed", ["one value", "no write is lost"]) },
  setup: ({ n, updates, f, claim }, _model, rules: Partial<LastWriterWinsRules>) =>
    replicas({
      n,
      f,
      updates,
      type: lastWriterWinsRegister<string>(rules),
      make: (_draw, node, at) => `v${node}.${at + 1}`,
      specification: claim === "one value" ? replicatedRegister : replicatedMultiValueRegister,
    }),
  tellingRun: lostWrite,
  counterexamples: [
    {
      change: "the register is expected to lose no write: one of two concurrent writes is dropped",
      parameters: { claim: "no write is lost" },
      violates: "CRDT1",
      eventsMax: 12,
    },
  ],
});

export const observedRemoveScenario: AnyScenario = scenario({
  id: "convergence/observed-remove-set",
  title: "CRDT set: why deleted elements need tombstones",
  about:
    "A remove leaves a tombstone for each addition that it has seen, so that a replica that was offline does not bring the element back. A tombstone may be dropped once every replica has seen the remove, but not earlier.",
  model,
  labels: convergenceLabels,
  parameters: size,
  setup: ({ n, updates, f }, _model, rules: Partial<ObservedRemoveRules & AntiEntropyRules>) =>
    replicas({
      n,
      f,
      updates,
      type: observedRemoveSet<string>(rules),
      rules,
      make: addOrRemove,
      specification: replicatedSet,
    }),
  counterexamples: [
    {
      name: "early-collection",
      change: "tombstones are dropped before every replica has seen the remove: the element comes back",
      rules: { mayForget: () => true },
      violates: "CRDT1",
      eventsMax: 12,
    },
  ],
});
