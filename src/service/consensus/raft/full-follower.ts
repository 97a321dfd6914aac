/*
 * A write that waits for disk space holds back every later output: votes, confirmations of reads, answers to clients.
 * So a follower accepts only the entries and snapshots that fit on its disk. Without room it falls behind, but keeps
 * answering. A leader of any release treats it like a slow follower.
 */

import { type FileHead, storedLength } from "../../../model/files/checked-file.ts";
import type { DiskSpace } from "../../../model/files/disk-space.ts";
import type { Entry, SnapshotHead } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import { abandonReceivedFiles, giveUpDamagedFiles } from "./snapshot-files.ts";

/** A generous estimate of the bytes that the log adds to each command. */
const entryBytes = 64;
/** Half of the base reserve, in units of `floorBytes`. An unused reserve always has that much room. */
const floorsInHalfReserve = 8;
/**
 * After this many refused pieces in a row, a partly received snapshot is removed. The leader repeats a piece with each
 * heartbeat, so these refusals take longer than a log compaction, which needs extra space only briefly.
 */
const refusedPiecesMax = 100;

/** The bytes of commands for which the reserve has room. */
const roomInReserve = (space: DiskSpace, keptBytes: number): number =>
  keptBytes === 0
    ? space.reserveBytes - space.floorBytes / 2
    : // A command is written twice: to the log, and to the user's files.
      (space.reserveBytes - space.unwrittenBytes - keptBytes) / 2;

/**
 * The bytes of commands that a follower can accept at once while its disk is not full. A follower that has fallen
 * behind for lack of space ignores the host's report of ample free space (`freeBytes` is infinite), because that report
 * doesn't account for a disk quota.
 */
const roomForBacklog = ({ freeBytes, reserveBytes, floorBytes }: DiskSpace, isBehind: boolean): number =>
  ((isBehind && freeBytes === Number.POSITIVE_INFINITY ? 0 : freeBytes) + reserveBytes - floorBytes) / 2;

/** The bytes of commands that the follower can take from one message. */
interface Room {
  readonly bytes: number;
  /**
   * While the disk is not full, the last command may exceed `bytes` if the log alone has room for it. For that test, a
   * command counts with at most this size, or a command that is larger than the reserve would never be accepted.
   */
  readonly countedBytesMax?: number;
}

const unlimited: Room = { bytes: Number.POSITIVE_INFINITY };

const roomOf = (s: RaftState, io: RaftIO, { rules }: Settings): Room => {
  const space = io.disk.files.value?.space;
  if (s.keptBytes === undefined || space === undefined || !rules.followerChecksRoom()) return unlimited;
  return space.isLow
    ? { bytes: roomInReserve(space, s.keptBytes) }
    : { bytes: roomForBacklog(space, s.lack !== undefined), countedBytesMax: floorsInHalfReserve * space.floorBytes };
};

/** Whether a command of `bytes` fits, after `takenBytes` of commands were accepted from the same message. */
const fits = ({ bytes: roomBytes, countedBytesMax }: Room, takenBytes: number, bytes: number): boolean =>
  countedBytesMax === undefined
    ? takenBytes + bytes <= roomBytes
    : takenBytes < roomBytes && takenBytes + Math.min(bytes, countedBytesMax) <= 2 * roomBytes;

const setLack = (s: RaftState, io: RaftIO, lack: RaftState["lack"]): void => {
  if ((s.lack === undefined) !== (lack === undefined)) {
    io.disk.isBehind.set(lack !== undefined);
    io.up.fallsBehind!(lack !== undefined);
  }
  if (lack === undefined) delete s.lack;
  else s.lack = lack;
};

/**
 * At the start, tells the user if this server had fallen behind for lack of space. Its state may be days old, and the
 * user must know that even before there is a leader.
 */
export const recallLack = (s: RaftState, io: RaftIO): void => {
  if (!io.disk.isBehind.value) return;
  s.lack = { term: 0, bytes: 0 };
  io.up.fallsBehind!(true);
};

