import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import type { Cell } from "../backend/cell.ts";
import type { Disk } from "../backend/stream.ts";
import { keyBytes } from "../backend/sums.ts";
import { treeFind } from "../backend/tree-reads.ts";
import { valueAs } from "../backend/value-files.ts";
import { changesSince } from "../history/history.ts";
import { ttlOf } from "../leases/leases.ts";
import { fitsReserve, leaseAfter } from "../leases/queue-rules.ts";
import type { Bytes } from "./bytes.ts";
import { commandRefusal, operationRefusal, operationsIn } from "./command-refusal.ts";
import { isPlainPut } from "./command-shape.ts";
import { countKeys, visitKeys } from "./key-source.ts";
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
import type {
  Keys,
  KeyValueAnswer,
  KeyValueCompare,
  KeyValueLimits,
  KeyValueOperation,
  KeyValueRefusal,
  KeyValueRefused,
  KeyValueResponse,
  RangeRequest,
} from "./key-value-types.ts";
import { hasTooManyKeys, range, visitWork } from "./range.ts";
import { refusal as refusalFor, revisionRefusal } from "./refusal.ts";
import { keyComparisonWork } from "./sort-heap.ts";
import { spanOf } from "./span.ts";
import { leave, withoutSpan } from "./unfinished.ts";
import { readWork } from "./value-order.ts";
import { endRevision, put, remove } from "./writes.ts";

/*
 * Applies operations and transactions atomically. Most commands can be shown in advance to be short and not to fail, and
 * write the store at once. The others run on a copy-on-write draft, which only gives the answer and a list of writes. If
 * the command succeeds, these are left for `unfinished.ts`.
 */

/** The limits and the meter for one command. */
export interface CommandContext {
  readonly disk: Disk;
  readonly limits: KeyValueLimits;
  readonly storeBytesMax: number;
  readonly meter: Meter;
  /**
   * False if replicas of older releases may apply this log entry too. To get the same result as they do, the command
   * then has no work limit, and the rules in `queue-rules.ts` do not apply.
   */
  readonly isMetered: boolean;
}

/** A command in progress. */
interface Attempt extends CommandContext {
  /** The store as it was before the command, and the writes so far. Null if the command runs on the store itself. */
  readonly draft: { readonly base: KeyValueState; readonly writes: Write[]; hasClearedHistory: boolean } | null;
}

const matches = (compare: KeyValueCompare, found: Bytes | number | null): boolean => {
  const { relation, value } = compare;
  // Every comparison with the value of an absent key fails, even "!=".
  if (compare.target === "value" && found === null) return false;
  const is = found ?? 0;
  if (relation === "=") return is === value;
  if (relation === "!=") return is !== value;
  return relation === "<" ? is < value : is > value;
};

const actual = (
  state: KeyValueState,
  disk: Disk,
  { target }: KeyValueCompare,
  key: Bytes,
  cell: Cell,
): Bytes | number => {
  if (target === "lease") return leaseOfKey(state, key);
  if (target === "value") return valueAs({ values: state.values, disk }, cell, "text") as Bytes;
  if (target === "create") return cell.createRevision;
  return target === "mod" ? cell.modRevision : cell.version;
};

/** Whether a condition holds for all its keys. The result is meaningless if the meter is exhausted afterwards. */
const holds = (state: KeyValueState, compare: KeyValueCompare, { disk, meter }: Attempt): boolean => {
  let found = false;
  let all = true;
  visitKeys(state, spanOf(compare), null, false, (key, cell) => {
    found = true;
    meter.spent += visitWork + keyComparisonWork(key) + (compare.target === "value" ? readWork + cell.length : 0);
    all = !isExhausted(meter) && matches(compare, actual(state, disk, compare, key, cell));
    return all;
  });
  return found ? all : matches(compare, null);
};

/** Deletes a key or a range. Returns the number of deleted keys. */
const removeAll = (state: KeyValueState, keys: Keys, { disk, draft }: Attempt): number => {
  if (draft === null) return Number(remove(state, disk, keys.key));
  const span = spanOf(keys);
  const count = countKeys(state, span, null);
  if (count === 0) return 0;
  const { rest, clears } = withoutSpan(state.root, span, state.edition, draft.base.history);
  state.root = rest;
  draft.hasClearedHistory ||= clears;
  draft.writes.push({ kind: "delete range", span });
  return count;
};

type Put = KeyValueOperation & { readonly kind: "put" };

const putDone: KeyValueResponse = { kind: "put" };

