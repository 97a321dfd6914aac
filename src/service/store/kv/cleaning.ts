/*
 * Frees files and tombstones that no kept revision needs. To empty a file, cleaning moves its current values to the
 * newest file. Only the index refers to those values, so the records of the change log never need an update. The old
 * file is removed once the history has dropped the replaced values in it too.
 */
import { type Cell, cellOf, locationIn } from "../backend/cell.ts";
import { keyAt, slotBytes } from "../backend/leaf.ts";
import { type Disk, endFile, fileBytesFor, fileOf, lengthOf } from "../backend/stream.ts";
import { treeDeleteAll, treeWrite } from "../backend/tree.ts";
import { treeFind, treeLeaves, treeVisit } from "../backend/tree-reads.ts";
import { releaseValue, retainValue, storeValue, valueBytes } from "../backend/value-files.ts";
import { changeOf, headerAt } from "../history/change-log.ts";
import { type History, segmentAt, tombstonesBytes } from "../history/history.ts";
import type { Bytes } from "./bytes.ts";
import { type KeyValueState, oldestNeeded } from "./key-value-state.ts";

/** Looking at a cell is cheaper than moving or deleting it, by this factor. */
const looksPerKey = 64;
/** A pass over the index must free at least this number of bytes for each key. */
const freedPerKeyMin = 8;
/** On a full disk, a file is emptied if at least this share of it is garbage. */
const fullGarbageShareMin = 1 / 8;
/**
 * The current file is ended early if it is this many times as long as `fileBytesFor` allows, as after the store has
 * shrunk.
 */
const oversizeFactor = 4;

const removeValueFiles = (state: KeyValueState, disk: Disk): void => {
  const { values } = state;
  const oldest = oldestNeeded(state);
  for (const [file, { bytes, liveBytes, neededBefore }] of values.usage) {
    if (liveBytes > 0 || neededBefore > oldest || file === values.stream.file) continue;
    disk.volume.remove(file);
    values.usage.delete(file);
    values.bytes -= bytes;
  }
};

/**
 * Ends the current file if it is oversized and mostly garbage, so that it can be freed. Otherwise only the next put
 * would end it, and there may be none. Returns whether it ended the file.
 */
const endOversizedFile = ({ values }: KeyValueState, disk: Disk): boolean => {
  const { stream, usage, bytes } = values;
  if (lengthOf(stream) < oversizeFactor * fileBytesFor(stream, disk, bytes)) return false;
  const own = usage.get(stream.file)!;
  if (2 * own.liveBytes > own.bytes) return false;
  endFile(stream, disk);
  return true;
};

const removeLogFiles = (history: History, { volume }: Disk): void => {
  const { start } = segmentAt(history, 0);
  const first = start === 0 ? history.log.file : fileOf(start);
  if ((history.files[0] ?? first) === first) return;
  for (const file of history.files) if (file < first) volume.remove(file);
  history.files = history.files.filter((file) => file >= first);
};

/**
 * Chooses the files to empty: those that are mostly garbage, if that frees enough to justify a pass over the index.
 * Files with recent writes wait, since more of their values will soon be garbage.
 */
const filesToEmpty = (state: KeyValueState, { passFilesMax }: Disk): readonly number[] => {
  const { usage, stream } = state.values;
  const oldest = oldestNeeded(state);
  const files: number[] = [];
  let freedBytes = 0;
  for (const [file, { bytes, liveBytes, writtenAt }] of usage) {
    if (liveBytes === 0 || 2 * liveBytes > bytes || writtenAt > oldest || file === stream.file) continue;
    freedBytes += bytes - liveBytes;
    files.push(file);
    if (files.length === passFilesMax) return files;
  }
  return freedBytes >= state.root.size * freedPerKeyMin ? files : [];
};

/**
 * Chooses the files to empty on a full disk, emptiest first. Their live values must fit into `roomBytes`, and the
 * history must not need the files, so that emptying them frees them at once.
 */
const filesToFree = (state: KeyValueState, { passFilesMax }: Disk, roomBytes: number): readonly number[] => {
  const { usage, stream } = state.values;
  const oldest = oldestNeeded(state);
  const files: number[] = [];
  let leftBytes = roomBytes;
  let freedBytes = 0;
  const emptiestFirst = [...usage].sort(
    ([, one], [, other]) => one.liveBytes * other.bytes - other.liveBytes * one.bytes,
  );
  for (const [file, { bytes, liveBytes, neededBefore }] of emptiestFirst) {
    if (bytes - liveBytes < fullGarbageShareMin * bytes || files.length === passFilesMax) break;
    if (liveBytes === 0 || liveBytes > leftBytes || neededBefore > oldest || file === stream.file) continue;
    leftBytes -= liveBytes;
    freedBytes += bytes - liveBytes;
    files.push(file);
  }
  return freedBytes >= state.root.size ? files : [];
};

/** Moves the current value of a key to the newest file. Returns the length of the value. */
const moveValue = (state: KeyValueState, disk: Disk, key: Bytes): number => {
  const { values } = state;
  const cell = treeFind(state.root, key)!;
  const moved = storeValue(values, disk, valueBytes({ values, disk }, cell), state.revision);
  retainValue(values, moved);
  releaseValue(values, cell, 0);
  const next = cellOf(moved, cell.createRevision, cell.modRevision, cell.version, cell);
  state.root = treeWrite(state.root, key, () => next, state);
  return cell.length;
};

