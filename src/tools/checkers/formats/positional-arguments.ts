/*
 * A proxy or a decorator records the arguments of a call as a list: put("a", 1) becomes `["a", 1]`. But a list may also
 * be a single argument. This file tells the two cases apart by the lengths of the lists, and by the values that reads
 * return.
 */

import { equalContent } from "../content-equality.ts";
import { arityOf, isIncrement, isQuery, standardName } from "./function-names.ts";
import { contentText } from "./key-names.ts";
import type { RecordedOperation } from "./recorded-operation.ts";

type Draft = { -readonly [Field in keyof RecordedOperation]: RecordedOperation[Field] };

const nameOf = ({ name = "txn" }: RecordedOperation): string => standardName(name);
const listOf = ({ argument }: RecordedOperation): readonly unknown[] => argument as readonly unknown[];
const argumentCount = (call: RecordedOperation): number => (isIncrement(call.name) ? 0 : arityOf(nameOf(call))!);

/** The number of list items beyond those that the function takes. One extra item, at the front, may be the key. */
const surplusOf = (call: RecordedOperation): number => listOf(call).length - argumentCount(call);

const collectors: ReadonlySet<string> = new Set(["add", "broadcast", "append"]);

/**
 * The stored values that reads return or compare-and-sets expect, as text. For a read of a collection, each element
 * counts separately.
 */
const shownValues = (operations: readonly RecordedOperation[]): ReadonlySet<string> => {
  const isCollection = operations.some((one) => collectors.has(nameOf(one)));
  const values = operations.flatMap((one): readonly unknown[] => {
    const { outcome, argument, result, hasNoResult } = one;
    const name = nameOf(one);
    if (name === "cas") return Array.isArray(argument) ? [argument.at(-2)] : [];
    if (outcome !== "ok" || hasNoResult === true || !(isQuery(name) || name === "echo")) return [];
    return Array.isArray(result) && (isCollection || name === "drain") ? result : [result];
  });
  return new Set(values.filter((value) => value !== null).map(contentText));
};

/**
 * Whether the lists can be argument lists: either each holds exactly its function's arguments, or each holds the key
 * followed by those arguments.
 */
const fitsPositions = (calls: readonly RecordedOperation[]): boolean => {
  const surplus = surplusOf(calls[0]!);
  // The first item of a lock call is not assumed to be the key, because it may be either the lock's name or its owner.
  const startsWithKey = (call: RecordedOperation): boolean =>
    call.key === undefined
      ? !["acquire", "release"].includes(nameOf(call)) && listOf(call)[0] !== null
      : equalContent(call.key, listOf(call)[0]);
  return calls.every(
    (call) => surplusOf(call) === surplus && (surplus === 0 || (surplus === 1 && startsWithKey(call))),
  );
};

const meaningOf = (
  calls: readonly RecordedOperation[],
  operations: readonly RecordedOperation[],
): "values" | "positions" | "ambiguous" => {
  // If even a function without arguments is recorded with a list, the recorder must wrap all arguments in lists. A list
  // of two items doesn't prove this, because it may be Jepsen's `[key nil]`.
  const bare = calls.filter((call) => argumentCount(call) === 0 && listOf(call).length <= 1);
  const isNamedArgs = calls.every(({ listField }) => listField?.toLowerCase() === "args");
  if (bare.length === 0 && !isNamedArgs) return "values";
  const shown = shownValues(operations);
  const updates = calls.filter((call) => argumentCount(call) === 1);
  const parts = new Set(updates.flatMap(listOf).map(contentText));
  const wholes = updates.map(({ argument }) => contentText(argument)).filter((text) => shown.has(text));
  if (wholes.length > 0) return wholes.every((text) => parts.has(text)) ? "ambiguous" : "values";
  if (operations.every(({ argument }) => Array.isArray(argument) && argument.length === 2)) return "values";
  const isPlain = bare.length > 0 || calls.length === operations.length;
  if (isPlain && fitsPositions(calls)) return "positions";
  const hasKeys = bare.some((call) => call.key === undefined && listOf(call).length > 0);
  return hasKeys || [...parts].some((text) => shown.has(text)) ? "ambiguous" : "values";
};

const unpack = (call: Draft): void => {
  const { key, argument, result, isOutput } = call;
  const own = listOf(call).slice(surplusOf(call));
  const [first = null, second, third] = own;
  call.asRecorded = { key, argument };
  if (surplusOf(call) > 0) call.key = listOf(call)[0];
  if (nameOf(call) === "transfer") call.argument = { from: first, to: second, amount: third };
  else call.argument = own.length > 1 ? own : first;
  if (isOutput !== true && !isQuery(nameOf(call)) && equalContent(result, argument)) call.result = call.argument;
};

/**
 * Unpacks lists of arguments, and returns a note if it does. If the lists are ambiguous, it marks the calls instead of
 * throwing, because a custom model can still read them.
 */
export const readByPosition = (operations: readonly Draft[]): readonly string[] => {
  const calls = operations.filter(({ listField }) => listField !== undefined);
  const isListed = (one: RecordedOperation): boolean =>
    arityOf(nameOf(one)) !== undefined && (one.listField !== undefined || one.argument === null);
  if (calls.length === 0 || !operations.every(isListed)) return [];
  const meaning = meaningOf(calls, operations);
  if (meaning === "ambiguous") for (const call of calls) call.hasAmbiguousList = true;
  if (meaning !== "positions") return [];
  const order = surplusOf(calls[0]!) > 0 ? ", with the key first" : "";
  for (const call of calls) unpack(call);
  return [
    `built-in models read "${calls[0]!.listField}" by position${order}: record a list that is one value as "value"`,
  ];
};
