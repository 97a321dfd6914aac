import type { ClientSession, SessionLimits } from "./client-sessions.ts";

/*
 * A leaky bucket for the expensive commands of each session. It drains by the time in the log, so all replicas defer
 * the same commands. A deferred command is refused as "overloaded", which clients retry.
 *
 * Keep-alives, such as lease renewals, are never deferred. But a client that has reached its limit of pending commands
 * can't send them. So the bucket of such a client drains faster until the client is below that limit.
 */

/** A command that does at most this much work does not count towards the rate limit. */
const freeWork = 8_192;
/** The rate at which the bucket drains. */
const workPerMs = 16_384;
/** The size of the bucket: about the interval at which clients retry. */
const burstMs = 250;
/** One command delays its session by at most a second, however much work it reports. */
const chargeMax = 1_000 * workPerMs;

/**
 * How many times faster the bucket drains for a client that has no room to send its keep-alives. That is close to a
 * replica's full speed, but still limits the work in one step.
 */
const boostFactor = 16;
/** How long the bucket drains at the faster rate: long enough for several retries. */
const boostMs = 1_000;

const unused = { emptyAtMs: 0, lastDeferred: -1, boostUntilMs: null };

/** Counts the work of a command that was applied. */
export const charge = (session: ClientSession<unknown>, work: number): void => {
  if (work <= freeWork) return;
  const { throttle = unused, activeAtMs } = session;
  const rate = activeAtMs < (throttle.boostUntilMs ?? 0) ? boostFactor * workPerMs : workPerMs;
  const emptyAtMs = Math.max(throttle.emptyAtMs, activeAtMs) + Math.min(work, chargeMax) / rate;
  session.throttle = { ...throttle, emptyAtMs };
};

/**
 * Whether any earlier command of the session has not been applied yet. It is not enough to check the previous command,
 * because that may be a keep-alive that overtook deferred commands.
 */
const followsPending = ({ doneBelow, ends }: ClientSession<unknown>, sequence: number): boolean => {
  for (let earlier = sequence - 1; earlier >= doneBelow; earlier--) if (!ends.has(earlier)) return true;
  return false;
};

/** Defers a command if the bucket is full, or if it would overtake a deferred one. Returns whether it did. */
export const defer = (
  session: ClientSession<unknown>,
  sequence: number,
  isKeepAlive: boolean,
  { commandsMax }: SessionLimits,
): boolean => {
  if (session.throttle === undefined && !isKeepAlive) return false;
  const { throttle = unused, activeAtMs, doneBelow } = session;
  let { emptyAtMs, lastDeferred, boostUntilMs } = throttle;
  if (isKeepAlive) boostUntilMs ??= 0;
  if (boostUntilMs !== null && sequence === doneBelow + commandsMax - 1) boostUntilMs = activeAtMs + boostMs;
  const isFull = emptyAtMs > activeAtMs + burstMs;
  const defers = !isKeepAlive && (isFull || (lastDeferred >= doneBelow && followsPending(session, sequence)));
  if (defers) lastDeferred = Math.max(lastDeferred, sequence);
  session.throttle = { emptyAtMs, lastDeferred, boostUntilMs };
  return defers;
};
