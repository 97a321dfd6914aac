import type { Meter } from "../../replication/apply/work.ts";
import { insertValue, type LeafValues, noValues } from "../backend/leaf-values.ts";
import { keyBytes } from "../backend/sums.ts";
import { countBelow, treeFind, treeRank, treeVisit, treeVisitDown } from "../backend/tree.ts";
import { existedAt, replacedAt, type Segment, scanWork, visitChanges } from "../history/history.ts";
import type { Bytes } from "./bytes.ts";
import type { KeyValueState } from "./key-value-state.ts";
import type { Keys, RangeRequest } from "./key-value-types.ts";
import { liesIn, type Span, spanOf } from "./span.ts";

/*
 * Reads keys at the current or at an earlier revision. The tree holds only current values, and the history holds the
 * value that each change replaced. So a key's value at an earlier revision is the one that its first later change
 * replaced, or the current one if it has not changed since. A read of the past merges both sources in key order.
 */

/**
 * Receives keys until it returns false. `pastLease` is set only for an entry from the history, and is 0 if it had no
 * lease.
 */
export type Visitor = (key: Bytes, values: LeafValues, at: number, pastLease?: number) => boolean;

/** How a range of keys at an earlier revision differs from the current tree. */
export interface Past {
  /** For each key that changed after the revision, its first such change. */
  readonly changes: ReadonlyMap<Bytes, readonly [segment: Segment, at: number]>;
  /** The changed keys that existed at the revision, ascending. */
  readonly existing: readonly Bytes[];
}

/**
 * Scans the history for the changes after the request's revision. Returns null if the request reads the current
 * revision.
 */
export const pastOf = ({ history }: KeyValueState, request: RangeRequest, meter: Meter): Past | null => {
  const { revision = 0 } = request;
  if (revision === 0) return null;
  const span = spanOf(request);
  const changes = new Map<Bytes, readonly [Segment, number]>();
  const existing: Bytes[] = [];
  visitChanges(history!, revision, (key, segment, at) => {
    if (!liesIn(key, span) || changes.has(key)) return true;
    changes.set(key, [segment, at]);
    if (existedAt(segment, at)) existing.push(key);
    return true;
  });
  meter.spent += scanWork(history!, revision) + changes.size * keyBytes;
  return { changes, existing: existing.sort() };
};

const isSingleKey = ({ end }: Keys): boolean => end === undefined || end === "";

const visitReplaced = ({ changes }: Past, key: Bytes, visit: Visitor): boolean => {
  const { value, createRevision, modRevision, version, lease = 0 } = replacedAt(...changes.get(key)!)!;
  const values = noValues();
  insertValue(values, 0, value, createRevision, modRevision, version);
  return visit(key, values, 0, lease);
};

/** Calls `visit` for the keys of a span, as of the revision of `past` if that is given. */
export const visitKeys = (
  { root }: KeyValueState,
  span: Span,
  past: Past | null,
  descending: boolean,
  visit: Visitor,
): void => {
  const { from, end } = span;
  const visitTree = descending ? treeVisitDown : treeVisit;
  if (past === null) return void visitTree(root, from, end, visit);
  const { changes, existing } = past;
  const behind = end === null ? existing.length : countBelow(existing, end);
  let next = descending ? behind - 1 : countBelow(existing, from);
  let continues = true;
  const visitReplacedUpTo = (last: Bytes | null): void => {
    for (; continues; next += descending ? -1 : 1) {
      const key = existing[next];
      if (key === undefined || !liesIn(key, span)) return;
      if (last !== null && (descending ? key < last : key > last)) return;
      continues = visitReplaced(past, key, visit);
    }
  };
  visitTree(root, from, end, (key, values, at) => {
    visitReplacedUpTo(key);
    if (continues && !changes.has(key)) continues = visit(key, values, at);
    return continues;
  });
  visitReplacedUpTo(null);
};

const countPresent = ({ root }: KeyValueState, keys: Keys): number => {
  if (isSingleKey(keys)) return treeFind(root, keys.key) === null ? 0 : 1;
  const { from, end } = spanOf(keys);
  return Math.max(0, (end === null ? root.size : treeRank(root, end)) - treeRank(root, from));
};

/** Counts the keys in a range, as of the revision of `past` if that is given. */
export const countKeys = (state: KeyValueState, keys: Keys, past: Past | null): number => {
  let count = countPresent(state, keys);
  if (past !== null)
    for (const [key, change] of past.changes) count += Number(existedAt(...change)) - countPresent(state, { key });
  return count;
};
