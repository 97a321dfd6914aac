import type { LocalFiles } from "../../../model/files/checked-file.ts";
import type { NodeId } from "../../../model/index.ts";
import { membersOf } from "../../consensus/raft/configuration.ts";
import type { SnapshotChunk } from "../apply/service-snapshot.ts";
import type { Entry } from "../entry.ts";
import { keepsFilesFeature } from "../entry.ts";
import { plainBytes } from "../plain-bytes.ts";
import { endRestores } from "./operations.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { snapshotInterval, weightOf } from "./replica-state.ts";
import { diskSpaceOf } from "./space.ts";
import { adoptUrls } from "./url-records.ts";

/**
 * Opens the state machine's files when the replica starts, if the log supports files. A log without that support could
 * neither commit nor remove them.
 */
export const openFiles = (io: ReplicaIO): void => {
  if (io.log.sweepFiles === undefined) return;
  io.log.sweepFiles();
  io.machine.openFiles!();
};

/** Whether a member is known to run a version of the state machine without files, which can't restore a checkpoint. */
const hasMemberWithoutFiles = ({ configuration, features }: Replica, self: NodeId): boolean =>
  membersOf(configuration).some(
    (member) => member !== self && features.get(member)?.includes(keepsFilesFeature) === false,
  );

/**
 * Whether snapshots are checkpoints, which refer to files instead of copying them. After its first checkpoint, a replica
 * can't go back to copies.
 */
export const takesCheckpoints = (s: Replica, io: ReplicaIO, { keepsFiles }: Settings): boolean =>
  keepsFiles && io.log.sweepFiles !== undefined && (s.hasCheckpoint === true || !hasMemberWithoutFiles(s, io.self));

/**
 * For every `bytesPerCommand` bytes of its commands, an entry counts as one more command towards the next checkpoint.
 * This bounds the log's size. The extra checkpoints are affordable, because the cost of a checkpoint doesn't depend on
 * the size of the commands.
 */
const bytesPerCommand = 1_024;

const bytesOf = (entry: Entry): number => {
  if (entry.kind === "decision") return entry.bytes;
  return entry.kind === "execute" ? entry.runs.reduce((sum, { commands }) => sum + commands.length, 0) : 0;
};

/** Other snapshots copy the whole state, so they wait until the log is several times as large, and worth the trouble. */
const logsPerSnapshot = 4;
const appliedBytesMin = 16_777_216;

const isLogLarge = ({ appliedBytes, snapshotBytes }: Replica): boolean =>
  appliedBytes >= Math.max(appliedBytesMin, logsPerSnapshot * snapshotBytes);

/**
 * Whether the disk has room for the rest of a snapshot, and for the unwritten file data that the snapshot waits for.
 */
const snapshotFits = ({ space }: Replica, io: ReplicaIO, { rules }: Settings): boolean => {
  if (space === undefined || !rules.checksRoomForSnapshot()) return true;
  const { freeBytes, reserveBytes, unwrittenBytes, floorBytes } = diskSpaceOf(io);
  return space.snapshotBytes - space.slicedBytes <= freeBytes + reserveBytes - unwrittenBytes - floorBytes;
};

/** Whether a snapshot may begin: it fits on the disk, and no snapshot has just failed. */
export const maySnapshot = (s: Replica, io: ReplicaIO, settings: Settings): boolean =>
  s.snapshotRetry?.isWaiting !== true && snapshotFits(s, io, settings);

/** Passes files that the state machine has released to the log, which removes them once no snapshot needs them. */
export const onUnusedFiles = (s: Replica, io: ReplicaIO, names: readonly string[]): void => {
  s.hasUnusedFiles = true;
  io.log.dropFiles!(names);
};

