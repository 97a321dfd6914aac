/*
 * Decides periodically whether a snapshot is worth taking to free disk space. A snapshot frees the log entries that it
 * covers, and the files that only the previous snapshot still needs. It costs its own size in writes. The replica
 * weighs this gain against this cost. When its disk is full, it decides more often and accepts a smaller gain.
 * If only a snapshot can replace a damaged part of the log, the replica takes one whatever the gain.
 */
import type { DiskSpace } from "../../../model/files/disk-space.ts";
import type { StateMeasure } from "../apply/host-options.ts";
import { lacksState } from "./repair.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { snapshotInterval } from "./replica-state.ts";
import { abandonSnapshot, beginSnapshot, maySnapshot, takesCheckpoints } from "./snapshots.ts";
import {
  diskSpaceOf,
  newSpace,
  noticeSpace,
  reportSpace,
  roomForCommands,
  slackBytesOf,
  weighReports,
} from "./space.ts";

/**
 * The number of space checks in one `passMs`, which by default gives one check a second. Checks are at least `countMs`
 * apart. While the disk has plenty of space, only one of these checks may begin a checkpoint.
 */
const checksPerDecision = 15;
/** While an operator waits for space to be freed, the checks run this many times as often. */
const hurryFactor = 50;
/**
 * Other replicas free their logs within this many checks, if they can. So a lack of room that lasts longer is treated
 * as permanent.
 */
const hopefulChecksMax = 5;
/**
 * A replica with little traffic takes a checkpoint after this share of the snapshot interval, so that its next start
 * replays few entries.
 */
const quietShare = 1 / 16;
/** Freeing unused files justifies a checkpoint of up to this many times their size. */
const unusedWorth = 4;
/**
 * The reserve has room for cleaning, which copies the live data out of a file before the file is removed. The room is
 * this share of all files, but at most `cleaningFloorsMax` times `floorBytes`.
 */
const cleaningShare = 1 / 8;
const cleaningFloorsMax = 32;

const setTimer = ({ space }: Replica, io: ReplicaIO, { passMs, countMs }: Settings): void => {
  const checkMs = Math.max(countMs, passMs / checksPerDecision);
  io.timers.space.set(space!.hurry === "no" ? checkMs : checkMs / hurryFactor);
};

/** The periodic space check. It asks the state machine for its sizes, and continues in `onMeasured`. */
export const checkSpace = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  noticeSpace(s, io, settings);
  setTimer(s, io, settings);
  io.machine.measure!();
};

/** Starts the periodic space checks when the replica starts, if the host reports its disk space. */
export const watchSpace = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (io.disk.files.value?.space === undefined) return;
  s.space = newSpace();
  io.log.keepSpace?.(0);
  checkSpace(s, io, settings);
};

/**
 * Handles an operator's request to free space now: speeds up the checks until the work is done or `passMs` has passed.
 */
export const hurry = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.space === undefined) return io.up.spaceFreed!();
  s.space.hurry = "cleaning";
  s.space.hurryUntil = s.space.checks + hurryFactor * checksPerDecision;
  checkSpace(s, io, settings);
};

const endHurry = ({ space }: Replica, io: ReplicaIO): void => {
  if (space!.hurry === "no") return;
  space!.hurry = "no";
  diskSpaceOf(io).compactLog();
  io.up.spaceFreed!();
};

/** Whether the replica has applied few commands since the last decision, but enough since the last snapshot. */
const isQuiet = (s: Replica, { snapshotEvery }: Settings): boolean => {
  const enough = quietShare * snapshotInterval(s, snapshotEvery);
  return s.weight - s.snapshotWeight >= enough && s.weight - s.space!.weightBefore < quietShare * enough;
};

