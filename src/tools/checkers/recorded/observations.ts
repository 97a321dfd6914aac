/*
 * A history can only be said to hold if it has an observation that could have shown a violation.
 */

import { isQuery, isTake, mayOnlyAcknowledge, standardName } from "../formats/function-names.ts";
import { KeyNames } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { isTransaction, keyingOf, recordedKey, withoutKey } from "../models/keying.ts";
import { RecordedCall } from "../models/recorded-call.ts";
import type { Key } from "../specifications/key-value.ts";
import { type Check, isAnswered } from "./other-readings.ts";
import { type RecordedVerdict, undecided } from "./recorded-verdict.ts";
import { misplaced, misplacedKeys, misplacedOutcomes, misplacedResults } from "./unread-fields.ts";

/** What a model knows about the operations of a history. */
export interface Roles {
  /** Whether some answer shows the state of the object. */
  readonly isObserved: boolean;
  /** Whether a number that `add` returns is a sum. For a set it is not: the number can only repeat the element. */
  readonly hasSums?: boolean;
  isUpdate(operation: RecordedOperation): boolean;
  /** Whether every value that an operation read is null. Undefined if the operation does not read. */
  readsOnlyNull(operation: RecordedOperation): boolean | undefined;
}

export const isQueryCall = ({ name = "" }: RecordedOperation): boolean =>
  isQuery(name) || standardName(name) === "contains";

/** `Roles.readsOnlyNull` for single objects. */
export const returnsNull = (operation: RecordedOperation): boolean | undefined => {
  const { result, argument } = operation;
  if (!isQueryCall(operation)) return undefined;
  return (
    result === null || (Array.isArray(argument) && Array.isArray(result) && result.length === 2 && result[1] === null)
  );
};

/** Detects reads whose answer was read as null, although the real answer may be in an unread field. */
const misplacedAnswers = (
  { operations }: RecordedHistory,
  { readsOnlyNull }: Roles,
  isViolated: boolean,
): string | undefined => {
  const reads = operations.filter(
    (one) => one.outcome === "ok" && one.isAbsent !== true && readsOnlyNull(one) !== undefined,
  );
  const blank = new Set(
    reads.filter((one) => one.hasNoResult === true && one.unread !== undefined && readsOnlyNull(one)),
  );
  const suspects = new Set([...blank].flatMap(({ unread = [] }) => unread));
  // A field that other records also have is not suspected of holding the answer, unless no read has an answer at all.
  for (const one of suspects.size === 0 ? [] : operations)
    if (!blank.has(one)) for (const name of one.unread ?? []) suspects.delete(name);
  const names =
    suspects.size === 0 && !isViolated && reads.every(readsOnlyNull)
      ? reads.flatMap(({ unread = [] }) => unread)
      : [...suspects];
  if (names.length === 0) return undefined;
  return misplaced("the answers", names, 'record each answer as "value" or "output", also if it is null');
};

/** Detects calls that were treated as timeouts, although their end time may be in an unread field. */
const misplacedEnds = ({ format, operations }: RecordedHistory): string | undefined => {
  const names = operations
    .filter(({ outcome, error }) => format === "operations" && outcome === "info" && error === undefined)
    .flatMap(({ unread = [] }) =>
      unread.filter((name) => /^(?:t_?)?(?:end|finish|return|complet|stop|done)/i.test(name)),
    );
  const suspects = new Set(names);
  for (const one of suspects.size === 0 ? [] : operations.filter(isAnswered))
    for (const name of one.unread ?? []) suspects.delete(name);
  return suspects.size === 0 ? undefined : misplaced("the end of a call", suspects, 'record it as "end"');
};

const isUncertain = ({ outcome, doubt }: RecordedOperation): boolean => outcome === "info" || doubt !== undefined;

/** Whether an operation is an update whose answer says nothing about the state. */
const isBlind = (operation: RecordedOperation, { isUpdate, readsOnlyNull, hasSums = false }: Roles): boolean => {
  const { name = "txn", result, hasNoResult, isOutput } = operation;
  if (!isUpdate(operation) || readsOnlyNull(operation) !== undefined) return false;
  if (hasSums && standardName(name) === "add" && isOutput === true && typeof result === "number") return false;
  if (!mayOnlyAcknowledge(name)) return false;
  return hasNoResult === true || result === true || new RecordedCall(operation, false).isAcknowledged;
};