const performPut = (
  state: KeyValueState,
  command: Put,
  { disk, meter, isMetered, draft }: Attempt,
): KeyValueResponse => {
  const { key, value } = command;
  const previous = command.previous === true ? (range(state, disk, { key }, meter).entries[0] ?? null) : undefined;
  const lease = isMetered ? leaseAfter(state, command) : (command.lease ?? 0);
  put(state, disk, key, value, lease);
  draft?.writes.push({ kind: "put", key, value, lease });
  return previous === undefined ? putDone : { kind: "put", previous };
};

/** A deletion is charged for at most this many keys, so that none is too large. */
const deletedKeysCountedMax = 100_000;

const performDelete = (
  state: KeyValueState,
  operation: KeyValueOperation & { readonly kind: "delete" },
  attempt: Attempt,
): KeyValueResponse | KeyValueRefused => {
  const { disk, meter } = attempt;
  if (operation.previous === true && hasTooManyKeys(state, operation, meter)) return refusalFor(state, "too large");
  const previous = operation.previous === true ? range(state, disk, operation, meter).entries : undefined;
  if (isExhausted(meter)) return refusalFor(state, "too large");
  const deleted = removeAll(state, operation, attempt);
  meter.spent += Math.min(deleted, deletedKeysCountedMax) * visitWork;
  return previous === undefined ? { kind: "delete", deleted } : { kind: "delete", deleted, previous };
};

const leafKeys = 64;

const performRange = (
  present: KeyValueState,
  request: RangeRequest,
  { disk, meter, draft }: Attempt,
): KeyValueResponse | KeyValueRefused => {
  const { revision = 0, end } = request;
  const state = revision === 0 ? present : draft!.base;
  if (hasTooManyKeys(state, request, meter)) return refusalFor(state, "too large");
  const oldest = (): number => (draft!.hasClearedHistory ? state.revision + 2 : oldestReadable(state));
  const refused = revision === 0 ? null : revisionRefusal(state, revision, oldest());
  if (refused !== null) return refused;
  // Counting may look at the leaf of each key that was created or deleted since.
  if (revision !== 0 && end) {
    const changes = changesSince(state.history!, revision);
    meter.spent += changes + Math.min(state.root.size, leafKeys * changes);
  }
  if (isExhausted(meter)) return refusalFor(state, "too large");
  const response = range(state, disk, request, meter);
  return isExhausted(meter) ? refusalFor(state, "too large") : response;
};

const hasEndedLease = ({ coordination }: KeyValueState, { lease = 0 }: Put): boolean =>
  lease !== 0 && ttlOf(coordination!.leases, lease) === 0;

const growsIndex = (state: KeyValueState, { key, lease = 0 }: Put): boolean =>
  treeFind(state.root, key) === null || (lease !== 0 && leaseOfKey(state, key) === 0);

/** Why a single put is refused, or null. */
const putRefusal = (
  state: KeyValueState,
  command: Put,
  { limits, storeBytesMax, meter, isMetered }: CommandContext,
): KeyValueRefusal | null => {
  const refusal = isPlainPut(command)
    ? operationRefusal(command, limits)
    : commandRefusal(state, command, limits, meter);
  if (refusal !== null) return refusal;
  if (hasEndedLease(state, command)) return "lease ended";
  const { key, value } = command;
  if (isIndexFull(state) && growsIndex(state, command) && !fitsReserve(state, command, storeBytesMax))
    return "no space";
  // Look up the old value only if the store is nearly full.
  if (chargedBytes(state) + key.length + value.length + keyBytes <= storeBytesMax) return null;
  if (isMetered && fitsReserve(state, command, storeBytesMax)) return null;
  const before = chargesHistory(state) ? null : treeFind(state.root, key);
  const grows = before === null ? key.length + value.length + keyBytes : value.length - before.length;
  return grows > 0 && chargedBytes(state) + grows > storeBytesMax ? "no space" : null;
};

/** Performs an operation at the next revision. Later operations of the same command see its writes. */
const perform = (
  state: KeyValueState,
  operation: KeyValueOperation,
  context: Attempt,
): KeyValueResponse | KeyValueRefused => {
  const { meter } = context;
  if (isExhausted(meter)) return refusalFor(state, "too large");
  if (operation.kind === "range") return performRange(state, operation, context);
  if (operation.kind === "put")
    return hasEndedLease(state, operation) ? refusalFor(state, "lease ended") : performPut(state, operation, context);
  if (operation.kind === "delete") return performDelete(state, operation, context);
  const succeeded = operation.compare.every((compare) => holds(state, compare, context));
  if (isExhausted(meter)) return refusalFor(state, "too large");
  const responses: KeyValueResponse[] = [];
  for (const each of succeeded ? operation.success : operation.failure) {
    const response = perform(state, each, context);
    if (response.kind === "refused") return response;
    responses.push(response);
  }
  return { kind: "transaction", succeeded, responses };
};