const isWorthwhile = (s: Replica, io: ReplicaIO, settings: Settings, disk: DiskSpace, unusedBytes: number): boolean => {
  const { loggedAt, snapshotBytes, checks, hurry } = s.space!;
  const { floorBytes } = disk;
  const loggedBytes = s.weight > s.snapshotWeight ? disk.loggedBytes - loggedAt : 0;
  if (hurry === "cleaning") return unusedBytes > 0 || loggedBytes >= floorBytes;
  const gainBytes = loggedBytes + unusedWorth * unusedBytes;
  // The log must not use up the reserve, so a snapshot is due once it would free as much as the reserve has to spare.
  if (disk.isLow) return gainBytes >= Math.max(floorBytes, Math.min(slackBytesOf(s, disk), snapshotBytes));
  const isLarge = gainBytes >= Math.max(8 * floorBytes, snapshotBytes);
  if (isLarge && gainBytes >= disk.freeBytes) return true;
  return checks % checksPerDecision === 0 && takesCheckpoints(s, io, settings) && (isLarge || isQuiet(s, settings));
};

const decide = (s: Replica, io: ReplicaIO, settings: Settings, measure: StateMeasure): void => {
  const { unusedBytes, isCleaning, checkpointBytes } = measure;
  const space = s.space!;
  const disk = diskSpaceOf(io);
  if (space.hurry === "cleaning" && isCleaning) return;
  const shrunkBytes = checkpointBytes === null ? 0 : space.peakBytes - checkpointBytes;
  // Count unused files only if some were released since the last snapshot began. Files that the last snapshot did not
  // free are held by a transfer, and another snapshot would not free them either.
  const freedBytes = (s.hasUnusedFiles === true ? unusedBytes : 0) + shrunkBytes;
  const isPossible = s.applied > 0 && !space.isRestoring && !lacksState(s) && maySnapshot(s, io, settings);
  // A snapshot doesn't discard an entry that is not applied yet, so the need may last.
  const isRepair = disk.needsSnapshot === true && space.checks >= (space.repairsFrom ?? 0);
  if (space.hurry !== "saving" && isPossible && (isRepair || isWorthwhile(s, io, settings, disk, freedBytes))) {
    if (isRepair) space.repairsFrom = space.checks + checksPerDecision;
    if (space.hurry === "cleaning") space.hurry = "saving";
    beginSnapshot(s, io, settings, s.applied);
    space.peakBytes = checkpointBytes ?? 0;
    return;
  }
  endHurry(s, io);
};

/** Sizes the reserve, reports the space to the peers, and begins a snapshot if one is worthwhile. */
export const onMeasured = (s: Replica, io: ReplicaIO, settings: Settings, measure: StateMeasure): void => {
  const space = s.space!;
  const disk = diskSpaceOf(io);
  const { checkpointBytes, filesBytes } = measure;
  // Keep the estimate during a snapshot, which has the size that the state had when the snapshot began.
  if (s.takingAt === null && checkpointBytes !== null && takesCheckpoints(s, io, settings))
    space.snapshotBytes = checkpointBytes + space.misjudgedBytes;
  space.peakBytes = Math.max(space.peakBytes, checkpointBytes ?? 0);
  // Reserve room for two snapshots. Deleting all keys first adds about a snapshot's size to the history, and thus to
  // the next checkpoint.
  const bytes = 2 * space.snapshotBytes + Math.min(cleaningShare * filesBytes, cleaningFloorsMax * disk.floorBytes);
  // Don't shrink the reserve while the state is incomplete, during a start, a restore or a repair. The state is then
  // smaller than it will be, and the reserve holds the room for it.
  disk.reserveFor(bytes, s.applied > 0 && !space.isRestoring && !lacksState(s));
  reportSpace(s, io);
  weighReports(s, io, settings);
  space.checks++;
  const hasRoom = roomForCommands(s, io) > 2 * disk.floorBytes;
  space.hopefulChecks =
    hasRoom || (s.takingAt !== null && space.idleChecks === 0)
      ? hopefulChecksMax
      : Math.max(0, space.hopefulChecks - 1);
  if (space.checks > space.hurryUntil) endHurry(s, io);
  if (s.takingAt === null) decide(s, io, settings, measure);
  else if (disk.isLow && space.hurry === "no") {
    space.idleChecks++;
    // Abandon a stalled snapshot. It waits for files that can't be written for lack of space, and meanwhile holds on to
    // files that a compaction could free.
    if (space.idleChecks > checksPerDecision) abandonSnapshot(s, io);
  }
  if (space.checks % checksPerDecision === 0) space.weightBefore = s.weight;
};
