import { changesAfter } from "../history/changes.ts";
import { appendSegment, clearHistory, compactHistory } from "../history/history.ts";
import { type Coordination, endRevision, type KeyValueState, oldestAgreed, remove } from "../kv/key-value-state.ts";
import { compactedBefore, refusal } from "../kv/refusal.ts";
import type {
  CoordinationCommand,
  CoordinationLimits,
  CoordinationQuery,
  StoreAnswer,
  StoreResult,
} from "./coordination-types.ts";
import { allLeases, expiredLeases, expiryOf, keysOf, noLeases, removeLease, setLease, ttlOf } from "./leases.ts";

/*
 * Leases expire by the service time in the log. Before each entry, the store ends the leases whose time has passed and
 * deletes their keys. So every replica expires a lease at the same entry, without reading a clock.
 */

/** Enables leases and watches. The log does this once every replica supports them. */
export const enableCoordination = (state: KeyValueState): void => {
  if (state.coordination !== null) return;
  state.coordination = { leases: noLeases(), lastLease: 0, timeMs: 0, compacted: 0, enabledAt: state.revision };
  // Start a new segment. From here on all replicas have the same segments, so they trim their histories alike.
  appendSegment(state.history!);
};

/** Ends a lease and deletes its keys, all at one revision. */
const endLease = (state: KeyValueState, lease: number): void => {
  const { leases } = state.coordination!;
  const keys = keysOf(leases, lease);
  for (const key of keys) remove(state, key);
  if (keys.length > 0) endRevision(state);
  removeLease(leases, lease);
};

/** Maximum leases that expire at one log entry. The rest expire at later entries, so that no step takes long. */
const expiriesMax = 1_000;

/** Ends the leases that were not renewed in time. */
export const expireLeases = (state: KeyValueState, timeMs: number): void => {
  const { coordination } = state;
  if (coordination === null) return;
  coordination.timeMs = Math.floor(timeMs);
  for (const lease of expiredLeases(coordination.leases, coordination.timeMs, expiriesMax)) endLease(state, lease);
};

/**
 * After a restore from a backup: ends all leases, and raises the revision above any that clients have seen. The history
 * restarts there, so every earlier watch ends as "compacted".
 */
export const restartAbove = (state: KeyValueState, floor: number): void => {
  enableCoordination(state);
  const coordination = state.coordination!;
  for (const lease of allLeases(coordination.leases))
    for (const key of keysOf(coordination.leases, lease)) remove(state, key);
  state.revision = Math.max(state.revision + 1, floor);
  state.coordination = { ...coordination, leases: noLeases(), enabledAt: state.revision };
  clearHistory(state.history!, state.revision + 1);
};

const newLeaseId = (coordination: Coordination, idOffset: number): number => {
  do coordination.lastLease++;
  while (ttlOf(coordination.leases, idOffset + coordination.lastLease) !== 0);
  return idOffset + coordination.lastLease;
};

const compact = (state: KeyValueState, revision: number): StoreAnswer => {
  const coordination = state.coordination!;
  if (revision > state.revision) return refusal(state, "future revision");
  const oldest = oldestAgreed(state);
  const compacted = oldest > coordination.enabledAt + 1 ? oldest : coordination.compacted;
  if (revision <= compacted) return compactedBefore(state, compacted);
  coordination.compacted = revision;
  compactHistory(state.history!, revision);
  return { kind: "compacted", revision: state.revision };
};

const extend = (
  { coordination, revision }: KeyValueState,
  lease: number,
  ttlMs: number,
  graceMs: number,
): StoreAnswer => {
  setLease(coordination!.leases, lease, ttlMs, coordination!.timeMs + ttlMs + graceMs);
  return { kind: "lease", lease, ttlMs, revision };
};

/** Applies a well-formed command on leases or on the history. */
export const applyCoordination = (
  state: KeyValueState,
  command: CoordinationCommand,
  limits: CoordinationLimits,
  idOffset: number,
): StoreAnswer => {
  const coordination = state.coordination!;
  if (command.kind === "compact") return compact(state, command.revision);
  if (command.kind === "grant") {
    if (command.ttlMs < limits.ttlMsMin || command.ttlMs > limits.ttlMsMax) return refusal(state, "malformed");
    if (coordination.leases.ttlMs.size >= limits.leasesMax) return refusal(state, "too many leases");
    return extend(state, newLeaseId(coordination, idOffset), command.ttlMs, limits.graceMs);
  }
  const ttlMs = ttlOf(coordination.leases, command.lease);
  if (ttlMs === 0) return refusal(state, "lease ended");
  if (command.kind === "renew") return extend(state, command.lease, ttlMs, limits.graceMs);
  endLease(state, command.lease);
  return { kind: "revoked", revision: state.revision };
};

/** Answers a well-formed query on leases or on the history. */
export const queryCoordination = (
  state: KeyValueState,
  query: CoordinationQuery,
  limits: CoordinationLimits,
): StoreResult => {
  if (query.kind === "changes") return changesAfter(state, query, limits.eventsMax);
  const { leases, timeMs } = state.coordination!;
  if (query.kind === "leases") return { kind: "leases", leases: allLeases(leases) };
  const ttlMs = ttlOf(leases, query.lease);
  if (ttlMs === 0) return refusal(state, "lease ended");
  const remainingMs = Math.max(0, expiryOf(leases, query.lease) - limits.graceMs - timeMs);
  return { kind: "lease", ttlMs, remainingMs, keys: keysOf(leases, query.lease) };
};
