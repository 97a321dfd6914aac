import type { NodeId } from "../../../../model/index.ts";

/** The values that a process knows at the start of a round. */
export interface ProposalSet<V> {
  readonly kind: "proposal";
  readonly round: number;
  readonly values: readonly V[];
}

/** A proposal set with its sender. */
export interface ReceivedSet<V> extends ProposalSet<V> {
  readonly from: NodeId;
}

/** The senders of the sets of a round, ascending. */
export const sendersIn = <V>(sets: readonly ReceivedSet<V>[], round: number): readonly NodeId[] =>
  sets.flatMap((set) => (set.round === round ? [set.from] : [])).sort((a, b) => a - b);

/** The union of the sets of a round, ascending: the first value is the minimum. */
export const valuesIn = <V extends string | number>(sets: readonly ReceivedSet<V>[], round: number): readonly V[] =>
  [...new Set(sets.flatMap((set) => (set.round === round ? set.values : [])))].sort((a, b) => (a < b ? -1 : 1));
