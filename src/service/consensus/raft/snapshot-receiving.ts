import { assert, equal, type NodeId } from "../../../model/index.ts";
import { collectedBytes, collectPiece } from "./chunk-pieces.ts";
import { snapshotFits } from "./full-follower.ts";
import { configurationOfServer, forgetBefore, termAt } from "./log.ts";
import type { InstallSnapshot } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState, ReceivedChunks, StoredSnapshot } from "./raft-state.ts";
import { snapshotNeeded } from "./repair-status.ts";
import { addPiece, dropUnseenFiles, receivedFilesOf } from "./snapshot-files.ts";
import { beginHandover } from "./snapshot-handover.ts";
import {
  abandonUnfinished,
  bytesOfChunk,
  chained,
  checksumOf,
  forgetOldChunks,
  takeSnapshot,
} from "./snapshot-store.ts";

const answer = (s: RaftState, io: RaftIO, leader: NodeId, m: InstallSnapshot<unknown>, next: number): void =>
  io.sessions.send(leader, {
    kind: "InstallSnapshotReply",
    term: s.currentTerm,
    lastIncludedIndex: m.head.lastIncludedIndex,
    checksum: m.head.checksum,
    next,
    ...collectedBytes(s, m, next),
  });

/** Confirms a match up to an index, with the same reply as to AppendEntries. */
const answerMatch = (s: RaftState, io: RaftIO, leader: NodeId, matchIndex: number): void =>
  io.sessions.send(leader, {
    kind: "AppendEntriesReply",
    term: s.currentTerm,
    success: true,
    matchIndex,
    hintIndex: 0,
    hintTerm: 0,
    round: 0,
  });

const chunksSoFar = (
  s: RaftState,
  { disk: { chunks } }: RaftIO,
  settings: Settings,
  { from }: StoredSnapshot,
): ReceivedChunks => {
  s.received ??= { count: 0, bytes: 0, checksum: 0 };
  const { received } = s;
  while (from + received.count < chunks.end) {
    const { chunk, checksum } = chunks.at(from + received.count++);
    received.bytes += bytesOfChunk(s, settings, chunk);
    received.checksum = chained(received.checksum, checksum);
  }
  return received;
};

/** Replaces the log by the snapshot, except for later entries that are consistent with it. */
const install = (s: RaftState, io: RaftIO, { rules }: Settings, incoming: StoredSnapshot): void => {
  io.mark("installs a snapshot");
  const { lastIncludedIndex, lastIncludedTerm } = incoming.head;
  const { entries } = io.disk;
  const goesOn = termAt(s, io, lastIncludedIndex) === lastIncludedTerm;
  if (!goesOn) {
    entries.cutFrom(entries.first);
    s.configurations.length = 1;
    s.storedIndex = rules.storedAfterCut(s.storedIndex, lastIncludedIndex);
  }
  dropUnseenFiles(s, io);
  io.disk.incoming.set(null);
  s.received = null;
  takeSnapshot(s, io, incoming);
  forgetBefore(s, io, lastIncludedIndex + 1);
  forgetOldChunks(s, io);
  s.commitIndex = Math.max(s.commitIndex, lastIncludedIndex);
  io.up.membership(configurationOfServer(s), lastIncludedIndex);
  beginHandover(s, io);
};

/** The chunks of this snapshot received so far, or a new transfer. */
const incomingFor = (s: RaftState, io: RaftIO, { head }: InstallSnapshot<unknown>): StoredSnapshot => {
  const { incoming, chunks } = io.disk;
  if (incoming.value !== null && equal(incoming.value.head, head)) return incoming.value;
  abandonUnfinished(s, io);
  const begun: StoredSnapshot = { head, from: chunks.end };
  incoming.set(begun);
  return begun;
};

/**
 * Receives a piece of the snapshot's files. The last one is not confirmed until the files are durable, so the leader
 * repeats it until then.
 */
const onPiece = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  leader: NodeId,
  m: InstallSnapshot<unknown>,
  incoming: StoredSnapshot,
): void => {
  const { head, number, checked } = m;
  const received = receivedFilesOf(s, io, head.files!);
  const isNext = number === head.chunks + received.pieces && checksumOf(checked.chunk) === checked.checksum;
  if (
    !isNext ||
    !snapshotFits(s, io, settings, head, null) ||
    !addPiece(io, received, head.files!, checked.chunk as Uint8Array)
  )
    return answer(s, io, leader, m, head.chunks + received.pieces);
  s.receivedFiles = null;
  install(s, io, settings, { ...incoming, folder: received.folder });
  answerMatch(s, io, leader, head.lastIncludedIndex);
};

/** Receives a chunk of the leader's snapshot. */
export const onInstallSnapshot = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  leader: NodeId,
  m: InstallSnapshot<unknown>,
): void => {
  const { head, number } = m;
  const isNeeded =
    s.damage === undefined
      ? settings.rules.installs(head.lastIncludedIndex, s.commitIndex)
      : head.lastIncludedIndex >= snapshotNeeded(s);
  if (!isNeeded) return answerMatch(s, io, leader, s.commitIndex);
  // If the follower's own log reaches the snapshot's index, decline the snapshot. That saves the space for a second
  // state.
  const isWhole = s.keptBytes !== undefined && s.damage === undefined && s.doubt === undefined;
  if (isWhole && termAt(s, io, head.lastIncludedIndex) === head.lastIncludedTerm)
    return answerMatch(s, io, leader, head.lastIncludedIndex);
  const incoming = incomingFor(s, io, m);
  const { chunks } = io.disk;
  const received = chunks.end - incoming.from;
  if (head.files !== undefined && received === head.chunks) return onPiece(s, io, settings, leader, m, incoming);
  if (number !== received) return answer(s, io, leader, m, received);
  const checked = m.piece === undefined ? m.checked : collectPiece(s, m);
  if (checked === null || checksumOf(checked.chunk) !== checked.checksum) return answer(s, io, leader, m, received);
  // If the head lacks the size of the snapshot, only that of this chunk is known.
  const { bytes: receivedBytes } = chunksSoFar(s, io, settings, incoming);
  const chunkBytes = head.bytes === undefined ? bytesOfChunk(s, settings, checked.chunk) : head.bytes - receivedBytes;
  if (!snapshotFits(s, io, settings, head, chunkBytes)) return answer(s, io, leader, m, received);
  chunks.append(checked);
  const { checksum } = chunksSoFar(s, io, settings, incoming);
  if (received + 1 < head.chunks) return answer(s, io, leader, m, received + 1);
  if (checksum !== head.checksum) {
    abandonUnfinished(s, io);
    return answer(s, io, leader, m, 0);
  }
  if (head.files !== undefined) return answer(s, io, leader, m, head.chunks);
  install(s, io, settings, incoming);
  assert(s.lastIncludedIndex === head.lastIncludedIndex, "the snapshot that came is the one that is installed");
  answerMatch(s, io, leader, head.lastIncludedIndex);
};
