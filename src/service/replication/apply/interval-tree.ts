/*
 * A treap of intervals, ordered by their start, in which each node knows the highest end below it. Finding the k
 * intervals that contain a point takes O((k + 1) log n) steps. Priorities are a hash of the id, so the shape is
 * deterministic and does not depend on the bounds that clients choose.
 *
 * Source: Cormen et al., Introduction to Algorithms, "Interval trees"; Seidel and Aragon 1996, Randomized Search Trees.
 */

/** The strings from `from` up to but excluding `end`. A null `end` means no upper bound. */
export interface Interval {
  readonly from: string;
  readonly end: string | null;
}

interface IntervalNode extends Interval {
  readonly id: number;
  endMax: string | null;
  left: IntervalTree;
  right: IntervalTree;
}

/** Null if empty. Changes are made in place, and return the new root. */
export type IntervalTree = IntervalNode | null;

const priorityOf = ({ id }: IntervalNode): number => {
  const mixed = Math.imul(id ^ (id >>> 16), 0x85ebca6b);
  const again = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return again ^ (again >>> 16);
};

const precedes = (from: string, id: number, node: IntervalNode): boolean =>
  from === node.from ? id < node.id : from < node.from;

const higherEnd = (end: string | null, tree: IntervalTree): string | null =>
  tree === null || end === null || (tree.endMax !== null && tree.endMax < end) ? end : tree.endMax;

const linked = (node: IntervalNode, left: IntervalTree, right: IntervalTree): IntervalNode => {
  node.left = left;
  node.right = right;
  node.endMax = higherEnd(higherEnd(node.end, left), right);
  return node;
};

const inserted = (tree: IntervalTree, node: IntervalNode): IntervalNode => {
  if (tree === null) return node;
  if (precedes(node.from, node.id, tree)) {
    const left = inserted(tree.left, node);
    if (priorityOf(left) <= priorityOf(tree)) return linked(tree, left, tree.right);
    return linked(left, left.left, linked(tree, left.right, tree.right));
  }
  const right = inserted(tree.right, node);
  if (priorityOf(right) <= priorityOf(tree)) return linked(tree, tree.left, right);
  return linked(right, linked(tree, tree.left, right.left), right.right);
};

const joined = (left: IntervalTree, right: IntervalTree): IntervalTree => {
  if (left === null || right === null) return left ?? right;
  return priorityOf(left) > priorityOf(right)
    ? linked(left, left.left, joined(left.right, right))
    : linked(right, joined(left, right.left), right.right);
};

/** Adds an interval under a new id. */
export const withInterval = (tree: IntervalTree, id: number, { from, end }: Interval): IntervalTree =>
  inserted(tree, { id, from, end, endMax: end, left: null, right: null });

/** Removes the interval that has this id and start. */
export const withoutInterval = (tree: IntervalTree, id: number, from: string): IntervalTree => {
  if (tree === null) return null;
  if (tree.id === id) return joined(tree.left, tree.right);
  return precedes(from, id, tree)
    ? linked(tree, withoutInterval(tree.left, id, from), tree.right)
    : linked(tree, tree.left, withoutInterval(tree.right, id, from));
};

/** Appends the ids of the intervals that contain a point. */
export const findIntervals = (tree: IntervalTree, point: string, ids: number[]): void => {
  if (tree === null || (tree.endMax !== null && tree.endMax <= point)) return;
  findIntervals(tree.left, point, ids);
  if (point < tree.from) return;
  if (tree.end === null || point < tree.end) ids.push(tree.id);
  findIntervals(tree.right, point, ids);
};
