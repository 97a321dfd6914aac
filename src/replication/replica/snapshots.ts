import type { LocalFiles } from "../../model/files/checked-file.ts";
import type { SnapshotChunk } from "../apply/service-snapshot.ts";
import type { Entry } from "../entry.ts";
import { checkpointsFeature } from "../entry.ts";
import { endRestores } from "./operations.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { everyMemberKnows, snapshotInterval, weightOf } from "./replica-state.ts";

/** At the start. Only a log that supports files can commit and remove them. */
export const openFiles = (io: ReplicaIO): void => {
  if (io.log.sweepFiles === undefined) return;
  io.log.sweepFiles();
  io.machine.openFiles!();
};

/** After the first checkpoint there is no way back, so a member that is out of reach no longer matters. */
const takesCheckpoints = (s: Replica, io: ReplicaIO, { checkpoints }: Settings): boolean =>
  checkpoints !== undefined &&
  (checkpoints === "always" || s.hasCheckpoint === true || everyMemberKnows(s, io.self, checkpointsFeature));

/** Counts an applied entry, and starts a snapshot if one is due. */
export const countEntry = (s: Replica, io: ReplicaIO, settings: Settings, index: number, entry: Entry): void => {
  s.weight += weightOf(entry);
  if (s.takingAt !== null || s.weight - s.snapshotWeight < snapshotInterval(s, settings.snapshotEvery)) return;
  io.mark("a snapshot");
  // More entries may be applied before the snapshot starts, so its first chunk corrects this index.
  s.takingAt = index;
  s.snapshotWeight = s.weight;
  if (takesCheckpoints(s, io, settings)) io.machine.snapshot(true);
  else io.machine.snapshot();
  io.timers.slice.set(0);
};

/** Passes a chunk of the new snapshot to the log, and schedules the next one. */
export const onSliced = (
  s: Replica,
  io: ReplicaIO,
  index: number,
  number: number,
  chunk: SnapshotChunk,
  isLast: boolean,
  files?: LocalFiles,
): void => {
  if (s.takingAt === null) return io.note("the slice of a snapshot that was given up", index);
  s.takingAt = index;
  s.chunks = number + 1;
  if (files !== undefined) s.hasCheckpoint = true;
  if (files === undefined) io.log.saveSnapshot(index, number, chunk, isLast);
  else io.log.saveWithFiles!(index, number, chunk, files);
  if (!isLast) io.timers.slice.set(0);
};

/** Passes a chunk of a snapshot from the log to the state machine, which restores it. */
export const onSnapshotChunk = (
  s: Replica,
  io: ReplicaIO,
  index: number,
  number: number,
  chunk: SnapshotChunk,
  isLast: boolean,
  files?: LocalFiles,
): void => {
  if (files !== undefined) s.hasCheckpoint = true;
  if (number === 0) s.takingAt = null;
  if (chunk.kind === "service") s.timeline = chunk.timeline ?? null;
  s.chunks = number + 1;
  if (isLast) s.commit = Math.max(s.commit, index);
  if (files === undefined) io.machine.restore(index, number, chunk, isLast);
  else io.machine.restoreWithFiles!(index, chunk, files);
};

export const onSnapshotSaved = (s: Replica, index: number): void => {
  s.snapshotAt = Math.max(s.snapshotAt, index);
  if (s.takingAt === index) s.takingAt = null;
};

/** The state machine has restored a snapshot. */
export const onRestored = (s: Replica, io: ReplicaIO, index: number, timeMs: number): void => {
  s.applied = index;
  s.snapshotAt = index;
  s.snapshotWeight = s.weight;
  s.timeMs = Math.max(s.timeMs, timeMs);
  s.carriedMs = s.timeMs;
  s.committedMs = timeMs;
  endRestores(s, io);
};
