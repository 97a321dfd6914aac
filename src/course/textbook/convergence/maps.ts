import { type LastWrite, lastWriterWinsRegister } from "./last-writer-wins-register.ts";
import type { DeltaType, OperationBasedType } from "./replicated-data.ts";
import { byDot, type Dot, hasSeen, type Seen, seenOfDots, unionOfSeen } from "./seen.ts";

/** Sets a key, or removes it if the value is null. */
export interface MapUpdate<V> {
  readonly key: string;
  readonly value: V | null;
}

/** Keys with their values, ordered by key. A key with concurrent values may appear once for each. */
export type MapValue<V> = readonly (readonly [key: string, value: V])[];

/** The current writes, and the causal context: all updates that were seen. */
export interface ObservedRemoveMapState<V> {
  readonly entries: readonly { readonly key: string; readonly value: V; readonly dot: Dot }[];
  readonly context: Seen;
}

/** Options of both maps. */
export interface MapOptions {
  /** A known bug to inject. */
  readonly bug?: "merges-by-union" | "removes-timestamp" | undefined;
}

const byKey = <V>([a]: readonly [string, V], [b]: readonly [string, V]): number => Number(a > b) - Number(a < b);

/**
 * A map of multi-value registers, in which a write wins over a concurrent remove. It needs no tombstones: a write that is
 * in the context of a state, but not among its entries, was removed.
 *
 * Source: Almeida, Shoker, Baquero 2018, Delta State Replicated Data Types, "ORMap".
 */
export const observedRemoveMap = <V>({
  bug,
}: MapOptions = {}): DeltaType<ObservedRemoveMapState<V>, MapUpdate<V>, MapValue<V>> => {
  type State = ObservedRemoveMapState<V>;
  const delta = (state: State, { key, value }: MapUpdate<V>, dot: Dot): State => {
    const context = seenOfDots([dot, ...state.entries.filter((entry) => entry.key === key).map((entry) => entry.dot)]);
    return { entries: value === null ? [] : [{ key, value, dot }], context };
  };
  const merge = (local: State, remote: State): State => {
    const isRemoved = (dot: Dot): boolean =>
      hasSeen(remote.context, dot) && !remote.entries.some((entry) => byDot(entry.dot, dot) === 0);
    const kept = bug === "merges-by-union" ? local.entries : local.entries.filter(({ dot }) => !isRemoved(dot));
    const added = remote.entries.filter(({ dot }) => !hasSeen(local.context, dot));
    return {
      entries: [...kept, ...added].sort((a, b) => byDot(a.dot, b.dot)),
      context: unionOfSeen(local.context, remote.context),
    };
  };
  return {
    name: "observed-remove map",
    initial: { entries: [], context: [] },
    delta,
    update: (state, update, dot) => merge(state, delta(state, update, dot)),
    merge,
    value: ({ entries }) => entries.map(({ key, value }) => [key, value] as const).sort(byKey),
  };
};

/**
 * A map of last-writer-wins registers, replicated by operations. All of them commute, so reliable broadcast suffices. A
 * removed key keeps its timestamp as a tombstone.
 *
 * Source: Kleppmann, Distributed Systems, lecture 8, the operation-based map.
 */
export const lastWriterWinsMap = <V>({
  bug,
}: MapOptions = {}): OperationBasedType<
  ReadonlyMap<string, LastWrite<V | null>>,
  MapUpdate<V>,
  LastWrite<V | null> & { readonly key: string },
  MapValue<V>
> => {
  const register = lastWriterWinsRegister<V | null>();
  return {
    name: "last-writer-wins map",
    initial: new Map(),
    prepare: (map, { key, value }, dot) => ({ key, ...register.update(map.get(key) ?? register.initial, value, dot) }),
    apply(map, { key, ...write }) {
      const latest = register.merge(map.get(key) ?? register.initial, write);
      if (bug === "removes-timestamp") return new Map(map).set(key, latest.value === null ? register.initial : latest);
      return new Map(map).set(key, latest);
    },
    value: (map) => [...map].flatMap(([key, { value }]) => (value === null ? [] : [[key, value] as const])).sort(byKey),
  };
};
