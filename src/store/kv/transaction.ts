import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import { createRevisionAt, lengthAt, modRevisionAt, valueAt, versionAt } from "../backend/leaf-values.ts";
import { keyBytes } from "../backend/sums.ts";
import { type Place, treeFind } from "../backend/tree.ts";
import { ttlOf } from "../leases/leases.ts";
import { fitsReserve, leaseAfter } from "../leases/queue-rules.ts";
import type { Bytes } from "./bytes.ts";
import { commandRefusal, operationRefusal, operationsIn } from "./command-refusal.ts";
import { isPlainPut } from "./command-shape.ts";
import { visitKeys } from "./key-source.ts";
import {
  endRevision,
  type KeyValueState,
  leaseOfKey,
  oldestReadable,
  put,
  remove,
  removeRange,
  viewOf,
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

/*
 * Applies operations and transactions atomically. Most commands can be shown in advance not to fail, and write the tree
 * in place. A command that might be refused halfway runs on a copy-on-write draft of the state, which replaces the
 * state only if the command succeeds.
 */

/** The limits and the meter for one command. */
export interface CommandContext {
  readonly limits: KeyValueLimits;
  readonly storeBytesMax: number;
  readonly meter: Meter;
  /**
   * False if replicas of older releases may apply this log entry too. To get the same result as they do, the command
   * then has no work limit, and the rules in `queue-rules.ts` do not apply.
   */
  readonly isMetered: boolean;
}

/** The position and the lease of an existing key. */
type Found = Place & { readonly lease: number };

const matches = (compare: KeyValueCompare, found: Found | null): boolean => {
  const { relation, value } = compare;
  // Every comparison with the value of an absent key fails, even "!=".
  if (compare.target === "value" && found === null) return false;
  const is = found === null ? 0 : actual(compare.target, found);
  if (relation === "=") return is === value;
  if (relation === "!=") return is !== value;
  return relation === "<" ? is < value : is > value;
};

const actual = (target: KeyValueCompare["target"], { values, at, lease }: Found): Bytes | number => {
  if (target === "lease") return lease;
  if (target === "value") return valueAt(values, at);
  if (target === "create") return createRevisionAt(values, at);
  return target === "mod" ? modRevisionAt(values, at) : versionAt(values, at);
};

/** Whether a condition holds for all its keys. The result is meaningless if the meter is exhausted afterwards. */
const holds = (state: KeyValueState, compare: KeyValueCompare, meter: Meter): boolean => {
  let found = false;
  let all = true;
  visitKeys(state, spanOf(compare), null, false, (key, values, at) => {
    found = true;
    meter.spent += visitWork + keyComparisonWork(key) + (compare.target === "value" ? lengthAt(values, at) : 0);
    const lease = compare.target === "lease" ? leaseOfKey(state, key) : 0;
    all = !isExhausted(meter) && matches(compare, { values, at, lease });
    return all;
  });
  return found ? all : matches(compare, null);
};

/** Deletes a key or a range. Returns the number of deleted keys. */
const removeAll = (state: KeyValueState, keys: Keys): number => {
  if (keys.end === undefined || keys.end === "") return remove(state, keys.key);
  const { from, end } = spanOf(keys);
  return end === null || from < end ? removeRange(state, from, end) : 0;
};

type Put = KeyValueOperation & { readonly kind: "put" };

const putDone: KeyValueResponse = { kind: "put" };

const performPut = (state: KeyValueState, command: Put, { meter, isMetered }: CommandContext): KeyValueResponse => {
  const { key, value, lease = 0 } = command;
  const previous = command.previous === true ? (range(state, { key }, meter).entries[0] ?? null) : undefined;
  put(state, key, value, isMetered ? leaseAfter(state, command) : lease);
  return previous === undefined ? putDone : { kind: "put", previous };
};

/**
 * A deletion is charged for at most this many keys. A larger one costs no more, because the history is then cleared
 * instead of recording each deleted key.
 */
const deletedKeysCountedMax = 100_000;

const performDelete = (
  state: KeyValueState,
  operation: KeyValueOperation & { readonly kind: "delete" },
  meter: Meter,
): KeyValueResponse | KeyValueRefused => {
  if (operation.previous === true && hasTooManyKeys(state, operation, meter)) return refusalFor(state, "too large");
  const previous = operation.previous === true ? range(state, operation, meter).entries : undefined;
  if (isExhausted(meter)) return refusalFor(state, "too large");
  const deleted = removeAll(state, operation);
  meter.spent += Math.min(deleted, deletedKeysCountedMax) * visitWork;
  return previous === undefined ? { kind: "delete", deleted } : { kind: "delete", deleted, previous };
};

const performRange = (
  state: KeyValueState,
  request: RangeRequest,
  meter: Meter,
): KeyValueResponse | KeyValueRefused => {
  if (hasTooManyKeys(state, request, meter)) return refusalFor(state, "too large");
  const { revision = 0 } = request;
  const response =
    (revision === 0 ? null : revisionRefusal(state, revision, oldestReadable(state))) ?? range(state, request, meter);
  return isExhausted(meter) ? refusalFor(state, "too large") : response;
};

const hasEndedLease = ({ coordination }: KeyValueState, { lease = 0 }: Put): boolean =>
  lease !== 0 && ttlOf(coordination!.leases, lease) === 0;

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
  // Look up the old value only if the store is nearly full.
  if (state.root.bytes + key.length + value.length + keyBytes <= storeBytesMax) return null;
  if (isMetered && fitsReserve(state, command)) return null;
  const before = treeFind(state.root, key);
  const grows =
    before === null ? key.length + value.length + keyBytes : value.length - lengthAt(before.values, before.at);
  return grows > 0 && state.root.bytes + grows > storeBytesMax ? "no space" : null;
};

