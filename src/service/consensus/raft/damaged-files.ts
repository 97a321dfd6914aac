/*
 * The files of a snapshot hold committed data only. A server whose files are damaged still has its log, so it votes and
 * acknowledges as before. It asks the leader for an entire snapshot, because the layout of the files differs between
 * servers.
 *
 * Such a server may have to become leader, if no other server has the latest entries. It then replicates those entries,
 * and hands the leadership over to a voter with better files.
 */
import { knownDamage } from "../../../model/files/checked-file.ts";
import { beginLeadershipTransfer, bestSuccessor } from "./leadership-transfer.ts";
import { configurationOfServer } from "./log.ts";
import type { AppendEntriesReply } from "./messages.ts";
import { probe } from "./progress.ts";
import type { Settings } from "./raft-options.ts";
import type { Leading, Progress, RaftIO, RaftState } from "./raft-state.ts";
import { snapshotNeeded } from "./repair-status.ts";
import { filesOf } from "./snapshot-files.ts";
import { beginTransfer } from "./snapshot-sending.ts";

/**
 * Looks for damage to the snapshot's files at the start, before any file is changed. Ends the process if the files are
 * unusable and no other server has a copy.
 */
export const findDamage = (s: RaftState, io: RaftIO, { repairs, isSurvivor }: Settings): void => {
  const store = io.disk.files.value;
  const files = filesOf(io.disk.snapshot.value);
  if (store === null || files === undefined || repairs === null) return;
  const found = files.heads.flatMap((head) => knownDamage(store, files.folder, head) ?? []);
  const damage = found.find(({ isRepeated }) => isRepeated) ?? found[0];
  if (damage === undefined) return;
  const { voters, votersOutgoing } = configurationOfServer(s);
  // A server that has lost entries may have an outdated configuration, so it can't be sure that it is the only voter.
  const isAlone = s.doubt?.isCertain !== true && [...voters, ...votersOutgoing].every((node) => node === io.self);
  if (damage.isRepeated && (isAlone || isSurvivor)) store.damaged(damage.name, damage.offset);
  for (const { name, offset } of found) store.reportDamage?.(name, offset);
  io.mark("has damaged files");
  s.damage = { file: damage.name, isUsable: !damage.isRepeated };
};

type RepairRequest = Pick<AppendEntriesReply, "needsSnapshot" | "lacksFiles">;

/** The fields with which a follower with damaged files asks for a snapshot. It adds them to its successful replies. */
export const repairRequest = (s: RaftState): RepairRequest | undefined =>
  s.damage !== undefined
    ? { needsSnapshot: snapshotNeeded(s), ...(!s.damage.isUsable && { lacksFiles: true }) }
    : undefined;

/** Records what a successful reply says about the follower's files. */
export const onRepairRequest = (progress: Progress, { needsSnapshot, lacksFiles }: RepairRequest): void => {
  if (needsSnapshot !== undefined) {
    progress.needsSnapshot = needsSnapshot;
    progress.lacksFiles = lacksFiles === true;
  } else if (progress.needsSnapshot !== undefined) {
    delete progress.needsSnapshot;
    // The files are repaired, so end the transfer here. Waiting for the follower to confirm the snapshot would not work
    // if its log already reaches beyond the snapshot.
    if (progress.phase === "snapshot") probe(progress, progress.matchIndex + 1);
  }
};

/**
 * Hands the leadership over to a voter with better files. The leader takes no proposals during a handover, so it
 * chooses only a voter that is answering and keeping up. Otherwise it would choose a voter that is paused, or has no
 * room for entries, again after each timeout.
 */
const leaveForBetterFiles = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  const { commitBefore = s.commitIndex } = leading;
  leading.commitBefore = s.commitIndex;
  if (leading.transfer !== null || leading.change !== null) return;
  const { voters } = configurationOfServer(s);
  const isFit = ({ node, phase, isActive, matchIndex }: Progress): boolean =>
    voters.includes(node) && phase === "replicate" && isActive && matchIndex >= commitBefore;
  const whole = bestSuccessor(s, leading, (one) => isFit(one) && one.needsSnapshot === undefined);
  // If no voter has intact files, a voter with damaged but usable files is still better than a leader with unusable
  // ones.
  const to = whole ?? bestSuccessor(s, leading, (one) => !s.damage!.isUsable && isFit(one) && one.lacksFiles === false);
  if (to === null) return;
  io.mark("hands over because its files are damaged");
  beginLeadershipTransfer(s, io, settings, leading, null, to);
};

/**
 * Whether a follower is receiving a snapshot, so that other repairs must wait. Two kinds of transfer don't count, since
 * they may never complete. A transfer to a follower without room stalls. A transfer to a follower that is down starts
 * over after each quorum check, and is then neither marked as a repair nor acknowledged.
 */
const isReceiving = (progress: Progress | null): boolean => {
  const { isRepair = false, acknowledged = 0, stalled } = progress?.transfer ?? {};
  return (isRepair || acknowledged > 0) && (stalled?.checks ?? 0) <= 1;
};

/**
 * Sends a snapshot to a follower with damaged files. A follower gets no entries during a transfer, so only one follower
 * is repaired at a time, and the others keep committing.
 */
const repairFollower = (s: RaftState, io: RaftIO, { progress: all }: Leading): void => {
  if (all.some(isReceiving)) return;
  const progress = all.find((one) => one?.phase === "replicate" && one.needsSnapshot !== undefined);
  if (progress === undefined || progress === null) return;
  if (s.lastIncludedIndex < progress.needsSnapshot!) return io.up.snapshotWanted?.();
  io.mark("replaces the damaged files of a follower");
  beginTransfer(s, io, progress);
  if (progress.transfer !== null) progress.transfer.isRepair = true;
};

/**
 * Called with each heartbeat. A leader with intact files repairs a follower. A leader with damaged files hands over.
 */
export const repairFiles = (s: RaftState, io: RaftIO, settings: Settings): void => {
  if (s.leading === null) return;
  if (s.damage === undefined) repairFollower(s, io, s.leading);
  else leaveForBetterFiles(s, io, settings, s.leading);
};
