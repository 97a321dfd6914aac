/*
 * A history can only be said to hold if it has an observation that could have shown a violation.
 */

import { isQuery, standardName } from "../formats/function-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { type Check, isAnswered } from "./other-readings.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";
import { misplaced, misplacedKeys, misplacedOutcomes, misplacedResults } from "./unread-fields.ts";

/** What a model knows about the operations of a history. */
export interface Roles {
  /** Whether some answer shows the state of the object. */
  readonly isObserved: boolean;
  isUpdate(operation: RecordedOperation): boolean;
  /** Whether all that an operation read is null; undefined if it does not read. */
  readsOnlyNull(operation: RecordedOperation): boolean | undefined;
}

export const isQueryCall = ({ name = "" }: RecordedOperation): boolean =>
  isQuery(name) || standardName(name) === "contains";

const undecided = (reason: string): RecordedVerdict => ({ verdict: "unknown", reason });

/** `Roles.readsOnlyNull` for single objects. */
export const returnsNull = (operation: RecordedOperation): boolean | undefined => {
  const { result, argument } = operation;
  if (!isQueryCall(operation)) return undefined;
  return (
    result === null || (Array.isArray(argument) && Array.isArray(result) && result.length === 2 && result[1] === null)
  );
};

/** Detects answers that were taken for null, but that may be in a field that was not read. */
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
  // A field that other records have too is not the answer, unless there is no answer at all.
  for (const one of suspects.size === 0 ? [] : operations)
    if (!blank.has(one)) for (const name of one.unread ?? []) suspects.delete(name);
  const names =
    suspects.size === 0 && !isViolated && reads.every(readsOnlyNull)
      ? reads.flatMap(({ unread = [] }) => unread)
      : [...suspects];
  if (names.length === 0) return undefined;
  return misplaced("the answers", names, 'record each answer as "value" or "output", also if it is null');
};

/** Detects calls that were taken for timeouts, but whose end may be in a field that was not read. */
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

/** Whether no update was answered, and no answer depends on an indeterminate one. */
const hasNoEffect = (history: RecordedHistory, { isUpdate }: Roles, check: Check): boolean => {
  const { operations } = history;
  if (operations.some((one) => one.outcome === "ok" && one.isAbsent !== true && !isUncertain(one) && isUpdate(one)))
    return false;
  const updates = operations.filter(isUpdate);
  if (!updates.some(isUncertain)) return updates.length > 0;
  const failed = operations.map((one) => (isUncertain(one) ? { ...one, outcome: "fail" as const } : one));
  return check({ ...history, operations: failed }).verdict !== "violated";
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
  return hasNoEffect(history, roles, check)
    ? undecided("never exercised: no update is known to have taken effect")
    : verdict;
};
