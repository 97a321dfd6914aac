/*
 * Guesses the value with which a recorded object really started, from the answers that no earlier update explains. The
 * guesses are not verified here. A value that the history itself writes is never guessed: a read of it is more likely to
 * be the anomaly, such as a read from the future.
 */

import { equalContent } from "../content-equality.ts";
import { type Decimal, minus } from "../decimals.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import { listAt } from "../list-at.ts";
import type { HistoryModel } from "../models/history-model.ts";
import type { Key } from "../specifications/key-value.ts";
import { localOperations } from "./check-recorded.ts";
import type { ToldCulprit } from "./recorded-verdict.ts";
import { type TransactionWorkload, transactionHistory } from "./transaction-history.ts";

/** An operation of a built-in model. */
interface Access {
  readonly kind?: string;
  readonly key?: Key;
  readonly value?: unknown;
  readonly expected?: unknown;
  readonly delta?: Decimal;
  readonly output: unknown;
  readonly invokeEvent: number;
  readonly returnEvent: number;
}

const isAnswered = ({ output, returnEvent }: Access): boolean => output !== undefined && Number.isFinite(returnEvent);

/** The values that were read, or that a successful compare-and-set found. */
const ofRegister = (accesses: readonly Access[]): readonly unknown[] =>
  accesses.filter(isAnswered).flatMap(({ kind, output, expected }) => {
    if (kind === "cas") return output === true ? [expected] : [];
    return kind === "read" || kind === "get" ? [output] : [];
  });

/** The first and the last sum, each without the additions that it must include, or without all that it may include. */
const ofCounter = (accesses: readonly Access[]): readonly unknown[] => {
  const sums = accesses.filter(isAnswered);
  const without = (sum: Access, isIncluded: (addition: Access) => boolean): Decimal =>
    accesses.reduce(
      (rest, one) => (one === sum || isIncluded(one) ? minus(rest, one.delta ?? 0) : rest),
      sum.output as Decimal,
    );
  return [...sums.slice(0, 1), ...sums.slice(-1)].flatMap((sum) => [
    without(sum, ({ returnEvent }) => returnEvent < sum.invokeEvent),
    without(sum, ({ invokeEvent }) => invokeEvent < sum.returnEvent),
  ]);
};

/** The values that clients try to store. A call that answers false has stored nothing. */
const writtenIn = (accesses: readonly Access[]): readonly unknown[] =>
  accesses
    .filter(({ kind = "", output }) => /^(?:add|append|cas|enqueue|put|write)$/.test(kind) && output !== false)
    .map(({ value }) => value);

/** The elements that answers show although no client inserts them, in the order of the answers. */
const earlyElements = (accesses: readonly Access[]): readonly unknown[] => {
  const inserted = new Set(writtenIn(accesses));
  const early = new Set<unknown>();
  for (const { kind, value, output } of accesses.filter(isAnswered)) {
    const isFound = kind === "add" ? output === false : output === true;
    for (const element of typeof output === "boolean" ? (isFound ? [value] : []) : [output ?? []].flat())
      if (!inserted.has(element)) early.add(element);
  }
  return [...early];
};

/** Guesses for the initial value of a history's objects, the likeliest first. They may repeat. */
export const initialCandidates = (
  history: RecordedHistory,
  model: HistoryModel,
  culprit: ToldCulprit,
): readonly unknown[] => {
  if (model.other !== undefined) return [];
  const all = localOperations(history, model).map(({ input, output, record }): Access => {
    const outer = input as { readonly key?: Key; readonly input?: object };
    const { invokeEvent, returnEvent = Number.POSITIVE_INFINITY } = record;
    return { ...outer, ...outer.input, output, invokeEvent, returnEvent };
  });
  const blamed = new Set(culprit.operations.map(({ invokeEvent }) => invokeEvent));
  const involved = all.filter(({ invokeEvent }) => blamed.has(invokeEvent));
  const accesses = all.filter(({ key }) => key === involved[0]?.key);
  if ("fetchadd" in model.functions) return ofCounter(accesses);
  if ("put" in model.functions) {
    const written = writtenIn(accesses);
    const found = [...ofRegister(involved).toReversed(), ...ofRegister(accesses).slice(0, 1)];
    return found.filter((value) => value === null || !written.some((one) => equalContent(one, value)));
  }
  return ["add", "append", "enqueue"].some((name) => name in model.functions) ? [earlyElements(accesses)] : [];
};

/** Guesses for the initial value of the keys of transactions: one for all keys, and one for each. */
export const initialCandidatesOfTransactions = (
  history: RecordedHistory,
  workload: TransactionWorkload,
): readonly unknown[] => {
  const byKey = new Map<Key, Access[]>();
  for (const { operations, invokedAt, returnedAt = Number.POSITIVE_INFINITY } of transactionHistory(history, workload))
    for (const { kind, key, value } of operations) {
      // A boolean is a value here, not the answer to a question.
      const output = kind === "read" && value !== undefined ? [value ?? []].flat() : undefined;
      const access = { kind, value, output, invokeEvent: invokedAt, returnEvent: returnedAt };
      listAt(byKey, key).push(access);
    }
  const entries = [...byKey].flatMap(([key, accesses]) => {
    const early = earlyElements(accesses);
    return early.length === 0 ? [] : [[key, workload === "list-append" ? early : early[0]] as const];
  });
  if (entries.length === 0) return [null];
  const isUniform = entries.every(([, value]) => equalContent(value, entries[0]![1]));
  return [...(isUniform ? [entries[0]![1]] : []), Object.fromEntries(entries)];
};
