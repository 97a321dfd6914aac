import { createRevisionAt } from "../backend/leaf-values.ts";
import { digits, keysIn, numberIn, sortable, withRow } from "../backend/table.ts";
import { type TreeNode, treeDelete, treeDeleteRange, treeVisit, treeVisitDown } from "../backend/tree.ts";
import type { Bytes } from "../kv/bytes.ts";
import type { RangeRequest } from "../kv/key-value-types.ts";
import { prefixKeys } from "../kv/prefix-keys.ts";

/*
 * An index of the keys of each lock and election by creation revision, so that a waiter finds its predecessor in
 * logarithmic time. It is derived from the keys and changes no result, so hashes and snapshots omit it.
 */

const folders = ["_elections/", "_locks/"].map(prefixKeys);

/** The prefix of the queue that a key belongs to, such as `_locks/name/`; null for other keys. */
export const queueOf = (key: Bytes): Bytes | null => {
  if (key[0] !== "_") return null;
  const folder = folders.find((each) => key.startsWith(each.key));
  const slash = folder === undefined ? -1 : key.indexOf("/", folder.key.length);
  return slash < 0 ? null : key.slice(0, slash + 1);
};

/** The index rows for the queue keys that a tree has in a range. */
const rowsIn = (root: TreeNode, from: Bytes, end: Bytes | null): Bytes[] => {
  const rows: Bytes[] = [];
  for (const folder of folders) {
    const low = from > folder.key ? from : folder.key;
    const high = end !== null && end < folder.end! ? end : folder.end!;
    if (low >= high) continue;
    treeVisit(root, low, high, (key, values, at) => {
      const queue = queueOf(key);
      if (queue !== null) rows.push(queue + sortable(createRevisionAt(values, at)) + key.slice(queue.length));
      return true;
    });
  }
  return rows;
};

/** Adds to the index the queue keys that `root` has in a range. */
export const withQueued = (index: TreeNode, root: TreeNode, from: Bytes, end: Bytes | null): TreeNode =>
  rowsIn(root, from, end).reduce((table, row) => withRow(table, row, 1), index);

const splitsQueue = (bound: Bytes | null): boolean => bound !== null && (queueOf(bound) ?? bound) !== bound;

/**
 * Removes from the index the queue keys that `root` has in a range. Whole queues are removed without visiting their
 * keys.
 */
export const withoutQueued = (index: TreeNode, root: TreeNode, from: Bytes, end: Bytes | null): TreeNode => {
  if (splitsQueue(from) || splitsQueue(end)) return rowsIn(root, from, end).reduce(treeDelete, index);
  return keysIn(index, from, end, 1).length === 0 ? index : treeDeleteRange(index, from, end);
};

/** A read that needs more keys of a queue than this does not use the index, and sorts the range instead. */
const candidatesMax = 256;

/**
 * Uses the index to find the keys that a request may return, plus at least the next key after its limit if there is
 * one. Returns null if the index does not help with this request.
 */
export const queueCandidates = (index: TreeNode, request: RangeRequest): Bytes[] | null => {
  const { key: queue, end, sort, limit = 0, createRevisionMin = 0, createRevisionMax = 0 } = request;
  if (sort?.by !== "create" || limit === 0 || queueOf(queue) !== queue || end !== prefixKeys(queue).end) return null;
  if (request.revision || request.modRevisionMin || request.modRevisionMax) return null;
  const keys: Bytes[] = [];
  let last = 0;
  const high = createRevisionMax === 0 ? end! : queue + sortable(createRevisionMax + 1);
  (sort.descending ? treeVisitDown : treeVisit)(index, queue + sortable(createRevisionMin), high, (row) => {
    const created = numberIn(row.slice(queue.length));
    // Keys of one transaction have the same revision, and any of them may sort first.
    if (keys.length > limit && created !== last) return false;
    last = created;
    return keys.push(queue + row.slice(queue.length + digits)) <= candidatesMax;
  });
  return keys.length > candidatesMax ? null : keys;
};
