// Leases, compaction and watches on the reference model of `key-value-model.ts`.
import type { AnyCommand, AnyQuery, AnyResult } from "../../../service/store/etcd/dialect.ts";
import type {
  EtcdAnswer,
  EtcdEvent,
  EtcdKeyValue,
  EtcdRefused,
  LeaseId,
} from "../../../service/store/etcd/etcd-types.ts";
import type { ChangesRequest, CoordinationLimits } from "../../../service/store/leases/coordination-types.ts";
import {
  committed,
  contains,
  entriesAt,
  executeOnModel,
  lastCompaction,
  type ModelLease,
  type ModelLimits,
  type ModelStore,
  queryModel,
  refusedBy,
  shown,
  unreadable,
  without,
} from "./key-value-model.ts";
import { forSender, hasDialect, leaseFor, namesLease } from "./model-dialect.ts";

/** The limits that the model knows. */
export type StoreModelLimits = ModelLimits &
  Pick<CoordinationLimits, "leasesMax" | "ttlMsMin" | "ttlMsMax" | "graceMs">;

const entriesOf = ({ entries }: ModelStore, lease: LeaseId): readonly EtcdKeyValue[] =>
  entries.filter((entry) => entry.lease === lease);

const withoutLease = (store: ModelStore, lease: LeaseId, limits: ModelLimits): ModelStore => ({
  ...committed(without(store, entriesOf(store, lease)), limits),
  leases: store.leases.filter((one) => one.lease !== lease),
});

const oldestRetained = ({ changes, revision, oldest }: ModelStore, { retention = {} }: ModelLimits): number => {
  const { revisions = Infinity } = retention === "off" ? {} : retention;
  const forgotten = changes.findLast((change) => change.revision <= revision - revisions);
  return Math.max(oldest, forgotten === undefined ? 0 : forgotten.revision + 1);
};

const numberOf = (lease: LeaseId): number => Number(leaseFor(lease, false));

const byDeadline = (a: ModelLease, b: ModelLease): number =>
  a.renewedAtMs + a.ttlMs - (b.renewedAtMs + b.ttlMs) || numberOf(a.lease) - numberOf(b.lease);

/** Advances the service time. Leases expire in the order of their deadlines, each at a revision of its own. */
export const passTimeOnModel = (store: ModelStore, nowMs: number, limits: StoreModelLimits): ModelStore => {
  const timeMs = Math.max(store.timeMs, Math.floor(nowMs));
  return store.leases
    .filter(({ renewedAtMs, ttlMs }) => renewedAtMs + ttlMs + limits.graceMs <= timeMs)
    .sort(byDeadline)
    .reduce((state, { lease }) => withoutLease(state, lease, limits), {
      ...store,
      timeMs,
      oldest: oldestRetained(store, limits),
    });
};

interface Executed {
  readonly state: ModelStore;
  readonly output: EtcdAnswer;
}

const withLease = (store: ModelStore, lease: LeaseId, ttlMs: number): Executed => {
  const others = store.leases.filter((one) => one.lease !== lease);
  return {
    state: { ...store, leases: [...others, { lease, ttlMs, renewedAtMs: store.timeMs }] },
    output: { kind: "lease", lease, ttlMs, revision: store.revision },
  };
};

const unchanged = (state: ModelStore, output: EtcdRefused): Executed => ({ state, output });

const compact = (store: ModelStore, revision: number, isEtcd: boolean, { retention }: ModelLimits): Executed => {
  const { oldest } = store;
  if (revision > store.revision) return unchanged(store, refusedBy(store, "future revision"));
  if (revision <= (isEtcd ? lastCompaction(store) : oldest))
    return unchanged(store, { ...refusedBy(store, "compacted"), oldest });
  const state = {
    ...store,
    oldest: revision,
    ...(retention !== undefined && { compacted: revision }),
    ...(revision === 0 && { isCompactedAtZero: true }),
  };
  return { state, output: { kind: "compacted", revision: store.revision } };
};

const grant = (
  store: ModelStore,
  command: Extract<AnyCommand, { readonly kind: "grant" }>,
  newLease: LeaseId,
  limits: StoreModelLimits,
): Executed => {
  const refused = (why: EtcdRefused["why"]): Executed => unchanged(store, refusedBy(store, why));
  const [isEtcd, chosen] = "lease" in command ? [true, command.lease] : [false, 0];
  if (command.ttlMs > limits.ttlMsMax) return refused(isEtcd ? "ttl too large" : "malformed");
  if (command.ttlMs < limits.ttlMsMin && !isEtcd) return refused("malformed");
  if (store.leases.some(({ lease }) => lease === chosen)) return refused("lease exists");
  if (store.leases.length >= limits.leasesMax) return refused("too many leases");
  return withLease(store, chosen || newLease, Math.max(command.ttlMs, limits.ttlMsMin));
};

const tooEarly = (store: ModelStore, request: object): EtcdRefused | null =>
  hasDialect(request) && store.awaitsEpoch === true ? refusedBy(store, "not upgraded") : null;

