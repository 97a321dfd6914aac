// Reads keys at the current or at an earlier revision. A read of the past merges the index with the tombstones.
import type { Cell } from "../backend/cell.ts";
import { type Filter, treeCount, treeVisit } from "../backend/tree-reads.ts";
import { countDeletedAfter, nextDeletedAfter, type Past } from "../history/versions.ts";
import type { Bytes } from "./bytes.ts";
import type { KeyValueState } from "./key-value-state.ts";
import type { Span } from "./span.ts";

/**
 * Receives keys until it returns false. If the cell's `modRevision` is above the revision that is read, the cell only
 * leads to the wanted version: see `versionAt`.
 */
export type Visitor = (key: Bytes, cell: Cell) => boolean;

const createdBy = ({ revision, scanned }: Past): Filter => ({ createdBy: revision, modifiedAfter: 0, scanned });

/** The rest of a span, for a visit that has passed this key. */
const spanBeyond = ({ from, end }: Span, key: Bytes, descending: boolean): Span =>
  descending ? { from, end: key } : { from: `${key}\0`, end };

/** Visits the keys of a span that existed at a revision. Null is the current one. */
export const visitKeys = (
  { root, history }: KeyValueState,
  span: Span,
  past: Past | null,
  descending: boolean,
  visit: Visitor,
): void => {
  if (past === null) return void treeVisit(root, span, visit, descending);
  let deleted = nextDeletedAfter(history!, span, past, descending);
  const visitDeletedBefore = (key: Bytes | null): boolean => {
    while (deleted !== null && (key === null || deleted.key < key !== descending)) {
      if (!visit(deleted.key, deleted.tombstone)) return false;
      deleted = nextDeletedAfter(history!, spanBeyond(span, deleted.key, descending), past, descending);
    }
    return true;
  };
  const visitBoth: Visitor = (key, cell) => visitDeletedBefore(key) && visit(key, cell);
  if (treeVisit(root, span, visitBoth, descending, createdBy(past))) visitDeletedBefore(null);
};

/** Counts the keys of a span that existed at a revision. Null is the current one. */
export const countKeys = ({ root, history }: KeyValueState, span: Span, past: Past | null): number =>
  past === null
    ? treeCount(root, span)
    : treeCount(root, span, createdBy(past)) + countDeletedAfter(history!, span, past);
