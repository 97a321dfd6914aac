import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import type { Disk } from "../backend/stream.ts";
import { keyBytes } from "../backend/sums.ts";
import { treeFind } from "../backend/tree-reads.ts";
import { valueAs } from "../backend/value-files.ts";
import { admitCompactor, isCompactorWrite } from "../etcd/compactor-write.ts";
import type {
  EtcdAnswer,
  EtcdOperation,
  EtcdPut,
  EtcdRange,
  EtcdRangeResponse,
  EtcdRefusal,
  EtcdRefused,
  EtcdResponse,
  EtcdTransaction,
} from "../etcd/etcd-types.ts";
import { changesSince } from "../history/history.ts";
import { compactedRevision } from "../leases/coordination.ts";
import { findLease } from "../leases/leases.ts";
import { fitsReserve, leaseAfter } from "../leases/queue-rules.ts";
import { commandRefusal, operationRefusal, operationsIn } from "./command-refusal.ts";
import { isPlainPut } from "./command-shape.ts";
import { holds } from "./conditions.ts";
import { countKeys } from "./key-source.ts";
import {
  chargedBytes,
  chargesHistory,
  draftOf,
  indexBytes,
  isIndexFull,
  type KeyValueState,
  leaseOfKey,
  oldestReadable,
  type Write,
} from "./key-value-state.ts";
import type { Keys, KeyValueLimits } from "./key-value-types.ts";
import { hasTooManyKeys, range, visitWork } from "./range.ts";
import { compactedBefore, refusal as refusalFor, revisionRefusal } from "./refusal.ts";
import { spanOf } from "./span.ts";
import { leave, withoutSpan } from "./unfinished.ts";
import { readWork } from "./value-order.ts";
import { endRevision, put, remove } from "./writes.ts";

/*
 * Applies operations and transactions atomically. For most commands it is clear in advance that they are short and
 * can't fail, so they write to the store directly. The others first run on a copy-on-write *draft* of the store, which
 * yields only the answer and a list of writes. If the command succeeds, `unfinished.ts` then performs those writes.
 */

/** The limits and the meter for one command. */
export interface CommandContext {
  readonly disk: Disk;
  readonly limits: KeyValueLimits;
  readonly storeBytesMax: number;
  readonly meter: Meter;
  /**
   * False before the first epoch, and with PBFT. The command then has no work limit, and the rules in
   * `queue-rules.ts` do not apply.
   */
  readonly isMetered: boolean;
  /** Whether the command is in etcd's dialect. */
  readonly isEtcd: boolean;
  /** Whether Kubernetes' compactor may exceed the quota. It may from the log's first entry with etcd URLs on. */
  readonly admitsCompactor?: boolean;
}

type Outcome = Extract<EtcdAnswer, { readonly kind: "done" | "refused" }>;

/** A command in progress. */
interface Attempt extends CommandContext {
  /** The store as it was before the command, and the writes so far. Null if the command runs on the store itself. */
  readonly draft: { readonly base: KeyValueState; readonly writes: Write[]; hasClearedHistory: boolean } | null;
}

const read = (state: KeyValueState, request: EtcdRange, { disk, meter, isEtcd }: CommandContext): EtcdRangeResponse =>
  range(state, disk, isEtcd ? ({ ...request, dialect: "etcd" } as EtcdRange) : request, meter);

/** Deletes a key or a range. Returns the number of deleted keys. */
const removeAll = (state: KeyValueState, keys: Keys, { disk, draft }: Attempt): number => {
  if (draft === null) return Number(remove(state, disk, keys.key));
  const span = spanOf(keys);
  const count = countKeys(state, span, null);
  if (count === 0) return 0;
  const { rest, clears } = withoutSpan(state.root, span, state, draft.base.history);
  state.root = rest;
  draft.hasClearedHistory ||= clears;
  draft.writes.push({ kind: "delete range", span });
  return count;
};

const putDone: EtcdResponse = { kind: "put" };

