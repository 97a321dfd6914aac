/*
 * What a reader needs to tell a violation from a mistake in the recording. None of it changes a verdict.
 */

import { isQuery, isRead } from "../formats/function-names.ts";
import { contentText } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { isTransaction } from "../models/keying.ts";
import { storedBy } from "./absent-values.ts";
import { placeOf } from "./other-readings.ts";
import type { ToldCulprit } from "./recorded-verdict.ts";

type Operations = readonly RecordedOperation[];

const recordsOf = ({ operations }: RecordedHistory, culprit: ToldCulprit): Operations => {
  const events = new Set(culprit.operations.map(({ invokeEvent }) => invokeEvent));
  return operations.filter(({ invokeEvent }) => events.has(invokeEvent));
};

/** Adds to each call of a counterexample the values of its unread fields. */
export const withUnreadValues = (history: RecordedHistory, culprit: ToldCulprit): ToldCulprit => {
  const records = new Map(recordsOf(history, culprit).map((one) => [one.invokeEvent, one]));
  const operations = culprit.operations.map((operation) => {
    const record = records.get(operation.invokeEvent);
    const unread = { ...record?.callExtras, ...record?.answerExtras };
    return Object.keys(unread).length === 0 ? operation : { ...operation, unread };
  });
  return { ...culprit, operations };
};

/** A value without what printing adds: quotes, Python's `b`, white space, case, and the spelling of a number. */
const looseText = (value: unknown): string => {
  const text = (typeof value === "string" ? value : contentText(value)).trim().replace(/^b?(["'])(.*)\1$/s, "$2");
  const isNumber = /^-?\d{1,15}\.0*$/.test(text);
  return (isNumber ? `${Number(text)}` : text).toLowerCase();
};

const readBy = ({ name = "", result, outcome }: RecordedOperation): readonly unknown[] => {
  if (outcome !== "ok") return [];
  if (isQuery(name)) return [result].flat(2);
  return isTransaction(result)
    ? (result as unknown[][]).filter(([f]) => isRead(`${f}`)).flatMap((part) => part.slice(2).flat())
    : [];
};

const valueLengthMax = 60;

const shown = (value: unknown): string => {
  const text = contentText(value);
  return text.length > valueLengthMax ? `${text.slice(0, valueLengthMax)}…` : text;
};

/** Names a written value that looks like a value of the counterexample which no client writes. */
const lookAlikeNote = (history: RecordedHistory, records: Operations): readonly string[] => {
  const unwritten = new Map(records.flatMap(readBy).map((value) => [contentText(value), value]));
  unwritten.delete("null");
  for (const one of history.operations) {
    if (unwritten.size === 0) return [];
    for (const value of storedBy(one)) unwritten.delete(contentText(value));
  }
  const alike = new Map([...unwritten.values()].map((value) => [looseText(value), value]));
  const keys = new Set(records.map(({ key }) => contentText(key)));
  for (const one of history.operations) {
    const written = storedBy(one).find((value) => alike.has(looseText(value)));
    if (written === undefined || !keys.has(contentText(one.key))) continue;
    return [
      `no client writes ${shown(alike.get(looseText(written)))}, but ${placeOf(history, [one])} writes ${shown(written)}: if they are the same value, record both alike`,
    ];
  }
  return [];
};

/** Files whose times lie apart may have different clocks or units. */
const clockNote = ({ operations, source }: RecordedHistory): readonly string[] => {
  const fileOf = ({ invokeOffset }: RecordedOperation): string | undefined => source.position(invokeOffset).file;
  if (operations.length === 0 || fileOf(operations[0]!) === undefined) return [];
  const files = operations.map(fileOf);
  const changes = files.filter((file, at) => file !== files[at - 1]);
  const apart =
    changes.length > 1 &&
    [changes[0], changes.at(-1)].find((file) => changes.indexOf(file) === changes.lastIndexOf(file));
  return apart
    ? [
        `the calls in ${apart} all start before or after those of the other files: check that the files share a clock and a unit of time`,
      ]
    : [];
};

/** Signs that a counterexample comes from the way in which the history was recorded. */
export const counterexampleNotes = (history: RecordedHistory, culprit: ToldCulprit): readonly string[] => [
  ...lookAlikeNote(history, recordsOf(history, culprit)),
  ...clockNote(history),
];
