// The history in a portable snapshot, one segment at a time.

import { type Cell, cellOf, emptyValue, noLinks } from "../backend/cell.ts";
import type { Disk } from "../backend/stream.ts";
import { keyBytes } from "../backend/sums.ts";
import { treeDelete, treeWrite } from "../backend/tree.ts";
import { treeFind } from "../backend/tree-reads.ts";
import { retainValue, storeValue, valueBytes } from "../backend/value-files.ts";
import { type Change, changeOf, logChange, visitSegment } from "../history/change-log.ts";
import { addCounts, closeSegment, type Segment, type SegmentCounts, tombstoneBytes } from "../history/history.ts";
import { addTombstone } from "../history/versions.ts";
import type { Bytes } from "../kv/bytes.ts";
import { type KeyValueState, oldestNeeded } from "../kv/key-value-state.ts";
import { releaseReplaced } from "../kv/writes.ts";
import { joinLeaseId, leaseNumberOf, upperBitsOf } from "../leases/lease-id.ts";

/** The changes of a segment, each with the version that it replaced. */
export interface SavedSegment {
  readonly keys: readonly Bytes[];
  /**
   * Six numbers for each change. The first is its revision, negated for a deletion. The others describe the replaced
   * version: where its value ends, its creation and modification revisions, its version (0 if there was none), and its
   * lease.
   */
  readonly slots: readonly number[];
  /** The upper bits of each lease. Absent if all are 0, as they are until the history has a policy. */
  readonly upperBits?: readonly number[];
  readonly values: Uint8Array;
  readonly used: number;
  readonly bytes: number;
  /** Only once the history has a policy. */
  readonly counts?: SegmentCounts;
}

const slotWidth = 6;

/**
 * Whether the value that a change replaced is still kept. It may not be, since a segment may begin before the oldest
 * revision of the history.
 */
const isKept = (state: KeyValueState, { revision, replaced }: Change): boolean =>
  revision > oldestNeeded(state) || (replaced?.modRevision === revision && revision >= state.history!.oldest);

export const savedSegment = (state: KeyValueState, disk: Disk, segment: Readonly<Segment>): SavedSegment => {
  const { changes, bytes, weight, memory, firstMs, lastMs } = segment;
  const keys: Bytes[] = [];
  const slots: number[] = [];
  const values = new Uint8Array(bytes);
  const upperBits: number[] = [];
  let used = 0;
  visitSegment(state.history!, disk, segment, segment.start, (key, header) => {
    const change = changeOf(header);
    const { revision, isDeletion, replaced, lease } = change;
    if (replaced !== null && isKept(state, change)) {
      values.set(valueBytes({ values: state.values, disk }, replaced), used);
      used += replaced.length;
    }
    const { createRevision = 0, modRevision = 0, version = 0 } = replaced ?? {};
    slots.push(isDeletion ? -revision : revision, used, createRevision, modRevision, version, leaseNumberOf(lease));
    upperBits.push(upperBitsOf(lease));
    keys.push(key);
    return true;
  });
  const saved = {
    keys,
    slots,
    values: values.slice(0, used),
    used,
    bytes,
    ...(upperBits.some(Boolean) && { upperBits }),
  };
  return state.history!.policy === null
    ? saved
    : { ...saved, counts: { changes, bytes, weight, memory, firstMs, lastMs } };
};

/**
 * Restores the change at an index of a saved segment. Stores the version that it replaced, and links that version to
 * the key's earlier change.
 */
const restoredChange = (state: KeyValueState, disk: Disk, saved: SavedSegment, index: number): Change => {
  const field = (number: number): number => saved.slots[index * slotWidth + number] ?? 0;
  const revision = Math.abs(field(0));
  const isDeletion = field(0) < 0;
  const lease = joinLeaseId(field(5), saved.upperBits?.[index] ?? 0);
  if (field(4) === 0) return { revision, isDeletion, replaced: null, lease };
  const value = storeValue(state.values, disk, saved.values.subarray(field(1 - slotWidth), field(1)), revision);
  const replaced = cellOf(
    value,
    field(2),
    field(3),
    field(4),
    treeFind(state.relinking, saved.keys[index]!) ?? noLinks,
  );
  retainValue(state.values, value);
  releaseReplaced(state, replaced, revision);
  return { revision, isDeletion, replaced, lease };
};

const addChange = (state: KeyValueState, disk: Disk, key: Bytes, change: Change): void => {
  const { revision, isDeletion, replaced } = change;
  const links = logChange(state.history!, disk, key, change);
  const current = treeFind(state.root, key);
  const linked = ({ createRevision, modRevision, version, ...value }: Cell): Cell =>
    cellOf(value, createRevision, modRevision, version, links);
  if (isDeletion)
    addTombstone(state.history!, key, { createRevision: replaced!.createRevision, revision }, links, state);
  else if (current?.modRevision === revision) state.root = treeWrite(state.root, key, () => linked(current), state);
  else {
    state.relinking = treeWrite(state.relinking, key, () => cellOf(emptyValue, 0, 0, 0, links), state);
    return;
  }
  if (replaced?.link) state.relinking = treeDelete(state.relinking, key, state);
};

/** Adds a segment to a store that has all its keys. */
export const addSegment = (state: KeyValueState, disk: Disk, saved: SavedSegment): void => {
  const { keys, bytes } = saved;
  const history = state.history!;
  const memory = keys.reduce(
    (sum, key, index) => sum + (saved.slots[index * slotWidth]! < 0 ? tombstoneBytes(key) : 0),
    0,
  );
  const counts = saved.counts ?? { changes: keys.length, bytes, weight: bytes + keys.length * keyBytes, memory };
  closeSegment(history);
  addCounts(history, Object.assign(history.open, counts), 1);
  for (const [index, key] of keys.entries()) addChange(state, disk, key, restoredChange(state, disk, saved, index));
};