/** Performs any command. The store is free to choose the id of a new lease, so the caller passes it as `newLease`. */
export const applyToModel = (
  store: ModelStore,
  command: AnyCommand,
  newLease: LeaseId,
  limits: StoreModelLimits,
): Executed => {
  const early = tooEarly(store, command);
  if (early !== null) return unchanged(store, early);
  if (command.kind === "grant") return grant(store, command, newLease, limits);
  if (command.kind === "compact") return compact(store, command.revision, hasDialect(command), limits);
  if (command.kind !== "renew" && command.kind !== "revoke") return executeOnModel(store, command, limits);
  const found = store.leases.find(namesLease(command.lease, hasDialect(command)));
  if (found === undefined) return unchanged(store, refusedBy(store, "lease ended"));
  if (command.kind === "renew") {
    const { state, output } = withLease(store, found.lease, found.ttlMs);
    return { state, output: forSender(command, output) };
  }
  const state = withoutLease(store, found.lease, limits);
  return { state, output: { kind: "revoked", revision: state.revision } };
};

/** Any query except `changes`, because the answer to that query may end at any revision. */
export type ModelQuery = Exclude<AnyQuery, { readonly kind: "changes" }>;

const answerTo = (store: ModelStore, query: ModelQuery, limits: ModelLimits): AnyResult => {
  if (!("kind" in query)) return queryModel(store, query, limits);
  const { revision, leases } = store;
  if (query.kind === "transaction") return executeOnModel(store, query, limits).output;
  if (query.kind === "hash") {
    const hashedRevision = query.revision || revision;
    const compacted = lastCompaction(store);
    return unreadable(store, query.revision) ?? { kind: "hash", revision, hash: 0, hashedRevision, compacted };
  }
  if (query.kind === "leases")
    return hasDialect(query)
      ? { kind: "leases", leases: leases.toSorted(byDeadline).map(({ lease }) => lease) }
      : { kind: "leases", leases: leases.map(({ lease }) => numberOf(lease)).sort((a, b) => a - b) };
  const found = leases.find(namesLease(query.lease, hasDialect(query)));
  if (found === undefined) return refusedBy(store, "lease ended");
  const { lease, ttlMs, renewedAtMs } = found;
  const remainingMs = Math.max(0, renewedAtMs + ttlMs - store.timeMs);
  const entries = "withKeys" in query && !query.withKeys ? [] : entriesOf(store, lease);
  return { kind: "lease", ttlMs, remainingMs, keys: entries.map(({ key }) => key) };
};

/** Answers a query. The model does not know the store's hash function, so its hashes are 0. */
export const askModel = (store: ModelStore, query: ModelQuery, limits: ModelLimits): AnyResult => {
  const result = tooEarly(store, query) ?? answerTo(store, query, limits);
  return hasDialect(query) ? { ...result, revision: store.revision } : result;
};

/**
 * Converts a result of the store to the model's form. `hashes` records the first hash seen for each revision. An equal
 * hash becomes 0, like the model's, and a different hash stays, so that the comparison fails.
 */
export const withoutKnownHash = (result: AnyResult, hashes: Map<number, number>): AnyResult => {
  // A lying replica may send anything.
  if (result?.kind !== "hash") return result;
  return hashes.getOrInsert(result.hashedRevision, result.hash) === result.hash ? { ...result, hash: 0 } : result;
};

/** Why the store cannot list the changes that a request asks for, or null. */
export const changesRefusal = (store: ModelStore, request: ChangesRequest): EtcdRefused | null => {
  if (request.after > store.revision && !hasDialect(request)) return refusedBy(store, "future revision");
  const isCompacted = request.after + 1 < store.oldest;
  return tooEarly(store, request) ?? (isCompacted ? { ...refusedBy(store, "compacted"), oldest: store.oldest } : null);
};

const asArray = (entry: EtcdKeyValue | null): EtcdKeyValue | null => entry && shown(entry, { asArrays: true });

/**
 * The previous value in an event. etcd's dialect shows the key as it was before the whole revision, or null if this
 * change created the key.
 */
const previousOf = (store: ModelStore, { revision, key, previous }: Required<EtcdEvent>, isEtcd: boolean) =>
  isEtcd && previous?.modRevision === revision
    ? (entriesAt(store, revision - 1).find((entry) => entry.key === key) ?? null)
    : previous;

/** The events of a watch up to the revision `until`. */
export const eventsOf = (store: ModelStore, request: ChangesRequest, until: number): readonly EtcdEvent[] =>
  store.changes
    .filter(({ revision, key }) => revision > request.after && revision <= until && contains(request.keys, key))
    .filter(({ entry }) => request.only !== (entry === null ? "put" : "delete"))
    .map((change) => {
      const { revision, key, entry } = change;
      const hasPrevious = request.previous === true && revision !== store.compacted;
      const previous = hasPrevious && { previous: asArray(previousOf(store, change, hasDialect(request))) };
      return forSender(request, { revision, key, entry: asArray(entry), ...previous });
    });
