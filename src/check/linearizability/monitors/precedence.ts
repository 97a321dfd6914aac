/** Operations that each take effect between two ranks, and which of them have to come before others. */
export interface Precedence {
  /** By operation: the rank after which, and the one before which, it takes effect. */
  readonly after: Float64Array;
  readonly before: Float64Array;
  /** Pairs of operations, one after the other: the first of a pair comes before the second. */
  readonly pairs: readonly number[];
}

/** An order that keeps all of it, or operations of which each has to come before the next, and the last before the first. */
export type Precedent =
  | { readonly kind: "order"; readonly order: readonly number[] }
  | { readonly kind: "cycle"; readonly cycle: readonly number[] };

const placed = -1;

const sortedBy = (ranks: Float64Array): Int32Array =>
  Int32Array.from(ranks.keys()).sort((a, b) => ranks[a]! - ranks[b]! || a - b);

/** By operation: where its followers begin in one list of them all. */
const followersOf = (count: number, pairs: readonly number[]): readonly [starts: Int32Array, followers: Int32Array] => {
  const starts = new Int32Array(count + 1);
  for (let at = 0; at < pairs.length; at += 2) starts[pairs[at]! + 1]!++;
  for (let at = 0; at < count; at++) starts[at + 1]! += starts[at]!;
  const next = starts.slice();
  const followers = new Int32Array(pairs.length / 2);
  for (let at = 0; at < pairs.length; at += 2) followers[next[pairs[at]!]!++] = pairs[at + 1]!;
  return [starts, followers];
};

/** Puts operations into an order, in time n log n. */
export const orderByPrecedence = ({ after, before, pairs }: Precedence): Precedent => {
  const count = after.length;
  const [starts, followers] = followersOf(count, pairs);
  /** By operation: how many have to come first, and one more until real time allows it; or `placed`. */
  const waits = new Int32Array(count).fill(1);
  for (const follower of followers) waits[follower]!++;
  const byBegin = sortedBy(after);
  const byEnd = sortedBy(before);
  const ready: number[] = [];
  const order: number[] = [];
  let begun = 0;
  let over = 0;
  const release = (operation: number): void => {
    if (--waits[operation]! === 0) ready.push(operation);
  };
  while (order.length < count) {
    while (waits[byEnd[over]!] === placed) over++;
    const first = byEnd[over]!;
    while (begun < count && after[byBegin[begun]!]! <= before[first]!) release(byBegin[begun++]!);
    const next = ready.pop();
    if (next === undefined) return { kind: "cycle", cycle: cycleOf({ after, before, pairs }, waits, first) };
    waits[next] = placed;
    order.push(next);
    for (let at = starts[next]!; at < starts[next + 1]!; at++) release(followers[at]!);
  }
  return { kind: "order", order };
};

/** Every operation that is left waits for another one: following them leads back to one of them. */
const cycleOf = ({ after, before, pairs }: Precedence, waits: Int32Array, first: number): readonly number[] => {
  const awaited = new Map<number, number>();
  for (let at = 0; at < pairs.length; at += 2) {
    if (waits[pairs[at]!] !== placed && waits[pairs[at + 1]!] !== placed) awaited.set(pairs[at + 1]!, pairs[at]!);
  }
  const path: number[] = [];
  const places = new Map<number, number>();
  let at = first;
  while (!places.has(at)) {
    places.set(at, path.length);
    path.push(at);
    at = before[first]! < after[at]! ? first : awaited.get(at)!;
  }
  return path.slice(places.get(at)).reverse();
};
