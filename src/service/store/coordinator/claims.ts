import type { Bytes } from "../index.ts";
import type { Ending } from "./coordinator-port.ts";
import {
  type Claim,
  type CoordinatorIO,
  type CoordinatorRules,
  type CoordinatorState,
  forget,
  newCall,
} from "./coordinator-state.ts";

/** The fraction of a lease's time to live that a client relies on, since the leader's clock may run 1% faster. */
const trustedShare = 0.99;
/** How many times the client renews a lease during its time to live. */
const renewalsPerTtl = 4;

/** The claim's key in the queue of its lock. */
export const keyOf = ({ lock, lease }: Claim): Bytes => (lock === null ? "" : `${lock.prefix}${lease}`);

/** Requests the lease, or renews it. */
export const renew = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  const claim = s.claims.get(id)!;
  const { lease, ttlMs } = claim;
  claim.sentMs = io.clock("monotonic");
  io.store.execute(newCall(s, id, "renew"), lease === 0 ? { kind: "grant", ttlMs } : { kind: "renew", lease });
};

/** Ends a claim and revokes its lease. A put of its key that is still in flight is then refused, or undone. */
export const endClaim = (s: CoordinatorState, io: CoordinatorIO, id: number, ending: Ending): void => {
  const { lease, ttlMs } = s.claims.get(id)!;
  forget(s, io, id);
  // A release is reported once the lease is revoked. A loss must be reported at once.
  const waits = lease !== 0 && ending.kind === "released";
  if (lease !== 0) io.store.execute(waits ? newCall(s, id, "revoke") : ++s.lastCall, { kind: "revoke", lease });
  if (waits) io.timers.expire.set(ttlMs, id);
  else io.up.ended(id, ending);
};

/** Completes a release, after the lease was revoked or its time to live has passed. */
export const onReleased = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  forget(s, io, id);
  io.up.ended(id, { kind: "released" });
};

/** Handles a confirmed grant or renewal. Returns false if it came too late: a lost claim is never revived. */
export const extend = (
  s: CoordinatorState,
  io: CoordinatorIO,
  rules: CoordinatorRules,
  id: number,
  lease: number,
): boolean => {
  const claim = s.claims.get(id)!;
  const nowMs = io.clock("monotonic");
  const fromMs = rules.renewedAt(claim.sentMs, nowMs);
  const untilMs = fromMs + Math.floor(claim.ttlMs * trustedShare);
  claim.lease = lease;
  if (nowMs >= (claim.isAcquired ? claim.untilMs : untilMs)) {
    endClaim(s, io, id, { kind: "lost" });
    return false;
  }
  claim.untilMs = untilMs;
  io.timers.expire.set(untilMs - nowMs, id);
  io.timers.renew.set(Math.max(0, fromMs + claim.ttlMs / renewalsPerTtl - nowMs), id);
  io.up.renewed(id, lease, untilMs);
  return true;
};

/**
 * Tells the caller that it holds the lease or lock, unless the lease has already run out. That can happen if the
 * process was paused and handles the store's answer before the expiry timer.
 */
export const reportAcquired = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  const claim = s.claims.get(id)!;
  if (claim.isAcquired) return;
  if (io.clock("monotonic") >= claim.untilMs) return endClaim(s, io, id, { kind: "lost" });
  claim.isAcquired = true;
  io.up.acquired(id, { lease: claim.lease, key: keyOf(claim), token: claim.token });
};
