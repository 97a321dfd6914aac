import type {
  EtcdAnswer,
  EtcdCompare,
  EtcdEvent,
  EtcdKeyValue,
  EtcdOperation,
  EtcdPut,
  EtcdRange,
  EtcdRangeResponse,
  EtcdRefusal,
  EtcdRefused,
  EtcdResponse,
  EtcdTransaction,
  LeaseId,
} from "../../../service/store/etcd/etcd-types.ts";
import type {
  Keys,
  KeyValueAnswer,
  KeyValueLimits,
  KeyValueOperation,
  KeyValueResult,
  RangeRequest,
} from "../../../service/store/kv/key-value-types.ts";
import type { CoordinationLimits } from "../../../service/store/leases/coordination-types.ts";
import { type Specification, specificationOf } from "../../../tools/checkers/index.ts";
import { describeMachineCall, type MachineInput } from "../replication/machine-specification.ts";
import { forSender, hasDialect, leaseFor, namesLease } from "./model-dialect.ts";

/** A lease that has not ended. */
export interface ModelLease {
  readonly lease: LeaseId;
  readonly ttlMs: number;
  /** The service time of its grant or last renewal. */
  readonly renewedAtMs: number;
}

/** A store as lists. */
export interface ModelStore {
  /** The revision of the last write. */
  readonly revision: number;
  /** In ascending order of their keys. */
  readonly entries: readonly EtcdKeyValue[];
  /** Every change since the start, with what it replaced. Compaction only raises `oldest`. */
  readonly changes: readonly Required<EtcdEvent>[];
  /** The changes of earlier revisions are no longer available. */
  readonly oldest: number;
  /**
   * The revision of the last manual compaction. That compaction has also discarded the values that were overwritten at
   * this revision.
   */
  readonly compacted?: number;
  /** Whether there was a compaction at revision 0, which etcd's dialect allows once. */
  readonly isCompactedAtZero?: boolean;
  /** Whether the log has no epoch yet. Until it has, requests in etcd's dialect are refused. */
  readonly awaitsEpoch?: boolean;
  readonly leases: readonly ModelLease[];
  /** The service time. */
  readonly timeMs: number;
}

/**
 * Without `retention`, the model is exact only for a history of at most 100 changes. The store compacts a longer
 * history in larger steps, as it does a history that is retained by time or bytes.
 */
export type ModelLimits = Omit<KeyValueLimits, "partEntriesMax"> &
  Partial<Pick<CoordinationLimits, "changesMax" | "retention">>;

/** The overhead of a key in the size of a store. */
const bytesPerKey = 128;

/** Whether a key lies in a range. */
export const contains = ({ key, end = "" }: Keys, other: string): boolean => {
  if (end === "") return other === key;
  return other >= key && (end === "\0" || other < end);
};

const textOf = (value: string | Uint8Array): string =>
  typeof value === "string" ? value : Array.from(value, (byte) => String.fromCharCode(byte)).join("");

const sizeOf = (entries: readonly EtcdKeyValue[]): number =>
  entries.reduce((sum, { key, value }) => sum + key.length + value.length + bytesPerKey, 0);

const sortField = {
  key: "key",
  value: "value",
  create: "createRevision",
  mod: "modRevision",
  version: "version",
} as const;

const isWithin = (revision: number, min = 0, max = 0): boolean => revision >= min && (max === 0 || revision <= max);

/** An entry in the form that a request asks for. */
export const shown = (
  entry: EtcdKeyValue,
  { keysOnly, asArrays }: Pick<EtcdRange, "keysOnly" | "asArrays">,
): EtcdKeyValue => {
  if (keysOnly === true) return { ...entry, value: "" };
  if (asArrays !== true) return entry;
  return { ...entry, value: Uint8Array.from(textOf(entry.value), (letter) => letter.charCodeAt(0)) };
};

const byKey = (a: EtcdKeyValue, b: EtcdKeyValue): number => (a.key < b.key ? -1 : 1);

/** The entries of an earlier revision, by replaying the changes from the start. */
export const entriesAt = ({ changes }: ModelStore, revision: number): readonly EtcdKeyValue[] => {
  const latest = new Map(changes.filter((change) => change.revision <= revision).map(({ key, entry }) => [key, entry]));
  return [...latest.values()].filter((entry) => entry !== null).sort(byKey);
};

/** A refusal. It changes nothing. */
export const refusedBy = ({ revision }: ModelStore, why: EtcdRefusal): EtcdRefused => ({
  kind: "refused",
  why,
  revision,
});

/** The revision of the last compaction; -1 before the first. */
export const lastCompaction = ({ oldest, isCompactedAtZero }: ModelStore): number =>
  oldest > 0 || isCompactedAtZero === true ? oldest : -1;

