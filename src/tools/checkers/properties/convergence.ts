import { describe } from "../../../model/plain/plain.ts";
import { equalContent } from "../content-equality.ts";
import { Interner } from "../linearizability/transitions.ts";

/** An observation of a replica: the updates it had delivered, and its state at that point. */
export interface ReplicaState<State> {
  readonly replica: number;
  /** Names of the delivered updates, in the order of delivery. An update delivered twice counts once. */
  readonly delivered: readonly (string | number)[];
  readonly state: State;
  /** The trace event after which the replica was observed. */
  readonly event?: number;
}

/** The verdict on convergence. `exercised` is the number of cases checked. */
export type ConvergenceVerdict<State> =
  | { readonly verdict: "holds"; readonly exercised: number }
  | {
      readonly verdict: "violated";
      readonly exercised: number;
      readonly culprit: { readonly replicas: readonly ReplicaState<State>[]; readonly sentence: string };
    }
  | { readonly verdict: "unknown"; readonly exercised: number; readonly reason: string };

const describeReplica = ({ replica, event }: ReplicaState<unknown>): string =>
  event === undefined ? `replica ${replica}` : `replica ${replica} at event ${event}`;

const divergence = <State>(first: ReplicaState<State>, second: ReplicaState<State>): string => {
  const order = ({ delivered }: ReplicaState<State>): string => delivered.join(", ") || "nothing";
  const same = equalContent(first.delivered, second.delivered);
  const updates = same ? `both delivered ${order(first)}` : `one delivered ${order(first)}, one ${order(second)}`;
  return (
    `${describeReplica(first)} holds ${describe(first.state)} and ${describeReplica(second)} holds ${describe(second.state)}, ` +
    `though they delivered the same updates: ${updates}`
  );
};

/**
 * SEC1, strong eventual consistency (Shapiro et al. 2011): replicas that delivered the same updates, in any order, have
 * equal states. `equal` must be an equivalence relation and defaults to equality by content. The verdict is unknown
 * unless some set of updates was observed at two replicas, or at one replica in two delivery orders.
 */
export const checkConvergence = <State>(
  seen: readonly ReplicaState<State>[],
  equal: (a: State, b: State) => boolean = equalContent,
): ConvergenceVerdict<State> => {
  const sets = new Interner<ReadonlySet<string | number>>();
  const firsts: ReplicaState<State>[] = [];
  let exercised = 0;
  for (const observed of seen) {
    const id = sets.idOf(new Set(observed.delivered));
    const first = firsts[id];
    if (first === undefined) {
      firsts.push(observed);
      continue;
    }
    if (first.replica !== observed.replica || !equalContent(first.delivered, observed.delivered)) exercised++;
    if (!equal(first.state, observed.state)) {
      return {
        verdict: "violated",
        exercised,
        culprit: { replicas: [first, observed], sentence: divergence(first, observed) },
      };
    }
  }
  if (exercised > 0) return { verdict: "holds", exercised };
  return { verdict: "unknown", exercised, reason: "never exercised: no two replicas delivered the same updates" };
};

/**
 * SEC2, eventual delivery (Shapiro et al. 2011): an update delivered at one correct replica is delivered at all of
 * them. Call it at the end of a fair run with the final state of each correct replica. The verdict is unknown unless
 * there are at least two replicas and one update.
 */
export const checkEventualDelivery = <State>(last: readonly ReplicaState<State>[]): ConvergenceVerdict<State> => {
  const firstDeliveredAt = new Map<string | number, ReplicaState<State>>();
  for (const observed of last)
    for (const update of observed.delivered) if (!firstDeliveredAt.has(update)) firstDeliveredAt.set(update, observed);
  const exercised = last.length > 1 ? firstDeliveredAt.size : 0;
  for (const observed of last) {
    const delivered = new Set(observed.delivered);
    for (const [update, other] of firstDeliveredAt) {
      if (delivered.has(update)) continue;
      const sentence = `${describeReplica(other)} delivered ${update} and ${describeReplica(observed)} never did`;
      return { verdict: "violated", exercised, culprit: { replicas: [other, observed], sentence } };
    }
  }
  if (exercised > 0) return { verdict: "holds", exercised };
  return { verdict: "unknown", exercised, reason: "never exercised: there is no update or no second replica" };
};
