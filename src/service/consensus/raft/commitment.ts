import { assert } from "../../../model/index.ts";
import { lastLogIndex } from "./log.ts";
import { onCommitted } from "./membership.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import { answerReads } from "./read-index.ts";
import { mayUseState } from "./repair-status.ts";
import type { LogIndex } from "./replicated-log.ts";
import { awaitsFiles } from "./snapshot-files.ts";

/**
 * Indicates committed entries to the user in order, up to the limit per step. The rest follows in later steps: after a
 * restart there may be a million, and one long step would block everything else.
 */
export const applyCommitted = (
  s: RaftState,
  io: RaftIO,
  { appliedPerStepMax, appliedBytesPerStepMax, bytesOf, rules }: Settings,
): void => {
  if (s.handover !== null || !mayUseState(s) || awaitsFiles(io)) return;
  const { entries } = io.disk;
  const committed = rules.mayApply(s.commitIndex, lastLogIndex(io));
  assert(s.lastApplied <= committed, "only committed entries are applied");
  assert(s.lastApplied >= s.lastIncludedIndex, "entries are applied only after the snapshot that precedes them");
  let end = Math.min(committed, s.lastApplied + appliedPerStepMax);
  let bytes = 0;
  for (let index = s.lastApplied + 1; index <= end; index++) {
    const entry = entries.at(index);
    const command = entry.kind === "command" ? entry.command : null;
    const size = entry.kind === "command" ? bytesOf(command) : 0;
    if (s.leading !== null) s.leading.tailBytes -= size;
    io.up.committed(index, entry.term, command);
    bytes += size;
    if (bytes >= appliedBytesPerStepMax) end = index;
  }
  if (s.appliedBytes !== undefined) s.appliedBytes += bytes;
  if (end > s.lastApplied) s.lastApplied = rules.appliedAfterPage(end, committed);
  if (s.lastApplied < committed) {
    io.mark("applies in more than one step");
    io.timers.apply.set(0);
  }
  answerReads(s, io, rules);
};

/**
 * Whether so many committed entries wait to be applied that applying them now would delay the write of newly received
 * entries.
 */
const isLong = (
  s: RaftState,
  io: RaftIO,
  { appliedBeforeStoreBytesMax, bytesOf }: Settings,
  committed: LogIndex,
): boolean => {
  let bytes = 0;
  for (let index = s.lastApplied + 1; index <= Math.min(committed, lastLogIndex(io)); index++) {
    const entry = io.disk.entries.at(index);
    if (entry.kind === "command") bytes += bytesOf(entry.command);
    if (bytes > appliedBeforeStoreBytesMax) return true;
  }
  return false;
};

const setCommitIndex = (s: RaftState, io: RaftIO, index: LogIndex): void => {
  assert(index >= s.commitIndex, "the commit index never decreases");
  assert(index <= lastLogIndex(io), "the commit index lies within the log");
  s.commitIndex = index;
};

/** The commit index advanced with a message that also brought entries. A long backlog is applied in a separate step. */
export const advanceCommitWithEntries = (s: RaftState, io: RaftIO, settings: Settings, index: LogIndex): void => {
  if (s.handover !== null || !isLong(s, io, settings, index)) return advanceCommit(s, io, settings, index);
  setCommitIndex(s, io, index);
  io.timers.apply.set(0);
};

/** Raises the commit index, and applies the newly committed entries. */
export const advanceCommit = (s: RaftState, io: RaftIO, settings: Settings, index: LogIndex): void => {
  setCommitIndex(s, io, index);
  applyCommitted(s, io, settings);
  if (s.leading !== null) onCommitted(s, io, settings, s.leading);
};