/** Why a revision cannot be read, or null. */
export const unreadable = (store: ModelStore, revision: number): EtcdRefused | null => {
  if (revision > store.revision) return refusedBy(store, "future revision");
  // The current revision needs no history.
  const oldest = store.oldest === store.revision + 1 ? store.revision : store.oldest;
  return revision > 0 && revision < oldest ? { ...refusedBy(store, "compacted"), oldest } : null;
};

const read = (store: ModelStore, request: EtcdRange, isEtcd: boolean): EtcdRangeResponse | EtcdRefused => {
  const { revision = 0 } = request;
  const entries = () => (revision > 0 ? entriesAt(store, revision) : store.entries);
  const response = unreadable(store, revision) ?? select(entries(), request);
  const hidesLeases = isEtcd && request.keysOnly === true && request.sort?.by !== "value";
  if (response.kind === "refused" || !hidesLeases) return response;
  return { ...response, entries: response.entries.map(({ lease, ...entry }) => entry) };
};

const select = (entries: readonly EtcdKeyValue[], request: EtcdRange): EtcdRangeResponse => {
  const matching = entries.filter(({ key }) => contains(request, key));
  const count = matching.length;
  if (request.countOnly === true) return { kind: "range", entries: [], count, more: false };
  const { limit = 0, sort, modRevisionMin, modRevisionMax, createRevisionMin, createRevisionMax } = request;
  const isFiltered = [modRevisionMin, modRevisionMax, createRevisionMin, createRevisionMax].some(Boolean);
  const isCutFirst = request.isOrderImplied === true && limit > 0 && !isFiltered;
  const wanted = (isCutFirst ? matching.slice(0, limit + 1) : matching).filter(
    ({ modRevision, createRevision }) =>
      isWithin(modRevision, modRevisionMin, modRevisionMax) &&
      isWithin(createRevision, createRevisionMin, createRevisionMax),
  );
  if (sort !== undefined) {
    const field = sortField[sort.by];
    const order = (a: EtcdKeyValue, b: EtcdKeyValue): number =>
      a[field] < b[field] ? -1 : a[field] > b[field] ? 1 : 0;
    wanted.sort((a, b) => (sort.descending ? order(b, a) : order(a, b)));
  }
  const taken = limit <= 0 ? wanted : wanted.slice(0, limit);
  return {
    kind: "range",
    entries: taken.map((entry) => shown(entry, request)),
    count,
    more: taken.length < wanted.length,
  };
};

const compares = (
  { relation, target, value }: EtcdCompare,
  entry: EtcdKeyValue | undefined,
  isEtcd: boolean,
): boolean => {
  // A missing key has no value, but its revisions and its version are 0.
  if (target === "value" && entry === undefined) return false;
  const [is, wanted] =
    target === "lease"
      ? [BigInt(leaseFor(entry?.lease ?? 0, isEtcd)), BigInt(value)]
      : [entry?.[sortField[target]] ?? 0, value];
  return { "=": is === wanted, "!=": is !== wanted, "<": is < wanted, ">": is > wanted }[relation];
};

const isFulfilled = ({ entries }: ModelStore, compare: EtcdCompare, isEtcd: boolean): boolean => {
  const matching = entries.filter(({ key }) => contains(compare, key));
  return (matching.length === 0 ? [undefined] : matching).every((entry) => compares(compare, entry, isEtcd));
};

/** What the operations of one command share. */
interface Context {
  readonly limits: ModelLimits;
  readonly isEtcd: boolean;
  readonly before: ModelStore;
}

/**
 * The store after one operation, and the response. The store's revision changes only when the whole command has ended.
 */
type Step = readonly [ModelStore, EtcdResponse | EtcdRefused];

const isQueueKey = (key: string): boolean => /^_(locks|elections)\/[^/]*\//.test(key);

/** The lease of a key after a put. The key of a lock or an election keeps its lease if the put names no lease. */
const leaseAfter = ({ entries }: ModelStore, { key, lease = 0, ignoreLease }: EtcdPut): LeaseId =>
  ignoreLease === true || (lease === 0 && isQueueKey(key))
    ? (entries.find((entry) => entry.key === key)?.lease ?? 0)
    : lease;

const putInto = (store: ModelStore, operation: EtcdPut, isEtcd: boolean): Step => {
  const { key, ignoreValue = false, ignoreLease = false } = operation;
  const revision = store.revision + 1;
  const lease = operation.lease
    ? store.leases.find(namesLease(operation.lease, isEtcd))?.lease
    : leaseAfter(store, operation);
  if (lease === undefined) return [store, refusedBy(store, "lease ended")];
  const previous = store.entries.find((entry) => entry.key === key) ?? null;
  if ((ignoreValue || ignoreLease) && previous === null) return [store, refusedBy(store, "key not found")];
  const entry: EtcdKeyValue = {
    key,
    value: textOf((ignoreValue ? previous! : operation).value),
    createRevision: previous?.createRevision ?? revision,
    modRevision: revision,
    version: (previous?.version ?? 0) + 1,
    ...(lease !== 0 && { lease }),
  };
  const entries = [...store.entries.filter((other) => other !== previous), entry].sort(byKey);
  return [
    { ...store, entries, changes: [...store.changes, { revision, key, entry, previous }] },
    operation.previous === true ? { kind: "put", previous } : { kind: "put" },
  ];
};