const hasWritten = (response: KeyValueResponse): boolean => {
  if (response.kind === "delete") return response.deleted > 0;
  if (response.kind === "transaction") return response.responses.some(hasWritten);
  return response.kind === "put";
};

/** Whether an operation may exhaust its meter after it has written something. */
const mayBeTooLarge = (command: KeyValueOperation, { limits, meter }: CommandContext): boolean => {
  if (command.kind !== "transaction") return false;
  const readWorkMax = limits.keyBytesMax + limits.valueBytesMax + 2 * keyBytes + readWork;
  let work = meter.spent;
  for (const each of operationsIn(command)) {
    const selectors = each.kind === "transaction" ? each.compare : [each];
    if (selectors.some((keys) => "end" in keys)) return true;
    const reads = each.kind === "transaction" || each.kind === "range" || each.previous === true;
    work += selectors.length * (reads ? readWorkMax : visitWork);
  }
  return work > meter.max;
};

/** Whether `perform` may refuse an operation or delete many keys, on any of its branches. */
const needsDraft = (state: KeyValueState, operation: KeyValueOperation): boolean => {
  if (operation.kind === "put") return hasEndedLease(state, operation);
  if (operation.kind === "delete") return Boolean(operation.end);
  if (operation.kind === "range") return "revision" in operation;
  return [...operation.success, ...operation.failure].some((each) => needsDraft(state, each));
};

/** An upper bound of the bytes that a command adds to the store. */
const growthMax = (operation: KeyValueOperation): number => {
  if (operation.kind === "put") return operation.key.length + operation.value.length + keyBytes;
  if (operation.kind !== "transaction") return 0;
  const sum = (branch: readonly KeyValueOperation[]): number =>
    branch.reduce((bytes, each) => bytes + growthMax(each), 0);
  return Math.max(sum(operation.success), sum(operation.failure));
};

const atOnce = ({ disk, limits, storeBytesMax, meter, isMetered }: CommandContext): Attempt => ({
  disk,
  limits,
  storeBytesMax,
  meter,
  isMetered,
  draft: null,
});

/** How much the writes of a draft add to what counts against the quota. */
const growthOf = (state: KeyValueState, draft: KeyValueState, writes: readonly Write[]): number =>
  chargesHistory(state)
    ? writes.reduce((sum, each) => sum + (each.kind === "put" ? each.key.length + each.value.length + keyBytes : 0), 0)
    : draft.root.bytes - state.root.bytes;

const applyOnDraft = (state: KeyValueState, command: KeyValueOperation, context: CommandContext): KeyValueAnswer => {
  const [draft, writes] = [draftOf(state), [] as Write[]];
  const response = perform(draft, command, { ...context, draft: { base: state, writes, hasClearedHistory: false } });
  if (response.kind === "refused") return response;
  if (writes.length === 0) return { kind: "done", revision: state.revision, response };
  const grows = growthOf(state, draft, writes);
  const lacksMemory = isIndexFull(state) && indexBytes(draft) > indexBytes(state);
  const lacksSpace = lacksMemory || (grows > 0 && chargedBytes(state) + grows > context.storeBytesMax);
  if (lacksSpace && !(context.isMetered && fitsReserve(state, command, context.storeBytesMax)))
    return refusalFor(state, "no space");
  leave(state, [...writes, { kind: "end revision" }]);
  return { kind: "done", revision: state.revision + 1, response };
};

/** A fast path for a single put. It is validated before anything is written, so it needs no draft. */
export const applyPut = (state: KeyValueState, command: Put, context: CommandContext): KeyValueAnswer => {
  const why = putRefusal(state, command, context);
  if (why !== null) return refusalFor(state, why);
  const response = performPut(state, command, atOnce(context));
  endRevision(state);
  return { kind: "done", revision: state.revision, response };
};

/**
 * Applies a command atomically. All its writes share one new revision. A command that only reads, or deletes nothing,
 * leaves the revision unchanged.
 */
export const applyOperation = (
  state: KeyValueState,
  command: KeyValueOperation,
  context: CommandContext,
): KeyValueAnswer => {
  const { limits, storeBytesMax, meter, isMetered } = context;
  const why = commandRefusal(state, command, limits, meter);
  if (why !== null) return refusalFor(state, why);
  const isSafe =
    chargedBytes(state) + growthMax(command) <= storeBytesMax &&
    !isIndexFull(state) &&
    !needsDraft(state, command) &&
    !(isMetered && mayBeTooLarge(command, context));
  if (!isSafe) return applyOnDraft(state, command, context);
  const response = perform(state, command, atOnce(context));
  if (response.kind === "refused") return response;
  if (hasWritten(response)) endRevision(state);
  return { kind: "done", revision: state.revision, response };
};
