import type { NodeId } from "../../../model/index.ts";
import { acknowledgePieces, nextPieces, splitChunk } from "./chunk-pieces.ts";
import type { CheckedChunk, InstallSnapshotReply } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { Progress, RaftIO, RaftState, StoredSnapshot, Transfer } from "./raft-state.ts";
import { filesOf, pieceAt, pieceCount } from "./snapshot-files.ts";
import { checksumOf, forgetOldChunks } from "./snapshot-store.ts";

/** The log doesn't reach back to a follower's position, so it receives the snapshot instead. */
export const beginTransfer = (s: RaftState, io: RaftIO, progress: Progress): void => {
  const { value: snapshot } = io.disk.snapshot;
  if (snapshot === null) return io.note("neither log nor snapshot available for", progress.node, s.lastIncludedIndex);
  if (s.damage !== undefined) return io.note("the snapshot is damaged, and not sent to", progress.node);
  io.mark("sends a snapshot");
  progress.phase = "snapshot";
  if (snapshot.head.files !== undefined) progress.installs = snapshot.head.lastIncludedIndex;
  progress.transfer = { snapshot, next: 0, acknowledged: 0, acknowledgedBefore: 0 };
};

const chunkAt = (io: RaftIO, snapshot: StoredSnapshot, number: number): CheckedChunk<unknown> => {
  const { head, from } = snapshot;
  if (number < head.chunks) return io.disk.chunks.at(from + number);
  const chunk = pieceAt(io, filesOf(snapshot)!, number - head.chunks);
  return { chunk, checksum: checksumOf(chunk) };
};

/** Sends chunks up to the in-flight limit. */
export const sendChunks = (s: RaftState, io: RaftIO, settings: Settings, { node, transfer }: Progress): void => {
  if (transfer === null) return;
  const { snapshot, acknowledged } = transfer;
  const common = { kind: "InstallSnapshot", term: s.currentTerm, head: snapshot.head } as const;
  // Send only one chunk until the follower has answered. Encoding a large chunk takes long, and the transfer to a
  // follower that is down starts over again and again.
  const window = acknowledged === 0 ? 1 : settings.chunksInFlightMax;
  const end = Math.min(common.head.chunks + pieceCount(io, snapshot), acknowledged + window);
  while (transfer.next < Math.min(end, transfer.split?.number ?? end)) {
    const number = transfer.next;
    const checked = chunkAt(io, snapshot, number);
    const split = number < common.head.chunks ? splitChunk(settings, number, checked) : undefined;
    if (split !== undefined) transfer.split = split;
    else io.sessions.send(node, { ...common, number: transfer.next++, checked });
  }
  if (transfer.split === undefined) return;
  for (const piece of nextPieces(settings, transfer, transfer.split)) io.sessions.send(node, { ...common, ...piece });
};

/** A follower reports its progress. Chunks that it already has, even from an earlier leader, aren't sent again. */
export const onInstallSnapshotReply = (s: RaftState, io: RaftIO, from: NodeId, m: InstallSnapshotReply): void => {
  const progress = s.leading?.progress[from];
  if (progress === undefined || progress === null) return;
  progress.isActive = true;
  const { transfer } = progress;
  if (transfer === null) return io.note("from a transfer that is over", from);
  const { head } = transfer.snapshot;
  if (head.lastIncludedIndex !== m.lastIncludedIndex || head.checksum !== m.checksum) return;
  if (m.next > transfer.next) io.mark("goes on with a snapshot where it stopped");
  // The position may fall: a follower starts over after a wrong checksum, or after a late chunk of another snapshot.
  // If the reply is merely late, the next one corrects it.
  transfer.acknowledged = m.next;
  if (m.next > transfer.next) transfer.next = m.next;
  acknowledgePieces(transfer, m.offset ?? 0);
};

/** After this many quorum checks without progress, a transfer is abandoned in favour of a newer snapshot. */
const stalledChecksMax = 10;

/**
 * Counts a quorum check, and returns whether the transfer has stalled for too long while a newer snapshot exists. A
 * transfer to a follower without room forces the leader to keep the old snapshot, and the follower may have room for
 * the newer one.
 */
const isOutdated = (s: RaftState, io: RaftIO, transfer: Transfer): boolean => {
  if (s.keptBytes === undefined) return false;
  const { acknowledged, split, stalled, snapshot } = transfer;
  const position = acknowledged + (split?.acknowledged ?? 0);
  transfer.stalled = { position, checks: stalled?.position === position ? stalled.checks + 1 : 1 };
  return transfer.stalled.checks > stalledChecksMax && snapshot.from !== io.disk.snapshot.value?.from;
};

/** Ends transfers to followers that have been silent since the last check, so that their snapshots can be discarded. */
export const endIdleTransfers = (s: RaftState, io: RaftIO): void => {
  if (s.leading === null) return;
  for (const progress of s.leading.progress) {
    if (progress === null || progress.transfer === null) continue;
    if (progress.isActive && !isOutdated(s, io, progress.transfer)) continue;
    progress.phase = "probe";
    progress.transfer = null;
  }
  forgetOldChunks(s, io);
};