/** A dequeue or drain that finds the queue empty changes nothing. */
const takesNothing = ({ name = "", result }: RecordedOperation): boolean =>
  isTake(name) && (result === null || (Array.isArray(result) && result.length === 0));

/**
 * Whether at least one update could have been observed: an answer about the update's key returned after the update was
 * invoked.
 */
const isAnyObserved = (
  history: RecordedHistory,
  updates: readonly RecordedOperation[],
  observations: readonly RecordedOperation[],
): boolean => {
  // If no answer shows the state, the model must be a custom one. A custom model may find a violation in the mere
  // success of an update, so any update counts as observed.
  if (observations.length === 0) return updates.length > 0;
  const keying = updates.some(({ argument }) => isTransaction(argument)) ? "field" : keyingOf(history);
  const names = new KeyNames();
  const keyOf = (one: RecordedOperation): Key => names.of(recordedKey(one, keying));
  const observedUntil = new Map<Key, number>();
  for (const one of observations) {
    const key = keyOf(one);
    observedUntil.set(key, Math.max(observedUntil.get(key) ?? -1, one.returnEvent ?? -1));
  }
  return updates.some((one) => one.invokeEvent <= (observedUntil.get(keyOf(one)) ?? -1));
};

/**
 * Says why the history tested none of its updates. Returns undefined if it tested at least one, or has no updates. An
 * update counts as tested in two cases: it was acknowledged and may be followed by an answer that shows the state, or
 * some answer would be illegal without it.
 */
const whyNoEffect = (history: RecordedHistory, roles: Roles, check: Check): string | undefined => {
  const { operations } = history;
  const hasPairs = keyingOf(history) === "pairs";
  const plain = (one: RecordedOperation): RecordedOperation => (hasPairs ? withoutKey(one, "pairs") : one);
  const observations = operations.filter((one) => isAnswered(one) && !isBlind(plain(one), roles));
  const updates = operations.filter(
    (one) => roles.isUpdate(one) && !(one.outcome === "ok" && takesNothing(plain(one))),
  );
  const acknowledged = updates.filter((one) => one.outcome === "ok" && one.isAbsent !== true && !isUncertain(one));
  if (updates.length === 0 || isAnyObserved(history, acknowledged, observations)) return undefined;
  const reason =
    acknowledged.length === 0
      ? "never exercised: no update is known to have taken effect"
      : "never exercised: no answer shows the state after an update: read after the updates";
  if (acknowledged.length === 0 && !updates.some(isUncertain)) return reason;
  // Test whether some answer depends on an update, by checking the history as if the updates had failed. This includes
  // updates after the last answer, because a model without real-time order may place them earlier.
  const late = new Set(acknowledged);
  const failed = operations.map((one) =>
    isUncertain(one) || late.has(one) ? { ...one, outcome: "fail" as const } : one,
  );
  const without = check({ ...history, operations: failed });
  if (without.verdict === "violated") return undefined;
  return without.isAtLimit ? without.reason : reason;
};

/** Turns a verdict into "undecided" if the history does not support it. */
export const ifObserved = (
  history: RecordedHistory,
  verdict: RecordedVerdict,
  roles: Roles,
  check: Check,
): RecordedVerdict => {
  const { operations } = history;
  if (!operations.some(isAnswered)) {
    return undecided(
      `never exercised: ${operations.length === 0 ? "no client called anything" : "no operation has a result"}`,
    );
  }
  if (verdict.verdict === "unknown") return verdict;
  const isViolated = verdict.verdict === "violated";
  const doubt =
    misplacedAnswers(history, roles, isViolated) ??
    misplacedKeys(history, verdict, check) ??
    misplacedResults(history, isViolated) ??
    (isViolated ? misplacedOutcomes(history, check) : misplacedEnds(history));
  if (doubt !== undefined) return undecided(doubt);
  if (isViolated) return verdict;
  if (!roles.isObserved) return undecided("never exercised: no call that shows the state has a definite answer");
  const reason = whyNoEffect(history, roles, check);
  return reason === undefined ? verdict : undecided(reason);
};
