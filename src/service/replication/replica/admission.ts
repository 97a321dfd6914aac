import { type CommandRun, commandsOf } from "../entry.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import type { Sent } from "./replica-state.ts";
import { refuseRun, replyEnds } from "./replies.ts";
import {
  diskSpaceOf,
  inFlightBytesMax,
  lacksSpace,
  noticeSpace,
  roomForCommands,
  roomInLogs,
  slackBytesOf,
} from "./space.ts";

/** The disk space that a command needs in addition to its encoded bytes. */
const commandBytes = 64;

/** A command is written twice: to the log, and to the files of the state machine. */
const costOf = ({ commands, count }: CommandRun): number => 2 * commands.length + count * commandBytes;

/**
 * Applies `test` to each command of a batch. The commands are untrusted and `test` is user code, so either may throw.
 * The result is then empty.
 */
const testEach = (run: CommandRun, test: (command: unknown) => boolean): readonly boolean[] => {
  try {
    return commandsOf(run)?.map(test) ?? [];
  } catch {
    return [];
  }
};

/**
 * Whether a large batch of commands must wait for a snapshot that is due. Renewals and single deletions never wait,
 * since they are small.
 */
const outrunsSnapshot = (s: Replica, io: ReplicaIO, run: CommandRun): boolean => {
  const disk = diskSpaceOf(io);
  if (!disk.isLow || costOf(run) <= disk.floorBytes / 16) return false;
  const isUnsaved = s.takingAt !== null || s.weight > s.snapshotWeight;
  return isUnsaved && disk.loggedBytes - s.space!.loggedAt >= Math.max(4 * disk.floorBytes, slackBytesOf(s, disk));
};

/**
 * Decides which commands of a batch may use the reserve (`isCarried`), and whether the batch has room now (`fits`).
 * Once not even a snapshot fits, renewals are refused, because they would only use up the remaining space. Deletions
 * and compactions are still accepted, because they may make the next snapshot fit.
 */
const weigh = (
  s: Replica,
  io: ReplicaIO,
  { usesReserve, isKeepAlive }: Settings,
  run: CommandRun,
): { readonly isCarried: readonly boolean[]; readonly fits: boolean } => {
  if (s.space === undefined || s.handsOver) return { isCarried: [], fits: false };
  const fits = costOf(run) <= roomForCommands(s, io) && !outrunsSnapshot(s, io, run);
  const carries = (command: unknown): boolean => usesReserve?.(command) === true;
  if (fits || s.space.hopefulChecks > 0) return { isCarried: testEach(run, carries), fits };
  const leftBytes = roomInLogs(s, io) - costOf(run);
  if (leftBytes < diskSpaceOf(io).floorBytes) return { isCarried: [], fits };
  return { isCarried: testEach(run, (command) => carries(command) && isKeepAlive?.(command) !== true), fits: true };
};

/**
 * Whether a client's batch may enter the log although space is lacking. If not, this function sends the refusal. During
 * a leadership transfer, the client is redirected to the next leader.
 */
export const admitWithoutSpace = (s: Replica, io: ReplicaIO, settings: Settings, sent: Sent): boolean => {
  const { client, run } = sent;
  const { isCarried, fits } = weigh(s, io, settings, run);
  if (isCarried.includes(true)) {
    if (fits && !isCarried.includes(false)) return true;
    // A batch is logged as a whole or not at all. So the commands that may use the reserve are refused as `overloaded`,
    // which makes the client retry them without the others.
    const ends = isCarried.map((is) => ({ kind: "refused", why: is ? "overloaded" : "disk full" }) as const);
    replyEnds(s, io, sent, ends);
  } else {
    if (s.handsOver) s.seeking.add(client);
    refuseRun(s, io, sent, s.handsOver ? "not leader" : "disk full", null);
  }
  return settings.rules.logsRefused();
};

/**
 * Removes and returns the queued batches that may be proposed now. If space is limited, the remaining batches wait
 * until earlier ones are applied, and are refused if the space runs out in the meantime.
 */
export const takeAdmitted = (s: Replica, io: ReplicaIO, settings: Settings): readonly Sent[] => {
  noticeSpace(s, io, settings);
  const { sent } = s;
  s.sent = [];
  const bytesMax = s.role === "leader" ? inFlightBytesMax(s, io) : Number.POSITIVE_INFINITY;
  if (bytesMax === Number.POSITIVE_INFINITY) return sent;
  let bytes = 0;
  for (const waiting of [...s.proposed.values(), ...s.waiting.values()])
    if (waiting.kind === "execute") for (const { run } of waiting.sent) bytes += costOf(run);
  const admitted: Sent[] = [];
  for (const one of sent) {
    if (lacksSpace(s) && !admitWithoutSpace(s, io, settings, one)) s.commands -= one.run.count;
    else if (s.sent.length > 0 || (bytes > 0 && bytes + costOf(one.run) > bytesMax)) s.sent.push(one);
    else {
      admitted.push(one);
      bytes += costOf(one.run);
    }
  }
  return admitted;
};