const performPut = (state: KeyValueState, command: EtcdPut, attempt: Attempt): EtcdResponse => {
  const { disk, isMetered, draft } = attempt;
  const { key, value } = command;
  const previous = command.previous === true ? (read(state, { key }, attempt).entries[0] ?? null) : undefined;
  const lease = isMetered ? leaseAfter(state, command) : Number(command.lease ?? 0);
  put(state, disk, key, value, lease);
  draft?.writes.push({ kind: "put", key, value, lease });
  return previous === undefined ? putDone : { kind: "put", previous };
};

/**
 * A deletion is charged for at most this many keys, so that no deletion is refused as too large for its number of keys.
 */
const deletedKeysCountedMax = 100_000;

const performDelete = (
  state: KeyValueState,
  operation: EtcdOperation & { readonly kind: "delete" },
  attempt: Attempt,
): EtcdResponse | EtcdRefused => {
  const { meter } = attempt;
  if (operation.previous === true && hasTooManyKeys(state, operation, meter)) return refusalFor(state, "too large");
  const previous = operation.previous === true ? read(state, operation, attempt).entries : undefined;
  if (isExhausted(meter)) return refusalFor(state, "too large");
  const deleted = removeAll(state, operation, attempt);
  meter.spent += Math.min(deleted, deletedKeysCountedMax) * visitWork;
  return previous === undefined ? { kind: "delete", deleted } : { kind: "delete", deleted, previous };
};

const leafKeys = 64;

const performRange = (present: KeyValueState, request: EtcdRange, attempt: Attempt): EtcdResponse | EtcdRefused => {
  const { meter, draft } = attempt;
  const { end, revision: wanted = 0 } = request;
  // Only inside a transaction, etcd compares a negative revision with that of the last compaction.
  if (wanted < 0 && wanted < compactedRevision(draft!.base))
    return compactedBefore(present, oldestReadable(draft!.base));
  const revision = Math.max(0, wanted);
  const state = revision === 0 ? present : draft!.base;
  if (hasTooManyKeys(state, request, meter)) return refusalFor(state, "too large");
  const oldest = (): number => (draft!.hasClearedHistory ? state.revision + 2 : oldestReadable(state));
  const refused = revision === 0 ? null : revisionRefusal(state, revision, oldest());
  if (refused !== null) return refused;
  // Charge for counting the keys at a past revision, which may scan the leaf of each key that was created or deleted
  // since.
  if (revision !== 0 && end) {
    const changes = changesSince(state.history!, revision);
    meter.spent += changes + Math.min(state.root.size, leafKeys * changes);
  }
  if (isExhausted(meter)) return refusalFor(state, "too large");
  const response = read(state, request, attempt);
  return isExhausted(meter) ? refusalFor(state, "too large") : response;
};

const hasEndedLease = ({ coordination }: KeyValueState, { lease = 0 }: EtcdPut, { isEtcd }: CommandContext): boolean =>
  lease !== 0 && findLease(coordination!.leases, lease, isEtcd) === 0;

const keepsSomething = ({ ignoreValue, ignoreLease }: EtcdPut): boolean => ignoreValue === true || ignoreLease === true;

/**
 * Fills in the value and the lease that a put keeps from the existing key. Returns a refusal instead if the stored keys
 * or leases rule the put out.
 */
const resolvePut = (state: KeyValueState, command: EtcdPut, context: CommandContext): EtcdPut | EtcdRefusal => {
  if (hasEndedLease(state, command, context)) return "lease ended";
  if (!keepsSomething(command)) return command;
  const cell = treeFind(state.root, command.key);
  if (cell === null) return "key not found";
  const lease = command.ignoreLease === true ? leaseOfKey(state, command.key) : (command.lease ?? 0);
  if (command.ignoreValue !== true) return { ...command, lease };
  context.meter.spent += readWork + cell.length;
  return { ...command, lease, value: valueAs({ values: state.values, disk: context.disk }, cell, "array") };
};

const growsIndex = (state: KeyValueState, { key, lease = 0 }: EtcdPut): boolean =>
  treeFind(state.root, key) === null || (lease !== 0 && leaseOfKey(state, key) === 0);

