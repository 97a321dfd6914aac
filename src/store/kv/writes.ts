// The writes of single keys. Each keeps the index, the leases, the queues, the history and the use of files in step.
import { type Cell, cellOf, type Links, noLinks } from "../backend/cell.ts";
import type { Disk } from "../backend/stream.ts";
import { treeDelete, treeWrite } from "../backend/tree.ts";
import { treeFind } from "../backend/tree-reads.ts";
import { releaseValue, retainValue, storeValue } from "../backend/value-files.ts";
import { type Change, logChange } from "../history/change-log.ts";
import { clearHistory, countChange, overflows, tombstoneBytes } from "../history/history.ts";
import { trimHistory } from "../history/retention.ts";
import { addTombstone } from "../history/versions.ts";
import { attachKey } from "../leases/leases.ts";
import { withoutQueued, withQueued } from "../leases/queue-index.ts";
import type { Bytes } from "./bytes.ts";
import type { KeyValueState } from "./key-value-state.ts";

/** Returns the lease that the key had. */
const setLeaseOfKey = ({ coordination, edition }: KeyValueState, key: Bytes, lease: number): number =>
  coordination === null ? 0 : attachKey(coordination.leases, key, lease, edition);

const record = ({ history, coordination }: KeyValueState, disk: Disk, key: Bytes, change: Change): Links => {
  if (history === null) return noLinks;
  countChange(
    history,
    key.length + (change.replaced?.length ?? 0),
    change.isDeletion ? tombstoneBytes(key) : 0,
    coordination?.timeMs ?? 0,
  );
  return logChange(history, disk, key, change);
};

/** A change at this revision has replaced a version. If the same revision wrote it, the event of that put needs it. */
export const releaseReplaced = ({ values }: KeyValueState, replaced: Cell, revision: number): void =>
  releaseValue(values, replaced, replaced.modRevision === revision ? revision + 1 : revision);

/** Does what a new key needs beside its cell. */
export const addKey = (state: KeyValueState, key: Bytes, createRevision: number): void => {
  state.keysLength += key.length;
  state.queues = withQueued(state.queues, key, createRevision, state.edition);
};

/** Writes a key at the next revision. */
export const put = (
  state: KeyValueState,
  disk: Disk,
  key: Bytes,
  bytes: Bytes | Uint8Array,
  newLease: number,
): void => {
  const { values, edition } = state;
  const revision = state.revision + 1;
  const value = storeValue(values, disk, bytes, revision);
  const lease = setLeaseOfKey(state, key, newLease);
  const next = (replaced: Cell | null): Cell => {
    retainValue(values, value);
    if (replaced === null) addKey(state, key, revision);
    else releaseReplaced(state, replaced, revision);
    const links = record(state, disk, key, { revision, isDeletion: false, replaced, lease });
    return cellOf(value, replaced?.createRevision ?? revision, revision, (replaced?.version ?? 0) + 1, links);
  };
  state.root = treeWrite(state.root, key, next, edition);
};

/** Does everything that the deletion of a key needs, except for removing it from `root`. */
export const bury = (state: KeyValueState, disk: Disk, key: Bytes, replaced: Cell, isRecorded: boolean): void => {
  const { history, edition } = state;
  const { createRevision } = replaced;
  const revision = state.revision + 1;
  const lease = setLeaseOfKey(state, key, 0);
  state.keysLength -= key.length;
  state.queues = withoutQueued(state.queues, key, createRevision, edition);
  releaseReplaced(state, replaced, revision);
  if (history === null || !isRecorded) return;
  const links = record(state, disk, key, { revision, isDeletion: true, replaced, lease });
  addTombstone(history, key, { createRevision, revision }, links, edition);
};

/** Deletes a key at the next revision. Returns whether it existed. */
export const remove = (state: KeyValueState, disk: Disk, key: Bytes, isRecorded = true): boolean => {
  const cell = treeFind(state.root, key);
  if (cell === null) return false;
  const clears = overflows(state.history, 1, key.length + cell.length);
  if (clears) clearHistory(state.history!, state.revision + 2);
  bury(state, disk, key, cell, isRecorded && !clears);
  state.root = treeDelete(state.root, key, state.edition);
  return true;
};

/** Advances the revision, after all writes of a command. */
export const endRevision = (state: KeyValueState): void => {
  const { history, coordination } = state;
  state.revision++;
  if (history === null) return;
  history.revisionWeight = 0;
  history.revisionMemory = 0;
  // With a policy, that waits for the next entry: the watches must first see the changes of this one.
  if (history.policy === null) trimHistory(history, state.revision, coordination?.timeMs ?? 0);
};
