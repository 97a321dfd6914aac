/*
 * A verdict must not rest on an assumption that an unread field could overturn. The values of such a field, and the
 * calls that have it, show whether it may be a key, an answer or an outcome.
 */

import { isAttempt, isFilled } from "../formats/completions.ts";
import { isQuery, standardName } from "../formats/function-names.ts";
import { HistoryFormatError } from "../formats/history-format-error.ts";
import { contentText } from "../formats/key-names.ts";
import { isMetadata } from "../formats/reading.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { isTransaction, keyingOf } from "../models/keying.ts";
import { type Check, isAnswered, placeOf, unanswered } from "./other-readings.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";

type Operations = readonly RecordedOperation[];

const listed = (names: readonly string[]): string => names.map((name) => JSON.stringify(name)).join(", ");

/** Says that something may be in fields that were not read, and gives both remedies. */
export const misplaced = (what: string, fields: Iterable<string>, remedy: string): string => {
  const names = [...new Set(fields)];
  const option = names.join(",");
  const quoted = /^[\w.,-]+$/.test(option) ? option : `'${option}'`;
  return `${what} may be in ${listed(names)}, which was not read: ${remedy}; if the field is irrelevant, give --ignore-fields ${quoted}`;
};

const namesIn = (operations: Operations, part: "callExtras" | "answerExtras"): readonly string[] => {
  const names = new Set<string>();
  for (const operation of operations) for (const name in operation[part]) names.add(name);
  return [...names];
};

/** In a history this short, distinct values do not show that a field identifies the calls. */
const fewCallsMax = 3;

const identifiesCalls = (name: string, values: readonly unknown[]): boolean =>
  new Set(values).size === values.length &&
  (values.length > fewCallsMax || (/^(?:id|column 1)$/i.test(name) && values.every((one) => /\d/.test(`${one}`))));

const mayBeKey = (name: string, operations: Operations, isPart: boolean): boolean => {
  const values = operations.map(({ callExtras, answerExtras }) => callExtras?.[name] ?? answerExtras?.[name]);
  if (!values.every((one) => typeof one === "string" || typeof one === "object" || Number.isInteger(one))) return false;
  // Beside a key, a number is far more often a version or a count.
  if (isPart && values.some((one) => typeof one !== "string")) return false;
  // A key does not change between a call and its answer.
  const changes = ({ callExtras: asked, answerExtras: told }: RecordedOperation): boolean =>
    asked !== told && asked?.[name] !== undefined && told?.[name] !== undefined;
  const texts = values.map(contentText);
  return !operations.some(changes) && new Set(texts).size > 1 && !identifiesCalls(name, texts);
};

/** Each candidate costs a check. Any further one is reported without it. */
const keysTriedMax = 8;

/** Detects a history that has another verdict if an unread field is its key, or a part of it. */
export const misplacedKeys = (
  history: RecordedHistory,
  { verdict }: RecordedVerdict,
  check: Check,
): string | undefined => {
  const { operations } = history;
  const names = new Set([...namesIn(operations, "callExtras"), ...namesIn(operations, "answerExtras")]);
  const keying = keyingOf(history);
  // A history with keys that holds is not split further: any field that varies would overturn it.
  const isOpen = keying === "none" || (keying === "field" && verdict === "violated");
  if (names.size === 0 || !isOpen || operations.some(({ argument }) => isTransaction(argument))) return undefined;
  const overturns = (name: string): boolean => {
    const keyed = operations.map((one) => ({
      ...one,
      key: [one.key ?? null, one.callExtras?.[name] ?? one.answerExtras?.[name]],
    }));
    try {
      return check({ ...history, operations: keyed }).verdict !== verdict;
    } catch (thrown) {
      if (thrown instanceof HistoryFormatError) return false;
      throw thrown;
    }
  };
  const key = [...names]
    .filter((name) => mayBeKey(name, operations, keying === "field"))
    .find((name, at) => at >= keysTriedMax || overturns(name));
  if (key === undefined) return undefined;
  return keying === "none"
    ? misplaced("the key", [key], 'record it as "key"')
    : misplaced("a part of the key", [key], 'record all parts together as "key"');
};

const answerFieldsOf = (operations: Operations): readonly string[] =>
  namesIn(operations, "answerExtras").filter((name) => !isMetadata(name));

const textOf = ({ answerExtras }: RecordedOperation, name: string): string => contentText(answerExtras?.[name] ?? null);

const hasFlag = ({ answerExtras }: RecordedOperation, name: string): boolean =>
  typeof answerExtras?.[name] === "boolean";

