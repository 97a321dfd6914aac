import type { StateBasedType } from "./replicated-data.ts";
import { dominates, joinVectors, sizeOf, type VersionVector, vectorOf } from "./version-vector.ts";

/** A value that no known write has overwritten. */
export interface Sibling<V> {
  readonly value: V;
  readonly vector: VersionVector;
}

/** Options of the multi-value register. */
export interface MultiValueOptions {
  /** A known bug to inject. */
  readonly bug?: "longer-history-wins" | "overwrites-one-sibling" | undefined;
}

/**
 * A register that keeps all concurrent writes, as Dynamo does. A write overwrites exactly the values that its replica
 * showed, so the application resolves a conflict by writing again.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, "MV-Register".
 */
export const multiValueRegister = <V>({
  bug,
}: MultiValueOptions = {}): StateBasedType<readonly Sibling<V>[], V, readonly V[]> => ({
  name: "multi-value register",
  initial: [],
  update(siblings, value, { node, number }) {
    const overwritten = bug === "overwrites-one-sibling" ? siblings.slice(0, 1) : siblings;
    return [{ value, vector: overwritten.map(({ vector }) => vector).reduce(joinVectors, vectorOf(node, number)) }];
  },
  merge(local, remote) {
    const isCovered = ({ vector }: Sibling<V>, others: readonly Sibling<V>[]): boolean =>
      others.some(({ vector: other }) => {
        return bug === "longer-history-wins" ? sizeOf(other) >= sizeOf(vector) : dominates(other, vector);
      });
    const added = remote.filter((sibling) => !isCovered(sibling, local));
    const kept = local.filter((sibling) => !isCovered(sibling, added));
    // Sort, so that equal sets are equal as data. Any fixed order would do.
    return [...kept, ...added].sort((a, b) => (a.vector.join() > b.vector.join() ? -1 : 1));
  },
  value: (siblings) => siblings.map(({ value }) => value),
});
