// Leases, compaction and watches on the reference model of `key-value-model.ts`.
import type { KeyValue, KeyValueRefused } from "../kv/key-value-types.ts";
import type {
  ChangesRequest,
  CoordinationLimits,
  StoreAnswer,
  StoreCommand,
  StoreEvent,
  StoreQuery,
  StoreResult,
} from "../leases/coordination-types.ts";
import {
  committed,
  contains,
  executeOnModel,
  type ModelLimits,
  type ModelStore,
  queryModel,
  refusedBy,
  shown,
  without,
} from "./key-value-model.ts";

/** The limits that the model knows. */
export type StoreModelLimits = ModelLimits &
  Pick<CoordinationLimits, "leasesMax" | "ttlMsMin" | "ttlMsMax" | "graceMs">;

const entriesOf = ({ entries }: ModelStore, lease: number): readonly KeyValue[] =>
  entries.filter((entry) => entry.lease === lease);

const withoutLease = (store: ModelStore, lease: number, limits: ModelLimits): ModelStore => ({
  ...committed(without(store, entriesOf(store, lease)), limits),
  leases: store.leases.filter((one) => one.lease !== lease),
});

const oldestRetained = ({ changes, revision, oldest }: ModelStore, { retention = {} }: ModelLimits): number => {
  const { revisions = Infinity } = retention === "off" ? {} : retention;
  const forgotten = changes.findLast((change) => change.revision <= revision - revisions);
  return Math.max(oldest, forgotten === undefined ? 0 : forgotten.revision + 1);
};

/** Advances the service time. Leases expire in the order of their deadlines, each at a revision of its own. */
export const passTimeOnModel = (store: ModelStore, nowMs: number, limits: StoreModelLimits): ModelStore => {
  const timeMs = Math.max(store.timeMs, Math.floor(nowMs));
  return store.leases
    .map(({ lease, renewedAtMs, ttlMs }) => ({ lease, deadlineMs: renewedAtMs + ttlMs + limits.graceMs }))
    .filter(({ deadlineMs }) => deadlineMs <= timeMs)
    .sort((a, b) => a.deadlineMs - b.deadlineMs || a.lease - b.lease)
    .reduce((state, { lease }) => withoutLease(state, lease, limits), {
      ...store,
      timeMs,
      oldest: oldestRetained(store, limits),
    });
};

interface Executed {
  readonly state: ModelStore;
  readonly output: StoreAnswer;
}

const withLease = (store: ModelStore, lease: number, ttlMs: number): Executed => {
  const others = store.leases.filter((one) => one.lease !== lease);
  return {
    state: { ...store, leases: [...others, { lease, ttlMs, renewedAtMs: store.timeMs }] },
    output: { kind: "lease", lease, ttlMs, revision: store.revision },
  };
};

const compacted = (store: ModelStore, oldest: number, { retention }: ModelLimits): ModelStore =>
  retention === undefined ? { ...store, oldest } : { ...store, oldest, compacted: oldest };

/** Performs any command. The store is free to choose the id of a new lease, so the caller passes it as `newLease`. */
export const applyToModel = (
  store: ModelStore,
  command: StoreCommand,
  newLease: number,
  limits: StoreModelLimits,
): Executed => {
  const refused = (output: KeyValueRefused): Executed => ({ state: store, output });
  const { revision, oldest, leases } = store;
  switch (command.kind) {
    case "grant":
      if (command.ttlMs < limits.ttlMsMin || command.ttlMs > limits.ttlMsMax)
        return refused(refusedBy(store, "malformed"));
      if (leases.length >= limits.leasesMax) return refused(refusedBy(store, "too many leases"));
      return withLease(store, newLease, command.ttlMs);
    case "renew":
    case "revoke": {
      const found = leases.find(({ lease }) => lease === command.lease);
      if (found === undefined) return refused(refusedBy(store, "lease ended"));
      if (command.kind === "renew") return withLease(store, found.lease, found.ttlMs);
      const state = withoutLease(store, found.lease, limits);
      return { state, output: { kind: "revoked", revision: state.revision } };
    }
    case "compact":
      if (command.revision > revision) return refused(refusedBy(store, "future revision"));
      if (command.revision <= oldest) return refused({ ...refusedBy(store, "compacted"), oldest });
      return { state: compacted(store, command.revision, limits), output: { kind: "compacted", revision } };
    default:
      return executeOnModel(store, command, limits);
  }
};

/** Answers any query but one for changes, whose answer may end at any revision. */
export const askModel = (
  store: ModelStore,
  query: Exclude<StoreQuery, ChangesRequest>,
  limits: ModelLimits,
): StoreResult => {
  if (!("kind" in query)) return queryModel(store, query, limits);
  if (query.kind === "leases")
    return { kind: "leases", leases: store.leases.map(({ lease }) => lease).sort((a, b) => a - b) };
  const found = store.leases.find(({ lease }) => lease === query.lease);
  if (found === undefined) return refusedBy(store, "lease ended");
  const { lease, ttlMs, renewedAtMs } = found;
  const remainingMs = Math.max(0, renewedAtMs + ttlMs - store.timeMs);
  return { kind: "lease", ttlMs, remainingMs, keys: entriesOf(store, lease).map(({ key }) => key) };
};

/** Why the store cannot list the changes after a revision, or null. */
export const changesRefusal = (store: ModelStore, after: number): KeyValueRefused | null => {
  if (after > store.revision) return refusedBy(store, "future revision");
  return after + 1 < store.oldest ? { ...refusedBy(store, "compacted"), oldest: store.oldest } : null;
};

const asArray = (entry: KeyValue | null): KeyValue | null => entry && shown(entry, { asArrays: true });

/** The events of a watch up to the revision `until`. */
export const eventsOf = (
  { changes, compacted }: ModelStore,
  request: ChangesRequest,
  until: number,
): readonly StoreEvent[] =>
  changes
    .filter(({ revision, key }) => revision > request.after && revision <= until && contains(request.keys, key))
    .filter(({ entry }) => request.only !== (entry === null ? "put" : "delete"))
    .map(({ revision, key, entry, previous }) => ({
      revision,
      key,
      entry: asArray(entry),
      ...(request.previous === true && revision !== compacted && { previous: asArray(previous) }),
    }));
