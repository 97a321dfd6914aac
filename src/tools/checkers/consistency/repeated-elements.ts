/*
 * If an element is enqueued twice, a delivery may belong to either enqueue, and the right choice depends on the moments
 * at which the queue was empty. A search for a linearization decides such histories.
 */

import type { Operation } from "../history.ts";
import { type CheckLimits, checkLinearizability } from "../linearizability/linearizability.ts";
import { illegal, type Specification } from "../specifications/specification.ts";

/**
 * One step of a queue. Elements that are enqueued more than once are numbered from 1 in `element`. The number 0 stands
 * for any other element that no client received.
 */
export type QueueStep =
  /** `offer` is an enqueue without an answer. It takes effect only if a delivery needs it. */
  | { readonly kind: "enqueue" | "offer" | "deliver"; readonly element: number; readonly drain?: number }
  /**
   * Tracks an element that is enqueued once and delivered later: 1 when it enters the queue, -1 when it leaves. Its
   * identity is irrelevant, since it only keeps the queue from being empty.
   */
  | { readonly kind: "hold"; readonly change: 1 | -1 }
  /**
   * A dequeue or drain without an answer. It may remove up to `count` elements, but does so only when a later step
   * needs the queue to be empty.
   */
  | { readonly kind: "take"; readonly count: number }
  /** A call finds the queue empty. For a drain, this must come after all of the drain's own `deliveries`. */
  | { readonly kind: "empty"; readonly drain: number; readonly deliveries: number };

/** A step that takes effect between the ranks `from` and `to`, and the index of the operation that it belongs to. */
export interface TimedStep {
  readonly step: QueueStep;
  readonly from: number;
  readonly to: number;
  readonly operation: number;
}

/** A multiset: the count of each item. Items with a count of 0 have no entry. */
type Counts = { readonly [item: number]: number };

interface State {
  readonly queued: Counts;
  readonly offered: Counts;
  /** The number of deliveries that each unfinished drain has made so far. */
  readonly drained: Counts;
  readonly held: number;
  readonly takers: number;
}

const changed = (counts: Counts, item: number, change: number): Counts => {
  const { [item]: before = 0, ...others } = counts;
  return before + change === 0 ? others : { ...others, [item]: before + change };
};

const deliver = (state: State, element: number, drain: number | undefined): State | typeof illegal => {
  // Prefer a queued copy of the element to an offered one. This loses no solution, because an offer stays available.
  const source = (["queued", "offered"] as const).find((name) => element in state[name]);
  if (source === undefined) return illegal;
  const drained = drain === undefined ? state.drained : changed(state.drained, drain, 1);
  return { ...state, [source]: changed(state[source], element, -1), drained };
};

const findEmpty = (state: State, drain: number, deliveries: number): State | typeof illegal => {
  const size = Object.values(state.queued).reduce((sum, count) => sum + count, 0);
  if (state.held > 0 || size > state.takers || (state.drained[drain] ?? 0) < deliveries) return illegal;
  return { ...state, queued: {}, takers: state.takers - size, drained: changed(state.drained, drain, -deliveries) };
};

const specification: Specification<State, QueueStep, never> = {
  name: "unordered queue",
  init: () => ({ queued: {}, offered: {}, drained: {}, held: 0, takers: 0 }),
  step: (state, step) => {
    switch (step.kind) {
      case "enqueue":
        return { ...state, queued: changed(state.queued, step.element, 1) };
      case "offer":
        return { ...state, offered: changed(state.offered, step.element, 1) };
      case "deliver":
        return deliver(state, step.element, step.drain);
      case "hold":
        return { ...state, held: state.held + step.change };
      case "take":
        return { ...state, takers: state.takers + step.count };
      case "empty":
        return findEmpty(state, step.drain, step.deliveries);
    }
  },
};

/**
 * Searches for a legal order of the steps. If there is none, `misfit` is the operation that cannot be placed. If the
 * search gives up, `reason` says why.
 */
export const searchSteps = (
  steps: readonly TimedStep[],
  limits: CheckLimits,
): { readonly misfit?: number; readonly reason?: string } => {
  const history = steps.map(
    ({ step, from, to }, process): Operation<QueueStep, never> => ({
      process,
      input: step,
      invokedAt: from,
      returnedAt: to,
    }),
  );
  const result = checkLinearizability(history, specification, { ...limits, explainStepsMax: 0 });
  if (result.verdict === "violated") return { misfit: steps[result.culprit.misfit.process]!.operation };
  return result.verdict === "holds" ? {} : { reason: result.reason };
};