/** How many of the entries from position `from` on the follower can store. No-ops and membership changes always fit. */
export const entriesThatFit = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  entries: readonly Entry<unknown>[],
  from: number,
): number => {
  const room = roomOf(s, io, settings);
  if (room.bytes === Number.POSITIVE_INFINITY) return entries.length - from;
  let takenBytes = 0;
  for (let at = from; at < entries.length; at++) {
    const entry = entries[at]!;
    const bytes = entry.kind === "command" ? settings.bytesOf(entry.command) + entryBytes : 0;
    if (bytes > 0 && !fits(room, takenBytes, bytes)) {
      setLack(s, io, { term: s.currentTerm, bytes });
      return at - from;
    }
    takenBytes += bytes;
  }
  return entries.length - from;
};

/**
 * Whether the follower still has no room for the entry that it declined. If so, there is no point in asking for it
 * again.
 */
export const lacksRoom = (s: RaftState, io: RaftIO, settings: Settings): boolean =>
  s.lack !== undefined &&
  s.lack.term === s.currentTerm &&
  s.lack.bytes > 0 &&
  !fits(roomOf(s, io, settings), 0, s.lack.bytes);

/** Records that the server has caught up: it has all committed entries. */
export const endLack = (s: RaftState, io: RaftIO): void => setLack(s, io, undefined);

/**
 * Counts a piece that didn't fit, and removes the received files after `refusedPiecesMax` refusals. A log compaction
 * might free enough space for the whole snapshot, but those files may occupy the space that the compaction needs to
 * run.
 */
const countRefusedPiece = (s: RaftState, io: RaftIO): void => {
  const { receivedFiles } = s;
  if (receivedFiles === undefined || receivedFiles === null) return;
  receivedFiles.refusals = (receivedFiles.refusals ?? 0) + 1;
  if (receivedFiles.refusals > refusedPiecesMax) abandonReceivedFiles(s, io);
};

/**
 * Whether the rest of a snapshot fits beside the present state. `chunkBytes` is the size of the chunks that are still
 * missing, or null once only files are.
 */
export const snapshotFits = (
  s: RaftState,
  io: RaftIO,
  { rules }: Settings,
  head: SnapshotHead,
  chunkBytes: number | null,
): boolean => {
  const store = io.disk.files.value;
  if (s.keptBytes === undefined || store?.space === undefined || !rules.followerChecksRoom()) return true;
  const { freeBytes, reserveBytes, unwrittenBytes, floorBytes, filesRoomBytes } = store.space;
  const sizeOf = (heads: readonly FileHead[] = []): number =>
    heads.reduce((sum, { length }) => sum + storedLength(length, store.blockBytes), 0);
  // Files are sent after the last chunk, so none of them counts as received before that.
  const receivedFileBytes = chunkBytes === null ? sizeOf(s.receivedFiles?.heads) : 0;
  const bytes = sizeOf(head.files?.heads) - receivedFileBytes + (chunkBytes ?? 0);
  const logRoomBytes = freeBytes + reserveBytes - unwrittenBytes - floorBytes;
  const missingBytes = Math.max(bytes - filesRoomBytes, chunkBytes === null ? 0 : chunkBytes - logRoomBytes);
  if (missingBytes <= 0) {
    delete s.receivedFiles?.refusals;
    return true;
  }
  setLack(s, io, { term: s.currentTerm, bytes: 0 });
  giveUpDamagedFiles(s, io, bytes, missingBytes);
  countRefusedPiece(s, io);
  return false;
};

/**
 * At each quorum check, notes whether the leader's no-op is still uncommitted. Followers that answer but store nothing
 * must not keep a new leader from serving reads: see `openRound`.
 */
export const noteBlocked = ({ leading, keptBytes, commitIndex }: RaftState): void => {
  if (leading !== null && keptBytes !== undefined && commitIndex < leading.firstIndex) leading.isBlocked = true;
};

/** Handles the request `keepSpace`: from now on, this server falls behind instead of waiting for disk space. */
export const keepSpace = (s: RaftState, bytes: number): void => {
  s.keptBytes = bytes;
  // Count the bytes of the log even before the first snapshot. Without that count, a leader would keep its log for a
  // follower that has no room for the entries, and would never send a snapshot instead, which may be smaller.
  s.appliedBytes ??= 0;
  s.logMarks ??= [{ index: s.lastIncludedIndex, bytes: 0 }];
};
