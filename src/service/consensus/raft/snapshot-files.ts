/*
 * A snapshot may refer to files, each up to a given length. The files are durable before the snapshot is, and are kept
 * while the snapshot or a transfer of it exists. A transfer sends the chunks, and then the pieces of the files under
 * the following chunk numbers. An empty piece marks the end.
 */

import {
  appendChecked,
  cutToHead,
  emptyHead,
  fileName,
  type LocalFiles,
  readChecked,
  type SnapshotFiles,
} from "../../../model/files/checked-file.ts";
import type { FileStore } from "../../../model/files/file-store.ts";
import { assert, equal } from "../../../model/index.ts";
import type { RaftIO, RaftState, ReceivedFiles, StoredSnapshot } from "./raft-state.ts";

const blocksPerPiece = 64;
const backlogPauseMs = 10;

const storeOf = (io: RaftIO): FileStore => {
  const { value: store } = io.disk.files;
  assert(store !== null, "a snapshot with files needs a host that keeps files");
  return store;
};

/** The files of a snapshot at this process. */
export const filesOf = (snapshot: StoredSnapshot | null | undefined): LocalFiles | undefined =>
  snapshot?.folder === undefined ? undefined : { ...snapshot.head.files!, folder: snapshot.folder };

export const namesOf = (files: Omit<LocalFiles, "lastFile"> | undefined): readonly string[] =>
  files?.heads.map(({ file }) => fileName(files.folder, file)) ?? [];

/** At the start, truncates the snapshot's files to the lengths that they had when it was taken. */
export const cutFiles = (io: RaftIO): void => {
  const files = filesOf(io.disk.snapshot.value);
  for (const head of files?.heads ?? []) cutToHead(storeOf(io), files!.folder, head);
};

/** At the start: removes the files that earlier incarnations wrote, and that no snapshot came to include. */
export const sweepFiles = (io: RaftIO): void => {
  const { value: store } = io.disk.files;
  const kept = new Set(namesOf(filesOf(io.disk.snapshot.value)));
  for (const name of store?.names() ?? []) if (!kept.has(name)) store!.remove(name);
};

/**
 * Removes the dropped files that no snapshot needs. It waits until no crash can bring back an older snapshot that needs
 * them.
 */
export const collectFiles = (s: RaftState, io: RaftIO): void => {
  const { unusedFiles = [] } = s;
  if (unusedFiles.length === 0) return;
  const sent = s.leading?.progress.map((progress) => progress?.transfer?.snapshot) ?? [];
  const needed = new Set([io.disk.snapshot.value, ...sent].flatMap((snapshot) => namesOf(filesOf(snapshot))));
  s.unusedFiles = unusedFiles.filter((name) => needed.has(name));
  if (s.unusedFiles.length < unusedFiles.length)
    io.whenDurable.unneeded(unusedFiles.filter((name) => !needed.has(name)));
};

/** The user no longer reads these files. */
export const dropFiles = (s: RaftState, io: RaftIO, names: readonly string[]): void => {
  s.unusedFiles = [...(s.unusedFiles ?? []), ...names];
  collectFiles(s, io);
};

/**
 * Drops the files of a snapshot that is replaced before the user has seen it. The user becomes responsible for dropping
 * a snapshot's files only when it gets the first chunk, so it would never drop these files.
 */
export const dropUnseenFiles = (s: RaftState, io: RaftIO): void => {
  const names = s.handover === 0 ? namesOf(filesOf(io.disk.snapshot.value)) : [];
  if (names.length > 0) dropFiles(s, io, names);
};

export const removeFiles = (io: RaftIO, names: readonly string[]): void => {
  for (const name of names) storeOf(io).remove(name);
};

/**
 * Removes the damaged files to make room for the leader's snapshot, which has `bytes` and needs `missingBytes` more
 * space than there is. Damaged files may be the last copy of most values, so they are removed only if the snapshot then
 * fits. A missing file counts as damage too, so some of the files may not exist.
 */
