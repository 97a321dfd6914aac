/*
 * Computes how much a replica may still write. Ordinary commands need a majority whose disks have space. Without such a
 * majority, the replicas spend their reserves on commands that keep the service alive or make its state smaller. They
 * always keep room for a snapshot, because only a snapshot lets the log reuse its space.
 */

import type { DiskSpace } from "../../../model/files/disk-space.ts";
import { equal, type NodeId } from "../../../model/index.ts";
import { membersOf } from "../../consensus/raft/configuration.ts";
import { raftRules } from "../../consensus/raft/raft-rules.ts";
import type { SpaceReport } from "./forwarding.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { setDiskSpace } from "./replica-state.ts";

/** Stands for unlimited space, since states and messages can't contain `Infinity`. */
const ample = Number.MAX_SAFE_INTEGER;

const withSpace: SpaceReport = { isLow: false, spareBytes: ample, logBytes: ample };
const unreachable: SpaceReport = { isLow: true, spareBytes: -ample, logBytes: -ample };

export const diskSpaceOf = (io: ReplicaIO): DiskSpace => io.disk.files.value!.space!;

/** The part of the reserve that is kept for elections, and for the next snapshot or the rest of the one in progress. */
const keptBytesOf = ({ space }: Replica, { floorBytes }: DiskSpace): number =>
  2 * floorBytes + Math.max(0, space!.snapshotBytes - space!.slicedBytes);

/** The bytes of this replica's reserve that commands may use: what remains beside `keptBytesOf` and unwritten files. */
const spareBytesOf = (s: Replica, disk: DiskSpace): number => {
  if (disk.freeBytes === Number.POSITIVE_INFINITY) return ample;
  const spareBytes = disk.reserveBytes - disk.unwrittenBytes - keptBytesOf(s, disk);
  // A reserve that is still being allocated looks too small, but then the disk itself has the space.
  return disk.isLow ? spareBytes : Math.max(spareBytes, 8 * disk.floorBytes);
};

/**
 * The spare bytes that remain after setting aside room to delete all keys, which adds about a checkpoint's size to the
 * history.
 */
export const slackBytesOf = (s: Replica, disk: DiskSpace): number => spareBytesOf(s, disk) - s.space!.snapshotBytes;

const logBytesOf = ({ isLow, reserveBytes, floorBytes }: DiskSpace): number =>
  isLow ? reserveBytes - floorBytes : ample;

/** A connected replica that sends no report has space. */
const reportOf = ({ space, forwarding }: Replica, node: NodeId): SpaceReport =>
  space!.reports.get(node) ?? (forwarding.ready.includes(node) ? withSpace : unreachable);

/**
 * Derives from the voters' reports how much space a majority has, and how much of its own reserve this replica keeps as
 * a follower. Called whenever the reports or the voters change.
 */
export const weighReports = (s: Replica, io: ReplicaIO, { rules }: Settings): void => {
  const { space, configuration } = s;
  if (space === undefined || configuration.voters.length === 0) return;
  const ofMajority = (own: number, amountOf: (report: SpaceReport) => number): number =>
    raftRules.heldByQuorum(configuration, (node) => (node === io.self ? own : amountOf(reportOf(s, node))));
  // Unreachable voters alone must not look like a lack of space, so a majority is low only if some peer reports a full
  // disk.
  const hasReports = rules.countsSpaceOfFollowers() && space.reports.size > 0;
  const isAnyLow = hasReports && [...space.reports.values()].some(({ isLow }) => isLow);
  space.isMajorityLow = isAnyLow && ofMajority(1, ({ isLow }) => Number(!isLow)) === 0;
  space.majoritySpareBytes = hasReports ? ofMajority(ample, ({ spareBytes }) => spareBytes) : ample;
  if (space.majoritySpareBytes === -ample && !isAnyLow) space.majoritySpareBytes = ample;
  space.majorityLogBytes = isAnyLow ? ofMajority(ample, ({ logBytes }) => logBytes) : ample;
  // If the other voters form a majority with spare room, this follower keeps the room for its next snapshot, and may
  // fall behind. If the majority needs this follower, it spends that room on entries, so that reads continue.
  const isNeeded = ofMajority(0, ({ spareBytes }) => Number(spareBytes > 0)) === 0;
  // If the other voters form a majority with free space, ordinary writes continue, and a full follower can't keep up
  // for long. It keeps extra room for a small snapshot, so that it can receive the state after a large deletion.
  const disk = diskSpaceOf(io);
  const moreBytes = ofMajority(0, ({ isLow }) => Number(!isLow)) * 6 * disk.floorBytes;
  io.log.keepSpace?.(isNeeded ? 0 : keptBytesOf(s, disk) + moreBytes);
};

/**
 * Sends this disk's space to each member for which the report has changed. Without a report, a peer assumes ample
 * space.
 */