/** Deletes entries, as part of the next revision. */
export const without = (store: ModelStore, deleted: readonly EtcdKeyValue[]): ModelStore => ({
  ...store,
  entries: store.entries.filter((entry) => !deleted.includes(entry)),
  changes: [
    ...store.changes,
    ...deleted.map((previous) => ({ revision: store.revision + 1, key: previous.key, entry: null, previous })),
  ],
});

const deleteFrom = (store: ModelStore, operation: EtcdOperation & { kind: "delete" }, limits: ModelLimits): Step => {
  const previous = store.entries.filter(({ key }) => contains(operation, key));
  const deleted = previous.length;
  // A deletion with more changes than the history can hold clears the history at once.
  const oldest =
    limits.retention === undefined && deleted > (limits.changesMax ?? deleted) ? store.revision + 2 : store.oldest;
  return [
    { ...without(store, previous), oldest },
    operation.previous === true ? { kind: "delete", deleted, previous } : { kind: "delete", deleted },
  ];
};

const perform = (store: ModelStore, operation: EtcdOperation, context: Context): Step => {
  const { limits, isEtcd, before } = context;
  if (operation.kind === "range") {
    const { revision = 0 } = operation;
    const isCompacted = revision < 0 && revision < lastCompaction(store);
    const oldest = Math.min(store.revision, Math.max(1, store.oldest));
    return [store, isCompacted ? { ...refusedBy(store, "compacted"), oldest } : read(store, operation, isEtcd)];
  }
  if (operation.kind === "put") return putInto(store, operation, isEtcd);
  if (operation.kind === "delete") return deleteFrom(store, operation, limits);
  const succeeded = operation.compare.every((compare) => isFulfilled(isEtcd ? before : store, compare, isEtcd));
  const responses: EtcdResponse[] = [];
  let after = store;
  for (const each of succeeded ? operation.success : operation.failure) {
    const [next, response] = perform(after, each, context);
    if (response.kind === "refused") return [store, response];
    after = next;
    responses.push(response);
  }
  return [after, { kind: "transaction", succeeded, responses }];
};

/** Gives all changes of a command one new revision, and compacts the history to its limit. */
export const committed = (store: ModelStore, { changesMax, retention }: ModelLimits): ModelStore => {
  const { changes } = store;
  const revision = changes.at(-1)?.revision ?? store.revision;
  if (retention !== undefined) return { ...store, revision };
  const forgotten = changesMax === undefined ? undefined : changes.at(-changesMax - 1);
  const oldest = Math.max(store.oldest, forgotten === undefined ? 0 : forgotten.revision + 1);
  return { ...store, revision, oldest };
};

const putsIn = (operation: EtcdOperation): readonly EtcdPut[] => {
  if (operation.kind === "transaction") return [...operation.success, ...operation.failure].flatMap(putsIn);
  return operation.kind === "put" ? [operation] : [];
};

/**
 * Whether a command only joins the queues of locks, which a full store still allows. The model ignores the limit on the
 * extra space for such commands.
 */
const onlyJoinsQueues = (store: ModelStore, command: EtcdOperation): boolean =>
  putsIn(command).every((put) => isQueueKey(put.key) && leaseAfter(store, put) !== 0);

interface Writes {
  readonly puts: readonly string[];
  readonly deletes: readonly Keys[];
}

/**
 * The writes of a branch, or null if it may write a key twice. As in etcd, there is one exception: a nested transaction
 * may delete a key that an earlier nested transaction put. The dialect also overlooks deletions without an upper bound.
 */
const writesOf = (branch: readonly EtcdOperation[], isEtcd: boolean): Writes | null => {
  const deletes: Keys[] = branch.filter((each) => each.kind === "delete").filter(({ end }) => !isEtcd || end !== "\0");
  const puts: string[] = [];
  const isFree = (key: string): boolean => !puts.includes(key) && !deletes.some((keys) => contains(keys, key));
  for (const { success, failure } of branch.filter((operation) => operation.kind === "transaction")) {
    const either = writesOf(success, isEtcd);
    const or = writesOf(failure, isEtcd);
    if (either === null || or === null || ![...either.puts, ...or.puts].every(isFree)) return null;
    puts.push(...either.puts, ...or.puts);
    deletes.push(...either.deletes, ...or.deletes);
  }
  for (const { key } of branch.filter((operation) => operation.kind === "put")) {
    if (!isFree(key)) return null;
    puts.push(key);
  }
  return { puts, deletes };
};