export const giveUpDamagedFiles = (s: RaftState, io: RaftIO, bytes: number, missingBytes: number): void => {
  if (s.damage === undefined) return;
  const store = storeOf(io);
  const present = store.names();
  const names = namesOf(filesOf(io.disk.snapshot.value)).filter((name) => present.includes(name));
  if (names.reduce((sum, name) => sum + store.lengthOf(name), 0) < missingBytes) return;
  // Other programs could take the freed space. So first grow the reserve until the disk is full: the space of the
  // removed files then goes to the reserve.
  store.space!.reserveFor(bytes, false);
  if (!store.space!.isLow) return;
  s.damage = { ...s.damage, isUsable: false };
  removeFiles(io, names);
};

/**
 * Whether applying must pause because writes to the files are backlogged. If so, sets a timer to try again. This bounds
 * the memory used while the disk is slow or full.
 */
export const awaitsFiles = (io: RaftIO): boolean => {
  if (io.disk.files.value?.isBacklogged !== true) return false;
  io.timers.apply.set(backlogPauseMs);
  return true;
};

const pieceBytesOf = (io: RaftIO): number => blocksPerPiece * storeOf(io).blockBytes;

/** The number of pieces, with the empty one at the end. */
export const pieceCount = (io: RaftIO, { head: { files } }: StoredSnapshot): number =>
  files?.heads.reduce((count, { length }) => count + Math.ceil(length / pieceBytesOf(io)), 1) ?? 0;

/**
 * Reads a piece and verifies its checksums. If the piece is damaged, this incarnation ends, so the damage doesn't
 * spread to a follower.
 */
export const pieceAt = (io: RaftIO, { folder, heads }: LocalFiles, number: number): Uint8Array => {
  const pieceBytes = pieceBytesOf(io);
  let offset = number * pieceBytes;
  for (const head of heads) {
    if (offset < head.length)
      return readChecked(storeOf(io), folder, head, offset, Math.min(pieceBytes, head.length - offset));
    offset -= Math.ceil(head.length / pieceBytes) * pieceBytes;
  }
  return new Uint8Array(0);
};

/** Removes the files of a transfer that will not be completed. */
export const abandonReceivedFiles = (s: RaftState, io: RaftIO): void => {
  if (s.receivedFiles === undefined || s.receivedFiles === null) return;
  removeFiles(io, namesOf(s.receivedFiles));
  s.receivedFiles = null;
};

/**
 * The files received so far in this term. Files from an earlier leader are discarded, since two leaders may hold the
 * same state in different layouts.
 */
export const receivedFilesOf = (s: RaftState, io: RaftIO, { heads }: SnapshotFiles): ReceivedFiles => {
  if (s.receivedFiles?.term === s.currentTerm) return s.receivedFiles;
  abandonReceivedFiles(s, io);
  s.folders = (s.folders ?? 0) + 1;
  const folder = `${io.incarnation}r${s.folders}`;
  s.receivedFiles = {
    term: s.currentTerm,
    folder,
    heads: heads.map(({ file }) => emptyHead(file)),
    pieces: 0,
    sync: null,
  };
  return s.receivedFiles;
};

/** Adds the next piece, unless writes are backlogged. Returns whether the files are complete and durable. */
export const addPiece = (io: RaftIO, received: ReceivedFiles, { heads }: SnapshotFiles, piece: Uint8Array): boolean => {
  const store = storeOf(io);
  if (piece.length === 0) {
    assert(equal(received.heads, heads), "the files that came are those of the snapshot");
    received.sync ??= store.sync();
    return store.synced >= received.sync;
  }
  if (store.isBacklogged) {
    // On a full disk, the backlog is written completely only by a sync.
    if (store.space?.isLow === true) store.sync();
    return false;
  }
  const at = heads.findIndex(({ length }, place) => received.heads[place]!.length < length);
  received.heads[at] = appendChecked(store, received.folder, received.heads[at]!, piece);
  received.pieces++;
  return false;
};
