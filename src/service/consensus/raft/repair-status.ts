import type { RaftIO, RaftState } from "./raft-state.ts";
import type { LogIndex, Repair } from "./replicated-log.ts";

const repairOf = ({ doubt, damage }: RaftState): Repair | null => {
  if (doubt?.isCertain === true) return "log";
  if (damage !== undefined) return "files";
  return doubt === undefined ? null : "last write";
};

export const sayRepair = (s: RaftState, io: RaftIO): void => io.up.repairing?.(repairOf(s));

/**
 * Whether the snapshot and committed entries may be indicated to the user. A server with damaged files indicates them
 * only while it leads, and it stays leader only if no voter has intact files. As a follower it applies nothing, because
 * the leader's snapshot could otherwise set its state back.
 */
export const mayUseState = ({ damage, leading }: RaftState): boolean =>
  damage === undefined || (damage.isUsable && leading !== null);

/** The index of the oldest snapshot that can replace the damaged files of this follower. */
export const snapshotNeeded = (s: RaftState): LogIndex => Math.max(s.lastApplied, s.lastIncludedIndex);