/** Performs an operation at the next revision. Later operations of the same command see its writes. */
const perform = (
  state: KeyValueState,
  operation: KeyValueOperation,
  context: CommandContext,
): KeyValueResponse | KeyValueRefused => {
  const { meter } = context;
  if (isExhausted(meter)) return refusalFor(state, "too large");
  if (operation.kind === "range") return performRange(state, operation, meter);
  if (operation.kind === "put")
    return hasEndedLease(state, operation) ? refusalFor(state, "lease ended") : performPut(state, operation, context);
  if (operation.kind === "delete") return performDelete(state, operation, meter);
  const succeeded = operation.compare.every((compare) => holds(state, compare, meter));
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
  const readWorkMax = limits.keyBytesMax + limits.valueBytesMax + 2 * keyBytes;
  let work = meter.spent;
  for (const each of operationsIn(command)) {
    const selectors = each.kind === "transaction" ? each.compare : [each];
    if (selectors.some((keys) => "end" in keys)) return true;
    const reads = each.kind === "transaction" || each.kind === "range" || each.previous === true;
    work += selectors.length * (reads ? readWorkMax : visitWork);
  }
  return work > meter.max;
};

/** Whether `perform` may refuse an operation, on any of its branches. */
const mayBeRefused = (state: KeyValueState, operation: KeyValueOperation): boolean => {
  if (operation.kind === "put") return hasEndedLease(state, operation);
  if (operation.kind !== "transaction") return "revision" in operation;
  return [...operation.success, ...operation.failure].some((each) => mayBeRefused(state, each));
};

/** An upper bound of the bytes that a command adds to the store. */
const growthMax = (operation: KeyValueOperation): number => {
  if (operation.kind === "put") return operation.key.length + operation.value.length + keyBytes;
  if (operation.kind !== "transaction") return 0;
  const sum = (branch: readonly KeyValueOperation[]): number =>
    branch.reduce((bytes, each) => bytes + growthMax(each), 0);
  return Math.max(sum(operation.success), sum(operation.failure));
};

/** A fast path for a single put. It is validated before anything is written, so it needs no draft. */
export const applyPut = (state: KeyValueState, command: Put, context: CommandContext): KeyValueAnswer => {
  const why = putRefusal(state, command, context);
  if (why !== null) return refusalFor(state, why);
  const response = performPut(state, command, context);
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
  const { edition } = state;
  const { bytes } = state.root;
  const isSafe =
    bytes + growthMax(command) <= storeBytesMax &&
    !mayBeRefused(state, command) &&
    !(isMetered && mayBeTooLarge(command, context));
  const draft = isSafe ? state : viewOf(state);
  const response = perform(draft, command, context);
  const lacksSpace = draft.root.bytes > Math.max(storeBytesMax, bytes) && !(isMetered && fitsReserve(state, command));
  if (response.kind === "refused" || lacksSpace) {
    state.edition = edition;
    return response.kind === "refused" ? response : refusalFor(state, "no space");
  }
  state.root = draft.root;
  state.queues = draft.queues;
  state.history = draft.history;
  state.coordination = draft.coordination;
  if (hasWritten(response)) endRevision(state);
  return { kind: "done", revision: state.revision, response };
};
