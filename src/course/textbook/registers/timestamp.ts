import type { NodeId } from "../../../model/index.ts";

/** The timestamp of a write: a counter and its writer. With several writers, counters alone aren't unique. */
export interface Timestamp {
  readonly counter: number;
  readonly writer: NodeId;
}

/** A value with the timestamp of its write. */
export interface Versioned<V> {
  readonly timestamp: Timestamp;
  readonly value: V | null;
}

/** The initial content of a register, older than every write. */
export const unwritten: { readonly timestamp: Timestamp; readonly value: null } = {
  timestamp: { counter: 0, writer: 0 },
  value: null,
};

/** Compares counters, then writers: a total order on all writes. */
export const isLater = (a: Timestamp, b: Timestamp): boolean =>
  a.counter > b.counter || (a.counter === b.counter && a.writer > b.writer);

/** Whether two timestamps belong to the same write. */
export const isSameTimestamp = (a: Timestamp, b: Timestamp): boolean =>
  a.counter === b.counter && a.writer === b.writer;

/** The latest of at least one version. */
export const latestOf = <V>(versions: readonly Versioned<V>[], isLaterThan: typeof isLater = isLater): Versioned<V> =>
  versions.reduce((a, b) => (isLaterThan(b.timestamp, a.timestamp) ? b : a));