export const beginSnapshot = (s: Replica, io: ReplicaIO, settings: Settings, index: number): void => {
  io.mark("a snapshot");
  // More entries may be applied before the snapshot starts, so its first chunk corrects this index.
  s.takingAt = index;
  s.snapshotWeight = s.weight;
  s.appliedBytes = 0;
  delete s.hasUnusedFiles;
  if (s.space !== undefined) {
    s.space.idleChecks = 0;
    s.space.peakBytes = 0;
  }
  if (takesCheckpoints(s, io, settings)) io.machine.snapshot(true);
  else io.machine.snapshot();
  io.timers.slice.set(0);
};

/** Abandons the snapshot in progress. The space that it would have freed counts as a gain of the next snapshot. */
export const abandonSnapshot = (s: Replica, io: ReplicaIO): void => {
  s.takingAt = null;
  s.snapshotWeight--;
  s.hasUnusedFiles = true;
  if (s.space !== undefined) s.space.slicedBytes = 0;
  io.machine.dropSnapshot!();
  io.log.dropSnapshot?.();
};

/** Counts an applied entry, and starts a snapshot if one is due. */
export const countEntry = (s: Replica, io: ReplicaIO, settings: Settings, index: number, entry: Entry): void => {
  const isCheckpoint = takesCheckpoints(s, io, settings);
  s.weight += Math.max(weightOf(entry), isCheckpoint ? Math.floor(bytesOf(entry) / bytesPerCommand) : 0);
  if (!isCheckpoint) s.appliedBytes += bytesOf(entry);
  const isDue = s.weight - s.snapshotWeight >= snapshotInterval(s, settings.snapshotEvery) || isLogLarge(s);
  if (isDue && s.takingAt === null && maySnapshot(s, io, settings)) beginSnapshot(s, io, settings, index);
};

/** Starts a snapshot, unless one is in progress, the last one is up to date, or the disk has no room. */
export const snapshotNow = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.takingAt === null && s.applied > s.snapshotAt && maySnapshot(s, io, settings))
    beginSnapshot(s, io, settings, s.applied);
};

/** Starts a snapshot in place of one that is in progress or has failed. */
export const snapshotAgain = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.takingAt !== null) abandonSnapshot(s, io);
  delete s.snapshotRetry;
  snapshotNow(s, io, settings);
};

const retryMsMin = 1_000;
const retryMsMax = 60_000;

/** The delay before a state that could not be saved is tried again. */
export const nextRetryDelayMs = (lastDelayMs: number | undefined): number =>
  lastDelayMs === undefined ? retryMsMin : Math.min(2 * lastDelayMs, retryMsMax);

/** The state can't be saved. The replica keeps its log, and tries again, since a later command may repair the state. */
export const onSnapshotFailed = (s: Replica, io: ReplicaIO): void => {
  abandonSnapshot(s, io);
  const delayMs = nextRetryDelayMs(s.snapshotRetry?.delayMs);
  s.snapshotRetry = { delayMs, isWaiting: true };
  io.timers.retrySnapshot.set(delayMs);
  if (s.isStopping === true) io.up.stopPrepared!();
};

export const retrySnapshot = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.snapshotRetry === undefined) return;
  s.snapshotRetry.isWaiting = false;
  snapshotNow(s, io, settings);
};

/** Replaying fewer commands than this takes less time than starting a process, so a checkpoint would gain little. */
const commandsBeforeStopMin = 10_000;

/** Takes a checkpoint if the next start would otherwise replay many commands. */
export const prepareStop = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  const isWorthIt = s.takingAt !== null || s.weight - s.snapshotWeight >= commandsBeforeStopMin;
  if (!isWorthIt || !takesCheckpoints(s, io, settings) || !maySnapshot(s, io, settings)) return io.up.stopPrepared!();
  s.isStopping = true;
  if (s.takingAt === null) beginSnapshot(s, io, settings, s.applied);
};