/** Moves some values out of these files. Returns the key at which to continue, or null at the end of the index. */
const moveSome = (state: KeyValueState, disk: Disk, files: readonly number[], from: Bytes): Bytes | null => {
  const keys: Bytes[] = [];
  let looks = 0;
  let bytes = 0;
  let next: Bytes | null = null;
  treeLeaves(state.root, from, (leaf) => {
    if (keys.length >= disk.batchKeys || looks >= disk.batchKeys * looksPerKey) {
      next = keyAt(leaf, 0);
      return false;
    }
    looks += leaf.size;
    for (let index = 0; index < leaf.size; index++)
      if (files.includes(fileOf(locationIn(leaf.packed, index * slotBytes)))) keys.push(keyAt(leaf, index));
    return true;
  });
  for (const key of keys) {
    if (bytes >= disk.batchBytes) return key;
    bytes += moveValue(state, disk, key);
  }
  return next;
};

/** Moves the next batch of values out of files that are being emptied. Returns whether there may be more to move. */
const moveValues = (state: KeyValueState, disk: Disk, roomBytes: number): boolean => {
  const { cleaning, values } = state;
  const leftBytes = cleaning.moving?.files.reduce((sum, file) => sum + (values.usage.get(file)?.liveBytes ?? 0), 0);
  if ((leftBytes ?? 0) > roomBytes) cleaning.moving = null;
  const { files, from } = cleaning.moving ?? {
    files: roomBytes === Number.POSITIVE_INFINITY ? filesToEmpty(state, disk) : filesToFree(state, disk, roomBytes),
    from: "",
  };
  if (files.length === 0) return false;
  const next = moveSome(state, disk, files, from);
  cleaning.moving = next === null ? null : { files, from: next };
  return true;
};

/**
 * Does one step of a pass that removes the tombstones that are older than the history. Returns whether the pass goes
 * on. A new pass begins once all tombstones that survived the last pass are older than the history, or once a third of
 * the tombstones' memory is useless. So each tombstone is visited only a few times.
 */
const pruneTombstones = (state: KeyValueState, history: History, disk: Disk): boolean => {
  const { cleaning, revision } = state;
  const { tombstones, oldest, prunedThrough } = history;
  // At `prunedThrough`, keep the tombstone of a key that the same revision has put and deleted: the event of that put
  // finds its value through the tombstone.
  const isUnneeded = ({ modRevision, link }: Cell): boolean =>
    modRevision < oldest ||
    (modRevision === prunedThrough && changeOf(headerAt(history, disk, link)).replaced?.modRevision !== modRevision);
  const isWasteful = oldest > cleaning.prunedBelow && 2 * tombstonesBytes(history) > 3 * history.memory;
  if (cleaning.pruning === null) {
    if (tombstones.size === 0 || (oldest <= cleaning.prunedAt && !isWasteful)) return false;
    cleaning.prunedBelow = oldest;
  }
  const from = cleaning.pruning ?? "";
  const rows: Bytes[] = [];
  let looks = 0;
  cleaning.pruning = null;
  treeVisit(tombstones, { from, end: null }, (row, tombstone) => {
    looks++;
    if (looks > 4 * disk.batchKeys) cleaning.pruning = row;
    else if (isUnneeded(tombstone)) rows.push(row);
    return cleaning.pruning === null;
  });
  history.tombstones = treeDeleteAll(tombstones, rows, state);
  if (cleaning.pruning === null) cleaning.prunedAt = Math.max(revision, oldest);
  return cleaning.pruning !== null;
};

/**
 * Starts to remove the tombstones of the revision at which the store was compacted. To free a full disk, an operator
 * deletes many keys and compacts at that revision. Their tombstones would normally stay until a later revision is
 * compacted, and on a full disk there may be no later revision.
 */
const pruneCompactedRevision = (state: KeyValueState, history: History, disk: Disk): void => {
  const { oldest, tombstones, prunedThrough } = history;
  if (oldestNeeded(state) < oldest || prunedThrough === oldest || tombstones.size < disk.batchKeys) return;
  history.prunedThrough = oldest;
  state.cleaning.pruning = "";
};

/**
 * Does a small part of the cleaning. If the host reports its room, moves at most `knownRoomBytes`. Returns whether
 * there is more to do.
 */
export const clean = (state: KeyValueState, disk: Disk, knownRoomBytes?: number): boolean => {
  const { history } = state;
  const roomBytes = knownRoomBytes ?? Number.POSITIVE_INFINITY;
  const isMoving = moveValues(state, disk, roomBytes);
  removeValueFiles(state, disk);
  const hasMore = (knownRoomBytes !== undefined && endOversizedFile(state, disk)) || isMoving;
  if (history === null) return hasMore;
  removeLogFiles(history, disk);
  if (roomBytes < Number.POSITIVE_INFINITY) pruneCompactedRevision(state, history, disk);
  return pruneTombstones(state, history, disk) || hasMore;
};