/** Whether the quota or the memory rules out a single put. */
const lacksSpaceFor = (
  state: KeyValueState,
  command: EtcdPut,
  { storeBytesMax, isMetered }: CommandContext,
): boolean => {
  const { key, value } = command;
  if (isIndexFull(state) && growsIndex(state, command) && !fitsReserve(state, command, storeBytesMax)) return true;
  // Look up the old value only if the store is nearly full.
  if (chargedBytes(state) + key.length + value.length + keyBytes <= storeBytesMax) return false;
  if (isMetered && fitsReserve(state, command, storeBytesMax)) return false;
  const before = chargesHistory(state) ? null : treeFind(state.root, key);
  const grows = before === null ? key.length + value.length + keyBytes : value.length - before.length;
  return grows > 0 && chargedBytes(state) + grows > storeBytesMax;
};

/** Performs an operation at the next revision. Later operations of the same command see its writes. */
const perform = (state: KeyValueState, operation: EtcdOperation, context: Attempt): EtcdResponse | EtcdRefused => {
  const { meter } = context;
  if (isExhausted(meter)) return refusalFor(state, "too large");
  if (operation.kind === "range") return performRange(state, operation, context);
  if (operation.kind === "put") {
    const resolved = resolvePut(state, operation, context);
    return typeof resolved === "string" ? refusalFor(state, resolved) : performPut(state, resolved, context);
  }
  if (operation.kind === "delete") return performDelete(state, operation, context);
  // In etcd's dialect, conditions see the store as it was before the command. A command without a draft has written
  // nothing before its conditions, so the store itself will do.
  const compared = context.isEtcd ? (context.draft?.base ?? state) : state;
  const succeeded = operation.compare.every((compare) => holds(compared, compare, context));
  if (isExhausted(meter)) return refusalFor(state, "too large");
  const responses: EtcdResponse[] = [];
  for (const each of succeeded ? operation.success : operation.failure) {
    const response = perform(state, each, context);
    if (response.kind === "refused") return response;
    responses.push(response);
  }
  return { kind: "transaction", succeeded, responses };
};

export const hasWritten = (response: EtcdResponse): boolean => {
  if (response.kind === "delete") return response.deleted > 0;
  if (response.kind === "transaction") return response.responses.some(hasWritten);
  return response.kind === "put";
};

/** Whether an operation may exhaust its meter after it has written something. */
const mayBeTooLarge = (command: EtcdOperation, { limits, meter }: CommandContext): boolean => {
  if (command.kind !== "transaction") return false;
  const readWorkMax = limits.keyBytesMax + limits.valueBytesMax + 2 * keyBytes + readWork;
  let work = meter.spent;
  for (const each of operationsIn(command)) {
    const selectors = each.kind === "transaction" ? each.compare : [each];
    if (selectors.some((keys) => "end" in keys && keys.end)) return true;
    const reads = each.kind === "transaction" || each.kind === "range" || each.previous === true;
    work += selectors.length * (reads ? readWorkMax : visitWork);
  }
  return work > meter.max;
};

/** Whether `perform` may refuse an operation, delete many keys, or need the store as it was, on any of its branches. */
const needsDraft = (state: KeyValueState, operation: EtcdOperation, context: CommandContext): boolean => {
  if (operation.kind === "put") return keepsSomething(operation) || hasEndedLease(state, operation, context);
  if (operation.kind === "delete") return Boolean(operation.end);
  if (operation.kind === "range") return Boolean(operation.revision);
  return [...operation.success, ...operation.failure].some(
    (each) => (context.isEtcd && each.kind === "transaction") || needsDraft(state, each, context),
  );
};

/** An upper bound of the bytes that a command adds to the store. */
const growthMax = (operation: EtcdOperation): number => {
  if (operation.kind === "put") return operation.key.length + operation.value.length + keyBytes;
  if (operation.kind !== "transaction") return 0;
  const sum = (branch: readonly EtcdOperation[]): number => branch.reduce((bytes, each) => bytes + growthMax(each), 0);
  return Math.max(sum(operation.success), sum(operation.failure));
};

