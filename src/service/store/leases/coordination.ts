import { type AnyResult, isEtcd } from "../etcd/dialect.ts";
import type { EtcdAnswer, EtcdCommand, EtcdQuery, LeaseId } from "../etcd/etcd-types.ts";
import { closeSegment, type Policy } from "../history/history.ts";
import { compactHistory, dischargeUpTo, trimHistory } from "../history/retention.ts";
import {
  type Coordination,
  indexBytes,
  type KeyValueState,
  oldestAgreed,
  oldestReadable,
  type Write,
} from "../kv/key-value-state.ts";
import { compactedBefore, refusal } from "../kv/refusal.ts";
import { leave } from "../kv/unfinished.ts";
import type { CoordinationCommand, CoordinationLimits, CoordinationQuery } from "./coordination-types.ts";
import { leaseNumberOf, shownLease } from "./lease-id.ts";
import {
  allLeases,
  expiredLeases,
  expiryOf,
  findLease,
  keysOf,
  leasesByExpiry,
  noLeases,
  removeLease,
  setLease,
  ttlOf,
} from "./leases.ts";

/*
 * Leases expire by the service time in the log. Before each entry, the store ends the leases whose time has passed and
 * deletes their keys. So every replica expires a lease at the same entry, without reading a clock.
 */

/** Enables leases and watches. The first epoch does this, unless an `enable` entry comes before it. */
export const enableCoordination = (state: KeyValueState): void => {
  if (state.coordination !== null) return;
  state.coordination = { leases: noLeases(), lastLease: 0, timeMs: 0, compacted: 0, enabledAt: state.revision };
  // Start a new segment. From here on all replicas have the same segments, so they trim their histories alike.
  closeSegment(state.history!);
};

/** Adopts the leader's retention policy. The first epoch thereby also enables leases and watches. */
export const adoptPolicy = (state: KeyValueState, policy: Policy, timeMs: number): void => {
  enableCoordination(state);
  const history = state.history!;
  const coordination = state.coordination!;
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
const endLease = (state: KeyValueState, lease: number): Write[] => {
  const { leases } = state.coordination!;
  removeLease(leases, lease, state);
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

/** The revision of the last compaction, manual or automatic. Before the first it is -1, as in etcd. */
export const compactedRevision = (state: KeyValueState): number => {
  const { enabledAt, compacted, isCompactedAtZero } = state.coordination!;
  const oldest = oldestAgreed(state);
  if (oldest > enabledAt + 1) return oldest;
  return compacted > 0 || isCompactedAtZero === true ? compacted : -1;
};

type Command = CoordinationCommand | (EtcdCommand & { readonly kind: CoordinationCommand["kind"] });

const compact = (state: KeyValueState, command: Command & { readonly kind: "compact" }): EtcdAnswer => {
  const { revision } = command;
  const coordination = state.coordination!;
  if (revision > state.revision) return refusal(state, "future revision");
  const compacted = compactedRevision(state);
  const oldest = Math.max(0, compacted);
  if (revision <= (isEtcd(command) ? compacted : oldest)) return compactedBefore(state, oldest);
  // After a restore or an upgrade, the earlier history is missing although nothing was compacted.
  const readable = oldestReadable(state);
  if (isEtcd(command) && revision > 0 && revision < readable) return compactedBefore(state, readable);
  if (revision === 0) coordination.isCompactedAtZero = true;
  coordination.compacted = revision;
  compactHistory(state.history!, revision);
  if (state.history!.policy !== null) dischargeUpTo(state.history!, revision, "weight");
  return { kind: "compacted", revision: state.revision };
};

const extend = (state: KeyValueState, command: Command, id: LeaseId, ttlMs: number, graceMs: number): EtcdAnswer => {
  const { leases, timeMs } = state.coordination!;
  setLease(leases, id, ttlMs, timeMs + ttlMs + graceMs, state);
  return { kind: "lease", lease: shownLease(id, isEtcd(command)), ttlMs, revision: state.revision };
};

const grant = (
  state: KeyValueState,
  command: Command & { readonly kind: "grant" },
  { ttlMsMin, ttlMsMax, leasesMax, graceMs }: CoordinationLimits,
  idOffset: number,
): EtcdAnswer => {
  const coordination = state.coordination!;
  const ttlMs = isEtcd(command) ? Math.max(command.ttlMs, ttlMsMin) : command.ttlMs;
  if (ttlMs < ttlMsMin || ttlMs > ttlMsMax) return refusal(state, isEtcd(command) ? "ttl too large" : "malformed");
  const chosen = "lease" in command ? command.lease : 0;
  const number = leaseNumberOf(chosen);
  if (chosen !== 0 && (number === 0 || ttlOf(coordination.leases, number) !== 0)) return refusal(state, "lease exists");
  if (coordination.leases.ttlMs.size >= leasesMax) return refusal(state, "too many leases");
  return extend(state, command, chosen || newLeaseId(coordination, idOffset), ttlMs, graceMs);
};

/** Applies a well-formed command on leases or on the history. */
export const applyCoordination = (
  state: KeyValueState,
  command: Command,
  limits: CoordinationLimits,
  idOffset: number,
): EtcdAnswer => {
  if (command.kind === "compact") return compact(state, command);
  if (command.kind === "grant") return grant(state, command, limits, idOffset);
  const { leases } = state.coordination!;
  const id = findLease(leases, command.lease, isEtcd(command));
  if (id === 0) return refusal(state, "lease ended");
  const lease = leaseNumberOf(id);
  if (command.kind === "renew") return extend(state, command, id, ttlOf(leases, lease), limits.graceMs);
  const writes = endLease(state, lease);
  leave(state, writes);
  return { kind: "revoked", revision: state.revision + Number(writes.length > 0) };
};

/** Answers a well-formed query on leases. */
export const queryLeases = (
  state: KeyValueState,
  query: Extract<CoordinationQuery | EtcdQuery, { readonly kind: "lease" | "leases" }>,
  limits: CoordinationLimits,
): AnyResult => {
  const { leases, timeMs } = state.coordination!;
  if (query.kind === "leases")
    return { kind: "leases", leases: isEtcd(query) ? leasesByExpiry(leases) : allLeases(leases) };
  if (findLease(leases, query.lease, isEtcd(query)) === 0) return refusal(state, "lease ended");
  const lease = leaseNumberOf(query.lease);
  const remainingMs = Math.max(0, expiryOf(leases, lease) - limits.graceMs - timeMs);
  const keys = "withKeys" in query && !query.withKeys ? [] : keysOf(leases, lease);
  return { kind: "lease", ttlMs: ttlOf(leases, lease), remainingMs, keys };
};