/** Adds up the chunks of a snapshot that is being saved or restored, to estimate the size of the next snapshot. */
const countChunk = (s: Replica, number: number, chunk: SnapshotChunk, isLast: boolean): void => {
  const { space } = s;
  s.snapshotBytes = (number === 0 ? 0 : s.snapshotBytes) + plainBytes(chunk);
  if (space === undefined) return;
  space.idleChecks = 0;
  space.slicedBytes = s.snapshotBytes;
  const excessBytes = space.slicedBytes - space.snapshotBytes;
  space.misjudgedBytes = isLast ? 0 : space.misjudgedBytes + Math.max(0, excessBytes);
  space.snapshotBytes = isLast ? space.slicedBytes : Math.max(space.snapshotBytes, space.slicedBytes);
  if (isLast) space.slicedBytes = 0;
};

/** Passes a chunk of the new snapshot to the log, and schedules the next one. */
export const onSliced = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  index: number,
  number: number,
  chunk: SnapshotChunk,
  isLast: boolean,
  files?: LocalFiles,
): void => {
  if (s.takingAt === null) return io.note("the slice of a snapshot that was given up", index);
  const disk = s.space && diskSpaceOf(io);
  countChunk(s, number, chunk, isLast);
  // The snapshot is larger than expected, or the disk has filled meanwhile.
  const isTooLarge = disk?.isLow === true && disk.reserveBytes - plainBytes(chunk) < disk.floorBytes;
  if (isTooLarge && settings.rules.checksRoomForSnapshot()) return abandonSnapshot(s, io);
  s.takingAt = index;
  s.chunks = number + 1;
  if (files !== undefined) s.hasCheckpoint = true;
  if (files === undefined) io.log.saveSnapshot(index, number, chunk, isLast);
  else io.log.saveWithFiles!(index, number, chunk, files);
  if (isLast) return;
  // On a full disk, wait until this chunk is durable, so that each batch of the write-ahead log has only one chunk.
  // Such a batch fits into the margin at the end of a spare file.
  if (disk?.isLow === true) io.whenDurable.chunk();
  else io.timers.slice.set(0);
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
  delete s.snapshotRetry;
  // No snapshot may begin during the restore.
  s.snapshotWeight = s.weight;
  s.appliedBytes = 0;
  countChunk(s, number, chunk, isLast);
  if (s.space !== undefined) s.space.isRestoring = true;
  if (chunk.kind === "service") s.timeline = chunk.timeline ?? null;
  if (chunk.kind === "service" && chunk.urls !== undefined) adoptUrls(s, io, chunk.urls);
  s.chunks = number + 1;
  if (isLast) s.commit = Math.max(s.commit, index);
  if (files === undefined) io.machine.restore(index, number, chunk, isLast);
  else io.machine.restoreWithFiles!(index, chunk, files);
};

export const onSnapshotSaved = (s: Replica, io: ReplicaIO, index: number): void => {
  s.snapshotAt = Math.max(s.snapshotAt, index);
  if (s.takingAt === index) s.takingAt = null;
  delete s.snapshotRetry;
  if (s.space !== undefined) {
    const disk = diskSpaceOf(io);
    s.space.loggedAt = disk.loggedBytes;
    if (disk.freeBytes < Number.POSITIVE_INFINITY) disk.compactLog();
  }
  if (s.isStopping === true) io.up.stopPrepared!();
};

/** The state machine has restored a snapshot. */
export const onRestored = (s: Replica, io: ReplicaIO, index: number, timeMs: number): void => {
  // An entry that was being applied in several steps may have ended just before the restore, and started a snapshot.
  // The restore has cancelled that snapshot.
  s.takingAt = null;
  s.applied = Math.max(s.applied, index);
  s.snapshotAt = index;
  if (s.space !== undefined) s.space.isRestoring = false;
  s.snapshotWeight = s.weight;
  s.timeMs = Math.max(s.timeMs, timeMs);
  s.carriedMs = s.timeMs;
  s.committedMs = Math.max(s.committedMs, timeMs);
  s.executedMs = s.committedMs;
  endRestores(s, io);
};
