import type { ClientSession } from "./client-sessions.ts";

/*
 * A leaky bucket for the expensive commands of each session. It drains by the time in the log, so all replicas defer the
 * same commands. A deferred command is refused as "overloaded", which clients of every release retry.
 */

/** Commands with less work are not counted. */
const freeWork = 8_192;
/** The rate at which the bucket drains. */
const workPerMs = 16_384;
/** The size of the bucket: about the interval at which clients retry. */
const burstMs = 250;
/** One command delays its session by at most a second, also if it was refused for far more work. */
const chargeMax = 1_000 * workPerMs;

/** Counts the work of a command that was applied. */
export const charge = (session: ClientSession<unknown>, work: number): void => {
  if (work <= freeWork) return;
  const { emptyAtMs = 0, lastDeferred = -1 } = session.throttle ?? {};
  session.throttle = {
    emptyAtMs: Math.max(emptyAtMs, session.activeAtMs) + Math.min(work, chargeMax) / workPerMs,
    lastDeferred,
  };
};

/** Defers a command if the bucket is full, or if it would overtake a deferred one. Returns whether it did. */
export const defer = (session: ClientSession<unknown>, sequence: number): boolean => {
  const { throttle, activeAtMs, doneBelow, ends } = session;
  if (throttle === undefined) return false;
  const { emptyAtMs, lastDeferred } = throttle;
  const overtakes = lastDeferred >= doneBelow && sequence > doneBelow && !ends.has(sequence - 1);
  if (!overtakes && emptyAtMs <= activeAtMs + burstMs) return false;
  session.throttle = { emptyAtMs, lastDeferred: Math.max(lastDeferred, sequence) };
  return true;
};
