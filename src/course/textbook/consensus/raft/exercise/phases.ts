import type { NodeId } from "../../../../../model/index.ts";
import type { Draw, Fault, Script } from "../../../../../tools/simulator/index.ts";
import { noRandomFaults, type Variant } from "../../../exercise.setup.ts";
import { letterOf, unguessable } from "../../../exercise-workloads.setup.ts";

/** The end of each phase, and the groups within which servers reach each other, as digits. */
export type Phases = readonly (readonly [untilMs: number, groups: readonly string[]])[];

/** Longer than any wait within the phases, so that no retry adds entries. */
export const phasesRetryMs = 2_700;

const partitionsOf = (phases: Phases, servers: number): readonly Fault[] => {
  const nodes = Array.from({ length: servers }, (_, node) => node);
  return phases.flatMap(([until, groups], phase) =>
    nodes.flatMap((node): readonly Fault[] => {
      const isLinked = (other: NodeId): boolean =>
        groups.some((one) => one.includes(`${node}`) && one.includes(`${other}`));
      const right = nodes.filter((other) => other > node && !isLinked(other));
      const at = phases[phase - 1]?.[0] ?? 0;
      return right.length === 0 ? [] : [{ kind: "partition", form: "full", at, until, left: [node], right }];
    }),
  );
};

/** A run whose only faults are the partitions of its phases, and copies of messages from several phases ago. */
export const inPhases = (phases: Phases, servers: number, copyDelayMsMax: number): Variant => ({
  plan: partitionsOf(phases, servers),
  windowMs: phases.at(-1)![0],
  faults: noRandomFaults,
  dials: { gstMs: 0, loss: 0, duplication: 0.8, copyDelayMsMax },
});

/** A client that does not wait for answers. */
export const requestsAt = (draw: Draw, node: NodeId, timesMs: readonly number[]): Script => ({
  node,
  calls: timesMs.map((atMs, at) => ({
    request: "execute",
    args: [unguessable(`${letterOf(node)}${at + 1}`, draw, "faults")],
    afterMs: atMs - (timesMs[at - 1] ?? 0),
  })),
});

/** Begins a schedule later. Until then, all servers are connected and get no request. */
export const delayed = (variant: Variant, delayMs: number): Variant => {
  const { plan = [], windowMs, workload } = variant;
  return {
    ...variant,
    windowMs: windowMs! + delayMs,
    plan: plan.map((fault) =>
      fault.kind === "partition" ? { ...fault, at: fault.at + delayMs, until: fault.until + delayMs } : fault,
    ),
    workload: (draw) =>
      workload!(draw).map((script) => ({
        ...script,
        calls: script.calls.map((call, at) => (at === 0 ? { ...call, afterMs: call.afterMs! + delayMs } : call)),
      })),
  };
};

/**
 * In half of the runs, the servers take the roles of a schedule in reverse order. With fixed timeouts, either the first
 * or the last server tends to win elections.
 */
export const inEitherOrder = (variant: Variant, servers: number, draw: Draw): Variant => {
  if (!draw.chance("reverse order", 0.5)) return variant;
  const { plan = [], workload } = variant;
  const mirror = (node: NodeId): NodeId => servers - 1 - node;
  return {
    ...variant,
    plan: plan.map((fault) =>
      fault.kind === "partition" ? { ...fault, left: fault.left.map(mirror), right: fault.right.map(mirror) } : fault,
    ),
    workload: (own) => workload!(own).map((script) => ({ ...script, node: mirror(script.node) })),
  };
};