export const reportSpace = (s: Replica, io: ReplicaIO): void => {
  const { space, configuration } = s;
  if (space === undefined) return;
  const disk = diskSpaceOf(io);
  const report = { isLow: s.isFull, spareBytes: spareBytesOf(s, disk), logBytes: logBytesOf(disk) };
  for (const peer of membersOf(configuration)) {
    if (peer === io.self) continue;
    if (equal(report, space.reported.get(peer) ?? withSpace)) continue;
    space.reported.set(peer, report);
    io.forwards.send(peer, { kind: "space", ...report });
  }
};

/** Records whether the disk has space, and passes a change on to the log and the peers. */
export const onDiskSpace = (s: Replica, io: ReplicaIO, settings: Settings, hasSpace: boolean): void => {
  if (s.space !== undefined && s.isFull !== hasSpace) return;
  setDiskSpace(s, io.log, hasSpace);
  reportSpace(s, io);
  weighReports(s, io, settings);
};

/** Notices that the disk has become full or has space again, even if the host has sent no `takeCommands` request. */
export const noticeSpace = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.space === undefined || s.space.isLow === diskSpaceOf(io).isLow) return;
  s.space.isLow = !s.space.isLow;
  onDiskSpace(s, io, settings, !s.space.isLow);
};

/** Sends the report again when a session with a peer opens, because the peer forgets reports when a session ends. */
export const onSpacePeer = (s: Replica, io: ReplicaIO, peer: NodeId): void => {
  s.space?.reported.delete(peer);
  reportSpace(s, io);
};

/** Records a peer's report. A null report means that the session has ended, and removes the peer's last report. */
export const onSpaceReport = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  peer: NodeId,
  report: SpaceReport | null,
): void => {
  if (report === null || (!report.isLow && report.spareBytes === ample)) s.space?.reports.delete(peer);
  else s.space?.reports.set(peer, { isLow: report.isLow, spareBytes: report.spareBytes, logBytes: report.logBytes });
  weighReports(s, io, settings);
};

/** Whether this leader refuses ordinary commands. */
export const lacksSpace = ({ isFull, space }: Replica): boolean => isFull || space?.isMajorityLow === true;

/** The bytes that this leader and a majority can take from their reserves. */
export const roomForCommands = (s: Replica, io: ReplicaIO): number =>
  s.space === undefined ? 0 : Math.min(spareBytesOf(s, diskSpaceOf(io)), s.space.majoritySpareBytes);

/** The bytes that the logs of this leader and a majority can take, without regard to the next snapshot. */
export const roomInLogs = ({ space }: Replica, io: ReplicaIO): number =>
  space === undefined ? 0 : Math.min(logBytesOf(diskSpaceOf(io)), space.majorityLogBytes);

/**
 * Whether there is room to open a session. That may use the room that is kept for a snapshot, because without a session
 * a client can't even send a command and learn that the disk is full.
 */
export const hasRoomForSession = (s: Replica, io: ReplicaIO): boolean =>
  s.space === undefined || !lacksSpace(s) || roomInLogs(s, io) > 0;

/** Whether there is room for a decision, whose size says little about that of its commands. */
export const hasRoomForDecision = (s: Replica, io: ReplicaIO, bytes: number): boolean => {
  if (s.space === undefined) return true;
  return bytes <= (lacksSpace(s) ? roomInLogs(s, io) : diskSpaceOf(io).freeBytes + roomForCommands(s, io));
};

/**
 * Whether the reserves have no room even for lease renewals. The service time then stops, as it does without a leader.
 */
export const isReserveSpent = (s: Replica, io: ReplicaIO): boolean =>
  s.space !== undefined && lacksSpace(s) && roomForCommands(s, io) <= 0;

/**
 * The bytes of commands that this leader may have in flight. If a disk fills up, these bytes come out of its reserve,
 * and must leave enough of the reserve for a large deletion.
 */
export const inFlightBytesMax = (s: Replica, io: ReplicaIO): number => {
  if (s.space === undefined) return Number.POSITIVE_INFINITY;
  let roomBytes = roomForCommands(s, io);
  if (lacksSpace(s)) return roomBytes;
  // Only followers whose disks are not yet full limit the bytes in flight. Such a follower will already have accepted
  // those commands when its disk fills, so they must fit into its spare bytes. A follower whose disk is already full
  // protects its reserve itself.
  for (const { isLow, spareBytes } of s.space.reports.values()) if (!isLow) roomBytes = Math.min(roomBytes, spareBytes);
  return roomBytes === ample ? Number.POSITIVE_INFINITY : (roomBytes - s.space.snapshotBytes) / 2;
};

export const newSpace = (): NonNullable<Replica["space"]> => ({
  isLow: false,
  isBehind: false,
  reported: new Map(),
  reports: new Map(),
  isMajorityLow: false,
  majoritySpareBytes: ample,
  majorityLogBytes: ample,
  snapshotBytes: 0,
  slicedBytes: 0,
  misjudgedBytes: 0,
  peakBytes: 0,
  loggedAt: 0,
  checks: 0,
  weightBefore: 0,
  idleChecks: 0,
  hopefulChecks: 0,
  isRestoring: false,
  hurry: "no",
  hurryUntil: 0,
});
