import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";

/*
 * The leader counts the service's time by a timer and reads no clock: time in which it was paused, or no replica led,
 * does not count, since clients could not renew their leases in it. Time that is not in the log is lost with the leader.
 * So while the state machine waits for a time, a new leader counts and logs in short intervals that grow with its term.
 * However often the leader changes, most of each term counts.
 */

const dueIntervalMsMin = 10;
/** While the state machine waits for a time, a change of leader loses at most this much of it. */
const dueIntervalMsMax = 500;
const intervalsPerTerm = 4;

const dueIntervalMs = ({ dueMs, ledMs }: Replica): number =>
  dueMs === Number.MAX_SAFE_INTEGER ? dueMs : Math.max(dueIntervalMsMin, Math.floor(ledMs / intervalsPerTerm));

const setTimer = (s: Replica, io: ReplicaIO, { countMs }: Settings): void => {
  s.stepMs = Math.min(countMs, dueIntervalMs(s));
  io.timers.count.set(s.stepMs);
};

/** This replica has become the leader. */
export const startCounting = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  // Time that it counted in an earlier term and never logged would shorten the leases that were renewed since.
  s.timeMs = s.committedMs;
  s.carriedMs = s.committedMs;
  s.ledMs = 0;
  setTimer(s, io, settings);
};

/** Counts one step, and logs the time if no other entry has done so lately. */
export const countTime = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.role !== "leader") return;
  const intervalMs = Math.min(settings.passMs, dueIntervalMs(s));
  s.timeMs += s.stepMs;
  s.ledMs = Math.min(s.ledMs + s.stepMs, intervalsPerTerm * dueIntervalMsMax);
  setTimer(s, io, settings);
  if (s.timeMs - s.carriedMs < intervalMs && s.timeMs < s.dueMs) return;
  s.carriedMs = s.timeMs;
  io.log.propose(++s.lastId, { kind: "pass", timeMs: s.timeMs });
};