const atOnce = ({ disk, limits, storeBytesMax, meter, isMetered, isEtcd }: CommandContext): Attempt => ({
  disk,
  limits,
  storeBytesMax,
  meter,
  isMetered,
  isEtcd,
  draft: null,
});

/** How much the writes of a draft add to what counts against the quota. */
const growthOf = (state: KeyValueState, draft: KeyValueState, writes: readonly Write[]): number =>
  chargesHistory(state)
    ? writes.reduce((sum, each) => sum + (each.kind === "put" ? each.key.length + each.value.length + keyBytes : 0), 0)
    : draft.root.bytes - state.root.bytes;

/** Whether a command may exceed the quota. */
const admitOverQuota = (state: KeyValueState, command: EtcdOperation, context: CommandContext): boolean => {
  const { admitsCompactor, isMetered, storeBytesMax } = context;
  if (admitsCompactor === true && isCompactorWrite(command)) return admitCompactor(state, storeBytesMax);
  return isMetered && fitsReserve(state, command, storeBytesMax);
};

const applyOnDraft = (state: KeyValueState, command: EtcdOperation, context: CommandContext): Outcome => {
  const draft = draftOf(state);
  const writes: Write[] = [];
  const response = perform(draft, command, { ...context, draft: { base: state, writes, hasClearedHistory: false } });
  if (response.kind === "refused") return response;
  if (writes.length === 0) return { kind: "done", revision: state.revision, response };
  const grows = growthOf(state, draft, writes);
  const lacksMemory = isIndexFull(state) && indexBytes(draft) > indexBytes(state);
  const lacksSpace = lacksMemory || (grows > 0 && chargedBytes(state) + grows > context.storeBytesMax);
  if (lacksSpace && !admitOverQuota(state, command, context)) return refusalFor(state, "no space");
  leave(state, [...writes, { kind: "end revision" }]);
  return { kind: "done", revision: state.revision + 1, response };
};

/** A fast path for a single put. It is validated before anything is written, so it needs no draft. */
export const applyPut = (state: KeyValueState, command: EtcdPut, context: CommandContext): Outcome => {
  const { limits, meter } = context;
  const why = isPlainPut(command) ? operationRefusal(command, limits) : commandRefusal(state, command, limits, meter);
  const resolved = why ?? resolvePut(state, command, context);
  if (typeof resolved === "string") return refusalFor(state, resolved);
  if (lacksSpaceFor(state, resolved, context)) return refusalFor(state, "no space");
  const response = performPut(state, resolved, atOnce(context));
  endRevision(state);
  return { kind: "done", revision: state.revision, response };
};

/**
 * Applies a command atomically. All its writes share one new revision. A command that only reads, or deletes nothing,
 * leaves the revision unchanged.
 */
export const applyOperation = (state: KeyValueState, command: EtcdOperation, context: CommandContext): Outcome => {
  const { limits, storeBytesMax, meter, isMetered } = context;
  const why = commandRefusal(state, command, limits, meter);
  if (why !== null) return refusalFor(state, why);
  const isSafe =
    chargedBytes(state) + growthMax(command) <= storeBytesMax &&
    !isIndexFull(state) &&
    !needsDraft(state, command, context) &&
    !(isMetered && mayBeTooLarge(command, context));
  if (!isSafe) return applyOnDraft(state, command, context);
  const response = perform(state, command, atOnce(context));
  if (response.kind === "refused") return response;
  if (hasWritten(response)) endRevision(state);
  return { kind: "done", revision: state.revision, response };
};

/** Answers a transaction of the dialect that is sent as a query. It is refused if any branch writes. */
export const readTransaction = (
  state: KeyValueState,
  query: EtcdTransaction,
  reader: Pick<CommandContext, "disk" | "limits" | "meter">,
): Outcome => {
  const why = commandRefusal(state, query, reader.limits, reader.meter);
  if (why !== null) return refusalFor(state, why);
  if (operationsIn(query).some(({ kind }) => kind === "put" || kind === "delete"))
    return refusalFor(state, "malformed");
  return applyOnDraft(state, query, { ...reader, storeBytesMax: 0, isMetered: true, isEtcd: true });
};
