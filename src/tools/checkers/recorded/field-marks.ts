/*
 * Finds the calls that have an unusual value in an unread field. The field is then said to mark those calls, and it may
 * hold their real outcome or answer.
 */

import { isFilled } from "../formats/completions.ts";
import { isQuery } from "../formats/function-names.ts";
import { contentText } from "../formats/key-names.ts";
import { isMetadata } from "../formats/reading.ts";
import { isMap } from "../formats/record-fields.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";

type Operations = readonly RecordedOperation[];
type Part = "callExtras" | "answerExtras";

/** The name of an unread field. If the field holds an object, further names may select a property nested in it. */
export type FieldPath = readonly [string, ...string[]];

/**
 * At most this many nested properties of a field are examined. An object with more is a collection of data, not a
 * struct.
 */
const partsMax = 32;

/** The paths of all unread fields of the given calls, and of the properties nested in those fields. */
export const fieldsIn = (operations: Operations, ...parts: readonly Part[]): readonly FieldPath[] => {
  const fields = new Map<string, Map<string, FieldPath>>();
  const addParts = (paths: Map<string, FieldPath>, path: FieldPath, value: unknown): void => {
    for (const [name, part] of isMap(value) ? Object.entries(value) : []) {
      if (paths.size === partsMax || path.length === partsMax) return;
      if (isMetadata(name)) continue;
      const inner: FieldPath = [...path, name];
      paths.set(inner.join("."), inner);
      addParts(paths, inner, part);
    }
  };
  for (const operation of operations)
    for (const part of parts)
      for (const name in operation[part]) {
        if (!fields.has(name)) fields.set(name, new Map());
        addParts(fields.get(name)!, [name], operation[part][name]);
      }
  return [...fields].flatMap(([name, paths]): FieldPath[] => [[name], ...paths.values()]);
};

/** The unread fields that may be an answer or an outcome. */
export const answerFieldsIn = (operations: Operations): readonly FieldPath[] =>
  fieldsIn(operations, "answerExtras").filter(([name]) => !isMetadata(name));

/** The value of an unread field; undefined if the call lacks it, or if it is null. */
export const valueAt = (operation: RecordedOperation, path: FieldPath, part: Part = "answerExtras"): unknown => {
  let value: unknown = operation[part];
  for (const name of path) value = isMap(value) && Object.hasOwn(value, name) ? value[name] : undefined;
  return value ?? undefined;
};

const absent = "";

export const textOf = (value: unknown): string => {
  if (value === undefined) return absent;
  return typeof value === "object" ? contentText(value) : JSON.stringify(value);
};

/** Like `textOf`, but masks the numbers in a string, so that "ok in 812 ms" equals "ok in 90 ms". */
const wordsOf = (value: unknown): string => textOf(typeof value === "string" ? value.replace(/[\d.]+/g, "0") : value);

/** With at most this many calls, a field's values are too few to show a pattern. */
export const fewCallsMax = 3;

/**
 * The usual value of a field: `absent` if some call lacks the field, and otherwise the value that at least half of the
 * calls share, if there is one.
 */
const usualOf = (texts: readonly string[]): string | undefined => {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  if (counts.has(absent)) return absent;
  for (const [text, count] of counts) if (count > 1 && 2 * count >= texts.length) return text;
  return undefined;
};

const byFunction = (operations: Operations): readonly Operations[] => {
  const groups = new Map<string | undefined, RecordedOperation[]>();
  for (const one of operations) {
    groups.getOrInsert(one.name, []).push(one);
  }
  return [...groups.values()];
};

/**
 * Whether an unread value is a number on a query that returned data. Such a number is a version or a size. It cannot
 * signal a timeout, because a call that timed out returns no data.
 */
const describesValue = ({ name = "", result }: RecordedOperation, value: unknown): boolean =>
  typeof value === "number" && isQuery(name) && isFilled(result);

/**
 * The calls whose value at `path` is unusual. A value is unusual if it differs from the usual value among the calls of
 * the same function. It is also unusual if it differs from the usual value of the whole history, provided that the
 * function has few calls or some call of the function has that usual value. If the field is a boolean and both values
 * occur, either may be the unusual one, so all calls that have the field are marked.
 */
export const markedBy = (path: FieldPath, answered: Operations): Operations => {
  const groups = byFunction(answered).map((calls) => ({ calls, values: calls.map((one) => valueAt(one, path)) }));
  const hasTexts = groups.some(({ values }) => values.some((value) => typeof value === "string"));
  const marked = new Set<RecordedOperation>();
  for (const spell of hasTexts ? [textOf, wordsOf] : [textOf]) {
    const spelled = groups.map(({ values }) => values.map(spell));
    const all = spelled.flat();
    const overall = usualOf(all);
    for (const [group, { calls, values }] of groups.entries()) {
      const texts = spelled[group]!;
      const isFew = calls.length <= fewCallsMax;
      const isFlag = ["true", "false"].every((flag) => (isFew ? all : texts).includes(flag));
      const usual = [usualOf(texts), isFew || texts.includes(overall!) ? overall : undefined];
      for (const [at, call] of calls.entries()) {
        const isUnusual = isFlag || usual.some((text) => text !== undefined && text !== texts[at]);
        if (isUnusual && values[at] !== undefined && !describesValue(call, values[at])) marked.add(call);
      }
    }
  }
  return answered.filter((one) => marked.has(one));
};
