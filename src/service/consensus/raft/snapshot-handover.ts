import { assert } from "../../../model/index.ts";
import { applyCommitted } from "./commitment.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import { mayUseState } from "./repair-status.ts";
import { awaitsFiles, filesOf } from "./snapshot-files.ts";
import { checksumOf } from "./snapshot-store.ts";

/** Starts to indicate the snapshot on disk to the user, from its first chunk. */
export const beginHandover = (s: RaftState, io: RaftIO): void => {
  s.handover = 0;
  io.timers.apply.set(0);
};

/**
 * Indicates the next chunk or the next entries, each in a separate step, so that a host can do other work in between.
 */
export const handOn = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { snapshot, chunks } = io.disk;
  if (s.handover === null || snapshot.value === null) return applyCommitted(s, io, settings);
  if (!mayUseState(s) || awaitsFiles(io)) return;
  const { head, from } = snapshot.value;
  const number = s.handover;
  const { chunk, checksum } = chunks.at(from + number);
  assert(checksumOf(chunk) === checksum, `chunk ${number} of the snapshot at ${head.lastIncludedIndex} is damaged`);
  const isLast = number + 1 === head.chunks;
  s.handover = isLast ? null : number + 1;
  const files = number === 0 ? filesOf(snapshot.value) : undefined;
  if (files === undefined) io.up.restored(head.lastIncludedIndex, number, chunk, isLast);
  else io.up.restoredWithFiles!(head.lastIncludedIndex, chunk, isLast, files);
  if (isLast) s.lastApplied = head.lastIncludedIndex;
  io.timers.apply.set(0);
};
