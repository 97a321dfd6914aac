import type { Bytes } from "../kv/bytes.ts";
import type { Span } from "../kv/span.ts";
import { type Cell, createRevisionIn, modRevisionIn } from "./cell.ts";
import { keyAt, rankInLeaf, searchLeaf, slotBytes } from "./leaf.ts";
import { cellAt, childFor, type TreeNode } from "./tree-node.ts";

/** The cell of a key, or null. */
export const treeFind = (root: TreeNode, key: Bytes): Cell | null => {
  let node = root;
  while (node.children !== null) node = node.children[childFor(node, key)]!;
  const index = searchLeaf(node, key);
  return index < 0 ? null : cellAt(node, index);
};

/** Selects cells by their revisions. Subtrees whose bounds exclude them are skipped. */
export interface Filter {
  readonly createdBy: number;
  readonly modifiedAfter: number;
  /**
   * Counts the cells in leaves that had to be scanned because their bounds were inconclusive. The count differs between
   * replicas.
   */
  readonly scanned?: { spent: number };
}

/** Receives keys until it returns false. */
export type CellVisitor = (key: Bytes, cell: Cell) => boolean;

const hasNone = (node: TreeNode, filter: Filter | null): boolean =>
  filter !== null && (node.createdMin > filter.createdBy || node.modifiedMax <= filter.modifiedAfter);

const hasOnly = (node: TreeNode, filter: Filter | null): boolean =>
  filter === null || (node.createdMax <= filter.createdBy && node.modifiedMin > filter.modifiedAfter);

const passes = ({ packed, modifiedMin }: TreeNode, index: number, filter: Filter | null): boolean =>
  filter === null ||
  (createRevisionIn(packed, index * slotBytes) <= filter.createdBy &&
    (modifiedMin > filter.modifiedAfter || modRevisionIn(packed, index * slotBytes) > filter.modifiedAfter));

/** The first key or child of a node that may lie in the span. */
const firstIn = (node: TreeNode, { from }: Span): number => {
  if (from === "") return 0;
  return node.children === null ? rankInLeaf(node, from) : childFor(node, from);
};

const lastIn = (node: TreeNode, { end }: Span): number => {
  if (node.children === null) return (end === null ? node.size : rankInLeaf(node, end)) - 1;
  return end === null ? node.children.length - 1 : childFor(node, end);
};

export const everyKey: Span = { from: "", end: null };

/** Visits the keys of a span. Returns false if the visitor stopped early. */
export const treeVisit = (
  node: TreeNode,
  span: Span,
  visit: CellVisitor,
  descending = false,
  filter: Filter | null = null,
): boolean => {
  if (hasNone(node, filter)) return true;
  const first = firstIn(node, span);
  const last = lastIn(node, span);
  if (node.children === null && filter?.scanned !== undefined) filter.scanned.spent += node.size;
  for (let step = 0; step <= last - first; step++) {
    const at = descending ? last - step : first + step;
    const goesOn =
      node.children === null
        ? !passes(node, at, filter) || visit(keyAt(node, at), cellAt(node, at))
        : treeVisit(node.children[at]!, at === first || at === last ? span : everyKey, visit, descending, filter);
    if (!goesOn) return false;
  }
  return true;
};

const countPassing = (leaf: TreeNode, first: number, last: number, filter: Filter): number => {
  let count = 0;
  for (let index = first; index <= last; index++) if (passes(leaf, index, filter)) count++;
  if (filter.scanned !== undefined) filter.scanned.spent += leaf.size;
  return count;
};

/** Counts the keys of a span. */
export const treeCount = (node: TreeNode, span: Span, filter: Filter | null = null): number => {
  if (hasNone(node, filter)) return 0;
  if (span === everyKey && hasOnly(node, filter)) return node.size;
  const first = firstIn(node, span);
  const last = lastIn(node, span);
  if (node.children === null)
    return hasOnly(node, filter) ? Math.max(0, last + 1 - first) : countPassing(node, first, last, filter!);
  let count = 0;
  for (let at = first; at <= last; at++)
    count += treeCount(node.children[at]!, at === first || at === last ? span : everyKey, filter);
  return count;
};

/** Visits the leaves, starting with the one where `from` belongs, until the visitor returns false. */
export const treeLeaves = (node: TreeNode, from: Bytes, visit: (leaf: TreeNode) => boolean): boolean => {
  const { children } = node;
  if (children === null) return node.size === 0 || visit(node);
  for (let at = childFor(node, from); at < children.length; at++)
    if (!treeLeaves(children[at]!, from, visit)) return false;
  return true;
};
