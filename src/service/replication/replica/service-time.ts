import { onDecidingTick } from "./deciding.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { isReserveSpent } from "./space.ts";

/*
 * The leader counts the service time with a timer instead of reading a clock. So no time passes while the leader is
 * paused or the cluster has no leader, which is when clients can't renew their leases. Time that is not yet in the log
 * is lost when the leader changes. If the state machine has a deadline, a new leader therefore logs the time at short
 * intervals, which grow with the age of its term. Most of each term then counts, however often the leader changes.
 * If the deadline is distant, the intervals grow further, so that an idle cluster with long leases rarely writes.
 */

const dueIntervalMsMin = 10;
/** While the state machine has a near deadline, a change of leader loses about this much time at most. */
const dueIntervalMsMax = 500;
const intervalsPerTerm = 4;
/** For a distant deadline, a change of leader loses at most this share of the time to live. */
export const lostShareMax = 0.1;

const dueIntervalMs = ({ dueMs, ledMs, executedMs }: Replica): number => {
  if (dueMs === Number.MAX_SAFE_INTEGER) return dueMs;
  // Commands set the deadlines, so no time to live is shorter than the time from the last command to the next deadline.
  const distantMs = Math.min(ledMs / 2, lostShareMax * (dueMs - executedMs));
  if (distantMs > dueIntervalMsMax) return Math.floor(distantMs);
  return Math.max(dueIntervalMsMin, Math.min(Math.floor(ledMs / intervalsPerTerm), dueIntervalMsMax));
};

const setTimer = (s: Replica, io: ReplicaIO, { countMs }: Settings): void => {
  s.stepMs = Math.min(countMs, dueIntervalMs(s));
  io.timers.count.set(s.stepMs);
};

/** Starts counting the service time when this replica becomes the leader. */
export const startCounting = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  // Discard time that was counted in an earlier term and never logged. It would shorten leases that were renewed since.
  s.timeMs = s.committedMs;
  s.carriedMs = s.committedMs;
  s.ledMs = 0;
  setTimer(s, io, settings);
};

/** Advances the service time by one interval, and logs it unless a recent entry already carries the time. */
export const countTime = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (s.role !== "leader") return;
  if (isReserveSpent(s, io)) {
    onDecidingTick(s, io, settings, false);
    return setTimer(s, io, settings);
  }
  const intervalMs = Math.min(settings.passMs, dueIntervalMs(s));
  s.timeMs += s.stepMs;
  s.ledMs += s.stepMs;
  setTimer(s, io, settings);
  // A frozen state holds its queries until an entry thaws it.
  const isDue = s.timeMs - s.carriedMs >= intervalMs || s.timeMs >= s.dueMs || s.mode?.version === null;
  const isLeftToDecision = onDecidingTick(s, io, settings, isDue);
  if (!isDue) return;
  s.carriedMs = s.timeMs;
  if (!isLeftToDecision) io.log.propose(++s.lastId, { kind: "pass", timeMs: s.timeMs });
};
