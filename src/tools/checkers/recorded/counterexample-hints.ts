/*
 * Hints that help the user to tell a real violation from a mistake in the recording. They never change a verdict.
 */

import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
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

/**
 * Warns if all calls of one file come before or after those of the other files, because the files may have different
 * clocks.
 */
export const clockNote = ({ operations, source }: RecordedHistory): readonly string[] => {
  const fileOf = ({ invokeOffset }: RecordedOperation): string | undefined => source.position(invokeOffset).file;
  if (operations.length === 0 || fileOf(operations[0]!) === undefined) return [];
  const files = operations.map(fileOf);
  const changes = files.filter((file, at) => file !== files[at - 1]);
  const apart =
    changes.length > 1 &&
    [changes[0], changes.at(-1)].find((file) => changes.indexOf(file) === changes.lastIndexOf(file));
  return apart
    ? [`the calls in ${apart} all start before or after those of the other files: check that the files share a clock`]
    : [];
};
