import { closeSegment, type Policy } from "../history/history.ts";
import { compactHistory, dischargeUpTo, trimHistory } from "../history/retention.ts";
import { type Coordination, indexBytes, type KeyValueState, oldestAgreed, type Write } from "../kv/key-value-state.ts";
import { compactedBefore, refusal } from "../kv/refusal.ts";
import { leave } from "../kv/unfinished.ts";
import type {
  ChangesRequest,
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
  closeSegment(state.history!);
};

/** Follows the leader's policy of retention. Every replica supports that by now, and so leases and watches too. */
export const adoptPolicy = (state: KeyValueState, policy: Policy, timeMs: number): void => {
  enableCoordination(state);
  const [history, coordination] = [state.history!, state.coordination!];
  coordination.timeMs = Math.floor(timeMs);
  if (history.policy === null) {
    // Replicas may disagree about the changes up to `enabledAt`, so those must not count.
    const disputed = Math.max(coordination.enabledAt, coordination.compacted);
    dischargeUpTo(history, disputed, "weight");
    dischargeUpTo(history, disputed, "memory");
    // The changes so far have no time. They expire as if they were made now.
    closeSegment(history);
    history.closed = history.closed.map((segment) => ({ ...segment, lastMs: coordination.timeMs }));
  }
  history.policy = policy;
};

/** Ends a lease. Returns the writes that delete its keys, all at one revision. */
const endLease = ({ coordination, edition }: KeyValueState, lease: number): Write[] => {
  const { leases } = coordination!;
  removeLease(leases, lease, edition);
  return keysOf(leases, lease, 1).length === 0 ? [] : [{ kind: "delete leased", lease }, { kind: "end revision" }];
};

/** Maximum leases that expire at one log entry. The rest expire at later entries, so that no step takes long. */
const expiriesMax = 1_000;

/** Ends the leases that were not renewed in time, and drops the history that is too old. */
export const passTime = (state: KeyValueState, timeMs: number): void => {
  const { coordination, history } = state;
  if (coordination === null) return;
  coordination.timeMs = Math.floor(timeMs);
  if (history!.policy !== null)
    trimHistory(history!, { revision: state.revision, timeMs: coordination.timeMs, indexBytes: indexBytes(state) });
  const expired = expiredLeases(coordination.leases, coordination.timeMs, expiriesMax);
  if (expired.length > 0)
    leave(
      state,
      expired.flatMap((lease) => endLease(state, lease)),
    );
};

/**
 * After a restore from a backup: ends all leases, and raises the revision above any that clients have seen. The history
 * restarts there, so every earlier watch ends as "compacted".
 */
export const restartAbove = (state: KeyValueState, floor: number): void => {
  enableCoordination(state);
  leave(state, [{ kind: "restart", revision: Math.max(state.revision + 1, floor) }]);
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
  if (state.history!.policy !== null) dischargeUpTo(state.history!, revision, "weight");
  return { kind: "compacted", revision: state.revision };
};

const extend = (
  { coordination, revision, edition }: KeyValueState,
  lease: number,
  ttlMs: number,
  graceMs: number,
): StoreAnswer => {
  setLease(coordination!.leases, lease, ttlMs, coordination!.timeMs + ttlMs + graceMs, edition);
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
  const writes = endLease(state, command.lease);
  leave(state, writes);
  return { kind: "revoked", revision: state.revision + Number(writes.length > 0) };
};

/** Answers a well-formed query on leases. */
export const queryLeases = (
  state: KeyValueState,
  query: Exclude<CoordinationQuery, ChangesRequest>,
  limits: CoordinationLimits,
): StoreResult => {
  const { leases, timeMs } = state.coordination!;
  if (query.kind === "leases") return { kind: "leases", leases: allLeases(leases) };
  const ttlMs = ttlOf(leases, query.lease);
  if (ttlMs === 0) return refusal(state, "lease ended");
  const remainingMs = Math.max(0, expiryOf(leases, query.lease) - limits.graceMs - timeMs);
  return { kind: "lease", ttlMs, remainingMs, keys: keysOf(leases, query.lease) };
};