const answeringUpdates: ReadonlySet<string> = new Set(["delete", "remove", "add", "fetchadd"]);

const mayAnswer = ({ name = "" }: RecordedOperation): boolean =>
  isAttempt(name) || answeringUpdates.has(standardName(name));

const lacksAnswer = ({ outcome, result, argument, isAbsent, hasNoResult }: RecordedOperation): boolean =>
  outcome === "ok" &&
  isAbsent !== true &&
  (hasNoResult === true ||
    result === null ||
    /^ok$/i.test(`${result}`) ||
    contentText(result) === contentText(argument));

/** Detects updates that were taken for acknowledged, but whose answer may be in a field that was not read. */
export const misplacedResults = ({ operations }: RecordedHistory, isViolated: boolean): string | undefined => {
  const fields = answerFieldsOf(operations);
  if (fields.length === 0) return undefined;
  // Only an attempt is assumed to have succeeded. The answer of another update can only add a violation.
  const blank = operations.filter(
    (one) => mayAnswer(one) && lacksAnswer(one) && (!isViolated || isAttempt(one.name ?? "")),
  );
  const answered = operations.filter(isAnswered);
  const others = answered.filter((one) => !mayAnswer(one));
  const holdsAnswer = (name: string): boolean => {
    const texts = answered.map((one) => textOf(one, name));
    if (blank.some((one) => hasFlag(one, name))) return texts.some((text) => text !== "true");
    if (others.length === 0 && (new Set(texts).size === 1 || identifiesCalls(name, texts))) return false;
    // A field that varies among the other calls too describes every call.
    const usual = new Set(others.map((one) => textOf(one, name)));
    return (
      usual.size <= 1 && blank.some((one) => one.answerExtras?.[name] !== undefined && !usual.has(textOf(one, name)))
    );
  };
  const names = fields.filter(holdsAnswer);
  const first = blank.find(({ answerExtras }) => names.some((name) => answerExtras?.[name] !== undefined));
  return first && misplaced(`the answer of ${first.name}`, names, 'record it as "output"');
};

const hasReadValue = ({ name = "", result }: RecordedOperation): boolean => isQuery(name) && isFilled(result);

/** A number beside a value that was read is a version or a size: a call that timed out has neither. */
const describesValue = (operation: RecordedOperation, name: string): boolean =>
  hasReadValue(operation) && typeof operation.answerExtras?.[name] === "number";

/** Whether a field belongs to a function: a quantity such as the size of each write, or a part of each read's answer. */
const isOfFunction = (calls: Operations, name: string): boolean => {
  const values = calls.map(({ answerExtras }) => answerExtras?.[name]);
  if (values.includes(undefined)) return false;
  if (calls.some(hasReadValue)) return true;
  return values.every((value) => typeof value === "number") && new Set(values).size > 1;
};

/** The calls that a field marks off: others lack the field, most have another value, or it is a flag that varies. */
const markedBy = (name: string, answered: Operations): Operations => {
  const having = answered.filter(({ answerExtras }) => answerExtras?.[name] !== undefined);
  if (having.length === 0) return [];
  const functions = new Set(having.map((one) => one.name));
  const peers = answered.filter((one) => functions.has(one.name));
  if (having.length < answered.length && !isOfFunction(peers, name)) return having;
  const counts = new Map<string, number>();
  for (const text of having.map((one) => textOf(one, name))) counts.set(text, (counts.get(text) ?? 0) + 1);
  if (counts.size > 1 && having.every((one) => hasFlag(one, name))) return having;
  const usual = [...counts].find(([, count]) => count > having.length / 2)?.[0];
  return usual === undefined ? [] : having.filter((one) => textOf(one, name) !== usual);
};

/** Detects a violation that disappears if the calls that an unread field marks off have timed out. */
export const misplacedOutcomes = (history: RecordedHistory, check: Check): string | undefined => {
  const answered = history.operations.filter(isAnswered);
  const marks = answerFieldsOf(answered)
    .map((name) => ({ name, calls: markedBy(name, answered).filter((one) => !describesValue(one, name)) }))
    .filter(({ calls }) => calls.length > 0);
  const marked = new Set(marks.flatMap(({ calls }) => calls));
  if (marked.size === 0) return undefined;
  const operations = history.operations.map((one) => (marked.has(one) ? unanswered(one) : one));
  if (check({ ...history, operations }).verdict === "violated") return undefined;
  const names = marks.map(({ name }) => name);
  return misplaced(`the outcome of ${placeOf(history, [...marked])}`, names, 'record it as "error" or "status"');
};
