import type { NodeId } from "../../../model/index.ts";

/** Identifies an update by its process and its sequence number there, from 1. */
export interface Dot {
  readonly node: NodeId;
  readonly number: number;
}

/** The updates of one process that were seen: the first `upTo`, and the numbers in `beyond`, ascending. */
export interface SeenOf {
  readonly upTo: number;
  readonly beyond: readonly number[];
}

/**
 * The updates that a replica has seen, by process: a version vector with exceptions. If updates arrive in order, as
 * with causal broadcast or whole states, `beyond` stays empty, and this is a plain version vector.
 */
export type Seen = readonly SeenOf[];

const nothing: SeenOf = { upTo: 0, beyond: [] };

/** Whether an update was seen. */
export const hasSeen = (seen: Seen, { node, number }: Dot): boolean => {
  const { upTo, beyond } = seen[node] ?? nothing;
  return number <= upTo || beyond.includes(number);
};

/** Adds one update. */
export const withDot = (seen: Seen, dot: Dot): Seen => {
  if (hasSeen(seen, dot)) return seen;
  return seen.with(dot.node, unionOf(seen[dot.node] ?? nothing, { upTo: 0, beyond: [dot.number] }));
};

/** The updates that either side has seen. */
export const unionOfSeen = (a: Seen, b: Seen): Seen =>
  (a.length < b.length ? b : a).map((_, node) => unionOf(a[node] ?? nothing, b[node] ?? nothing));

/** Exactly these updates. */
export const seenOfDots = (dots: readonly Dot[]): Seen =>
  dots.reduce<Seen>(withDot, new Array<SeenOf>(Math.max(0, ...dots.map(({ node }) => node + 1))).fill(nothing));

/** Orders updates by process, then by number. */
export const byDot = (a: Dot, b: Dot): number => a.node - b.node || a.number - b.number;

/** Whether `a` has seen every update that `b` has. */
export const hasSeenAllOf = (a: Seen, b: Seen): boolean =>
  b.every(({ upTo, beyond }, node) => {
    const own = a[node] ?? nothing;
    // Count instead of iterating: one vector may be millions ahead of the other.
    const between = own.beyond.filter((number) => number <= upTo).length;
    return between >= upTo - own.upTo && beyond.every((number) => hasSeen(a, { node, number }));
  });

const unionOf = (a: SeenOf, b: SeenOf): SeenOf => {
  let upTo = Math.max(a.upTo, b.upTo);
  const rest = [...new Set([...a.beyond, ...b.beyond])].filter((number) => number > upTo).sort((x, y) => x - y);
  while (rest[0] === upTo + 1) {
    upTo++;
    rest.shift();
  }
  return { upTo, beyond: rest };
};