const keysRefusal = ({ key, end = "" }: Keys, { keyBytesMax }: ModelLimits): EtcdRefusal | null => {
  if (key === "") return "empty key";
  return Math.max(key.length, end.length) > keyBytesMax ? "key too large" : null;
};

const refusalOf = (operation: EtcdOperation, limits: ModelLimits, isEtcd: boolean): EtcdRefusal | null => {
  if (operation.kind === "transaction") return transactionRefusal(operation, limits, isEtcd);
  const why = keysRefusal(operation, limits);
  if (why !== null || operation.kind !== "put") return why;
  if (operation.ignoreValue && operation.value.length > 0) return "value provided";
  if (operation.ignoreLease && operation.lease) return "lease provided";
  return operation.value.length > limits.valueBytesMax ? "value too large" : null;
};

const duplicateIn = (operation: EtcdOperation, isEtcd: boolean): EtcdRefusal | null =>
  writesOf([operation], isEtcd) === null ? "duplicate key" : null;

/**
 * Why a transaction is refused, or null. In etcd's dialect, all levels of nesting share one limit on operations, and
 * duplicate keys are checked only at the end.
 */
const transactionRefusal = (transaction: EtcdTransaction, limits: ModelLimits, isEtcd: boolean): EtcdRefusal | null => {
  const { compare, success, failure } = transaction;
  const left = limits.operationsMax - Math.max(compare.length, success.length, failure.length);
  if (left < 0) return "too many operations";
  const inner = isEtcd ? { ...limits, operationsMax: left } : limits;
  const refusals = [
    ...compare.map((keys) => keysRefusal(keys, limits)),
    ...[...success, ...failure].map((operation) => refusalOf(operation, inner, isEtcd)),
  ];
  return refusals.find((why) => why !== null) ?? (isEtcd ? null : duplicateIn(transaction, false));
};

type Outcome = Extract<EtcdAnswer, { readonly kind: "done" | "refused" }>;

/** Performs a command. It has no effect if it is refused. */
export const executeOnModel = (
  store: ModelStore,
  command: EtcdOperation,
  limits: ModelLimits,
): { readonly state: ModelStore; readonly output: Outcome } => {
  const isEtcd = hasDialect(command);
  const why = refusalOf(command, limits, isEtcd) ?? duplicateIn(command, isEtcd);
  if (why !== null) return { state: store, output: refusedBy(store, why) };
  const [draft, response] = perform(store, command, { limits, isEtcd, before: store });
  if (response.kind === "refused") return { state: store, output: response };
  if (sizeOf(draft.entries) > Math.max(limits.storeBytesMax, sizeOf(store.entries)) && !onlyJoinsQueues(store, command))
    return { state: store, output: refusedBy(store, "no space") };
  const state = committed(draft, limits);
  return { state, output: { kind: "done", revision: state.revision, response: forSender(command, response) } };
};

/** Answers a query. */
export const queryModel = (store: ModelStore, request: EtcdRange, limits: ModelLimits): Outcome => {
  const why = keysRefusal(request, limits);
  const response = why === null ? forSender(request, read(store, request, hasDialect(request))) : refusedBy(store, why);
  return response.kind === "refused" ? response : { kind: "done", revision: store.revision, response };
};

/** A store without keys. */
export const emptyModel: ModelStore = { revision: 1, entries: [], changes: [], oldest: 0, leases: [], timeMs: 0 };

/**
 * A reference model of the key-value store, on a sorted list. It shares no code with the store, so histories that are
 * checked against it also reveal bugs in the store's commands. Commands must be well-formed, and read no old revision.
 */
export const keyValueModel = (
  limits: ModelLimits,
): Specification<ModelStore, MachineInput<KeyValueOperation, RangeRequest>, KeyValueAnswer | KeyValueResult> =>
  specificationOf<ModelStore, MachineInput<KeyValueOperation, RangeRequest>, KeyValueAnswer | KeyValueResult>({
    name: "key-value store",
    init: () => emptyModel,
    apply(state, input) {
      if (input.kind === "query") return { state, output: queryModel(state, input.query, limits) as KeyValueResult };
      const { state: after, output } = executeOnModel(state, input.command, limits);
      // Drop the history from the state. Otherwise no two orders of the same commands would end in the same state, and
      // a search would have to try every order.
      return { state: { ...after, changes: [], oldest: after.revision }, output: output as KeyValueAnswer };
    },
    readOnly: (input) => input.kind === "query",
    describe: describeMachineCall,
  });
