import { isLater, isSameTimestamp, type Timestamp } from "../registers/timestamp.ts";
import type { OperationBasedType } from "./replicated-data.ts";

/** An edit at an index of what the replica shows. Beyond the end, an insert appends and a remove does nothing. */
export type SequenceUpdate<V> =
  | { readonly kind: "insert"; readonly index: number; readonly value: V }
  | { readonly kind: "remove"; readonly index: number };

/** An edit in terms of ids, which concurrent edits don't shift. `after` is null at the start of the sequence. */
export type SequenceOperation<V> =
  | { readonly kind: "insert"; readonly value: V; readonly id: Timestamp; readonly after: Timestamp | null }
  | { readonly kind: "remove"; readonly id: Timestamp | null };

/** An element of a sequence. A removed one stays as a tombstone, because a concurrent insert may refer to it. */
export interface SequenceElement<V> {
  readonly id: Timestamp;
  readonly value: V;
  readonly isRemoved: boolean;
}

/** Options of the sequence. */
export interface SequenceOptions {
  /** A known bug to inject. */
  readonly bug?: "inserts-in-arrival-order" | "drops-removed-element" | undefined;
}

const visible = <V>(elements: readonly SequenceElement<V>[]): readonly SequenceElement<V>[] =>
  elements.filter(({ isRemoved }) => !isRemoved);

/**
 * A sequence for collaborative editing (RGA). An insert names its left neighbour, and inserts with the same neighbour are
 * ordered by their Lamport timestamps, the latest first. It needs causal broadcast.
 *
 * Source: Roh, Jeon, Kim, Lee 2011, Replicated Abstract Data Types.
 */
export const replicatedGrowableArray = <V>({
  bug,
}: SequenceOptions = {}): OperationBasedType<
  readonly SequenceElement<V>[],
  SequenceUpdate<V>,
  SequenceOperation<V>,
  readonly V[]
> => ({
  name: "replicated growable array",
  initial: [],
  prepare(elements, update, { node }) {
    if (update.kind === "remove") return { kind: "remove", id: visible(elements)[update.index]?.id ?? null };
    const counter = 1 + elements.reduce((latest, { id }) => Math.max(latest, id.counter), 0);
    const after = visible(elements).slice(0, update.index).at(-1)?.id ?? null;
    return { kind: "insert", value: update.value, id: { counter, writer: node }, after };
  },
  apply(elements, operation) {
    const target = operation.kind === "insert" ? operation.after : operation.id;
    const found = target === null ? -1 : elements.findIndex(({ id }) => isSameTimestamp(id, target));
    if (operation.kind === "remove") {
      if (found < 0) return elements;
      const tombstone = { ...elements[found]!, isRemoved: true };
      return bug === "drops-removed-element" ? elements.toSpliced(found, 1) : elements.with(found, tombstone);
    }
    // Skip the elements with later timestamps. That also skips everything inserted after them, whose timestamps are
    // later still.
    let at = found + 1;
    while (at < elements.length && isLater(elements[at]!.id, operation.id)) at++;
    if (bug === "inserts-in-arrival-order") at = found + 1;
    return elements.toSpliced(at, 0, { id: operation.id, value: operation.value, isRemoved: false });
  },
  value: (elements) => visible(elements).map(({ value }) => value),
});
