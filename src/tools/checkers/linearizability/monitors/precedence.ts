/** Ordering constraints on operations: a time interval for each, plus explicit edges. */
export interface Precedence {
  /** Operation i must take effect between the ranks `after[i]` and `before[i]`. */
  readonly after: Float64Array;
  readonly before: Float64Array;
  /** A flat list of edges `[from, to, from, to, …]`. */
  readonly pairs: readonly number[];
}

/** An order that satisfies all constraints, or a cycle in which each operation must precede the next. */
export type PrecedenceResult =
  | { readonly kind: "order"; readonly order: readonly number[] }
  | { readonly kind: "cycle"; readonly cycle: readonly number[] };

const placed = -1;

const sortedBy = (ranks: Float64Array): Int32Array =>
  Int32Array.from(ranks.keys()).sort((a, b) => ranks[a]! - ranks[b]! || a - b);

/** Builds adjacency lists in compressed sparse row form. */
const followersOf = (count: number, pairs: readonly number[]): readonly [starts: Int32Array, followers: Int32Array] => {
  const starts = new Int32Array(count + 1);
  for (let at = 0; at < pairs.length; at += 2) starts[pairs[at]! + 1]!++;
  for (let at = 0; at < count; at++) starts[at + 1]! += starts[at]!;
  const next = starts.slice();
  const followers = new Int32Array(pairs.length / 2);
  for (let at = 0; at < pairs.length; at += 2) followers[next[pairs[at]!]!++] = pairs[at + 1]!;
  return [starts, followers];
};

/**
 * Topological sort in O(n log n). Real-time edges stay implicit: an operation becomes available once its interval
 * starts no later than the earliest end among the unplaced operations.
 */
export const orderByPrecedence = ({ after, before, pairs }: Precedence): PrecedenceResult => {
  const count = after.length;
  const [starts, followers] = followersOf(count, pairs);
  /**
   * For each operation, the number of its predecessors that are not in the order yet. The count is 1 higher until the
   * sort reaches the start of the operation's interval. It is set to `placed` once the operation is in the order.
   */
  const blockers = new Int32Array(count).fill(1);
  for (const follower of followers) blockers[follower]!++;
  const byBegin = sortedBy(after);
  const byEnd = sortedBy(before);
  const ready: number[] = [];
  const order: number[] = [];
  let begun = 0;
  let ended = 0;
  const release = (operation: number): void => {
    blockers[operation]!--;
    if (blockers[operation] === 0) ready.push(operation);
  };
  while (order.length < count) {
    while (blockers[byEnd[ended]!] === placed) ended++;
    const first = byEnd[ended]!;
    while (begun < count && after[byBegin[begun]!]! <= before[first]!) release(byBegin[begun++]!);
    const next = ready.pop();
    if (next === undefined) return { kind: "cycle", cycle: cycleOf({ after, before, pairs }, blockers, first) };
    blockers[next] = placed;
    order.push(next);
    for (let at = starts[next]!; at < starts[next + 1]!; at++) release(followers[at]!);
  }
  return { kind: "order", order };
};

/**
 * Finds a cycle after the sort got stuck. Every remaining operation then has a remaining predecessor, so following
 * predecessors must lead to a cycle.
 */
const cycleOf = ({ after, before, pairs }: Precedence, blockers: Int32Array, first: number): readonly number[] => {
  const predecessor = new Map<number, number>();
  for (let at = 0; at < pairs.length; at += 2) {
    if (blockers[pairs[at]!] !== placed && blockers[pairs[at + 1]!] !== placed)
      predecessor.set(pairs[at + 1]!, pairs[at]!);
  }
  const path: number[] = [];
  const places = new Map<number, number>();
  let at = first;
  while (!places.has(at)) {
    places.set(at, path.length);
    path.push(at);
    at = before[first]! < after[at]! ? first : predecessor.get(at)!;
  }
  return path.slice(places.get(at)).reverse();
};
