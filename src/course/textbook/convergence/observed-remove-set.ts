import type { OperationBasedType, StateBasedType } from "./replicated-data.ts";
import { byDot, type Dot } from "./seen.ts";

/** An update of a set. */
export interface SetUpdate<V> {
  readonly kind: "add" | "remove";
  readonly value: V;
}

/** An element, identified by one of its additions. */
export interface Tagged<V> {
  readonly tag: Dot;
  readonly value: V;
}

/** A removed addition, with the update that removed it. */
export interface Tombstone<V> extends Tagged<V> {
  readonly removedBy: Dot;
}

/** The replicated state: current and removed additions, both ordered by tag. */
export interface ObservedRemoveState<V> {
  readonly entries: readonly Tagged<V>[];
  readonly tombstones: readonly Tombstone<V>[];
}

/** The decisions that the set's behaviour depends on. */
export interface ObservedRemoveRules {
  /** Whether an addition has been removed, given the known tombstones. */
  readonly removes: (addition: Tagged<unknown>, tombstones: readonly Tombstone<unknown>[]) => boolean;
}

const observedRemoveRules: ObservedRemoveRules = {
  removes: ({ tag }, tombstones) => tombstones.some((tombstone) => isSameDot(tombstone.tag, tag)),
};

const isSameDot = (a: Dot, b: Dot): boolean => a.node === b.node && a.number === b.number;

/**
 * The union of two lists, in ascending order of tags, so that equal sets are equal data. Of two tombstones with the
 * same tag, the earlier remove is kept.
 */
const unionByTag = <T extends { readonly tag: Dot; readonly removedBy?: Dot }>(
  a: readonly T[],
  b: readonly T[],
): readonly T[] =>
  [...a, ...b]
    .sort((x, y) => byDot(x.tag, y.tag) || byDot(x.removedBy ?? x.tag, y.removedBy ?? y.tag))
    .filter(({ tag }, at, all) => at === 0 || !isSameDot(all[at - 1]!.tag, tag));

const valuesOf = <V>(entries: readonly Tagged<V>[]): readonly V[] =>
  [...new Set(entries.map(({ value }) => value))].sort();

/**
 * A set in which a remove deletes exactly the additions that it has observed, so a concurrent addition of the same
 * element survives. Each removed addition leaves a tombstone. Without it, a replica that was disconnected would restore
 * the element. A tombstone can be collected once every replica has seen the remove. Values are scalars.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, specification 15, "OR-Set", with tags kept after removal.
 */
export const observedRemoveSet = <V extends string | number>(
  changed: Partial<ObservedRemoveRules> = {},
): StateBasedType<ObservedRemoveState<V>, SetUpdate<V>, readonly V[]> => {
  const rules: ObservedRemoveRules = { ...observedRemoveRules, ...changed };
  return {
    name: "observed-remove set",
    initial: { entries: [], tombstones: [] },
    update({ entries, tombstones }, { kind, value }, dot) {
      if (kind === "add") return { entries: unionByTag(entries, [{ tag: dot, value }]), tombstones };
      const removed = entries.filter((entry) => entry.value === value);
      return {
        entries: entries.filter((entry) => entry.value !== value),
        tombstones: unionByTag(
          tombstones,
          removed.map(({ tag }) => ({ tag, value, removedBy: dot })),
        ),
      };
    },
    merge(local, remote) {
      const tombstones = unionByTag(local.tombstones, remote.tombstones);
      const entries = unionByTag(local.entries, remote.entries);
      return { entries: entries.filter((entry) => !rules.removes(entry, tombstones)), tombstones };
    },
    value: ({ entries }) => valuesOf(entries),
    collect: ({ entries, tombstones }, mayForget) => ({
      entries,
      tombstones: tombstones.filter(({ removedBy }) => !mayForget(removedBy)),
    }),
  };
};

/** The operation that a replica broadcasts to the others. */
export type SetOperation<V> =
  | { readonly kind: "add"; readonly tag: Dot; readonly value: V }
  | { readonly kind: "remove"; readonly tags: readonly Dot[] };

/**
 * The operation-based version of the set. It needs no tombstones, because causal order delivers each addition before
 * its removal. Without causal order, a removal may find no addition, and the element then stays forever (`crdt/V8`).
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, specification 15, "OR-Set".
 */
export const operationObservedRemoveSet = <V extends string | number>(): OperationBasedType<
  readonly Tagged<V>[],
  SetUpdate<V>,
  SetOperation<V>,
  readonly V[]
> => ({
  name: "observed-remove set by operations",
  initial: [],
  prepare: (entries, { kind, value }, dot) =>
    kind === "add"
      ? { kind, tag: dot, value }
      : { kind, tags: entries.filter((entry) => entry.value === value).map(({ tag }) => tag) },
  apply: (entries, operation) =>
    operation.kind === "add"
      ? unionByTag(entries, [{ tag: operation.tag, value: operation.value }])
      : entries.filter(({ tag }) => !operation.tags.some((removed) => isSameDot(removed, tag))),
  value: valuesOf,
});
