/*
 * The checkers explain a violation by orders and dependencies. Some violations have a much simpler cause, such as an id
 * that was returned twice, and are explained by that.
 */

import { describe } from "../../../model/plain/plain.ts";
import { equalContent } from "../content-equality.ts";
import type { Operation } from "../history.ts";
import { echoModel } from "../models/echo-model.ts";
import type { HistoryModel } from "../models/history-model.ts";
import { uniqueIdsModel } from "../models/unique-ids-model.ts";
import { processText } from "../process-text.ts";
import { describeOperation, type Specification } from "../specifications/specification.ts";
import type { TransactionAnomaly } from "../transactions/anomaly.ts";
import type { Transaction } from "../transactions/transaction.ts";
import { recordOf, type SourcedOperation } from "./object-history.ts";
import type { TransactionPart } from "./transaction-history.ts";

type AnySpecification = Specification<unknown, unknown, unknown>;

/** A simple explanation. */
interface PlainCause {
  readonly sentence: string;
  /** The write that the sentence names. It was called after the read had returned, so no search has included it. */
  readonly laterWrite?: SourcedOperation;
}

const repeatedId = (misfit: SourcedOperation, operations: readonly SourcedOperation[]): string => {
  const id = `the id ${misfit.output}`;
  const first = operations.find(
    (one) => one !== misfit && one.output === misfit.output && one.record.invokeEvent < misfit.record.returnEvent!,
  );
  if (first === undefined) return `${id} was returned to ${processText(misfit.process)}, but it was taken initially`;
  const others = first.process === misfit.process ? "" : ` and to ${processText(misfit.process)}`;
  return `${id} was returned twice, to ${processText(first.process)}${others}`;
};

const unwrittenValue = (
  read: SourcedOperation,
  operations: readonly SourcedOperation[],
  specification: AnySpecification,
): PlainCause | undefined => {
  const inputOf = ({ input }: SourcedOperation) => input as { readonly kind?: string; readonly value?: unknown };
  const { register, keyOf } = specification;
  if (register === undefined || !["read", "get"].includes(inputOf(read).kind ?? "")) return undefined;
  if (read.output === null || equalContent(read.output, register.initial)) return undefined;
  const key = keyOf?.(read.input);
  const ofKey = operations.filter(({ input }) => keyOf?.(input) === key);
  // Appends build values that no single operation names.
  if (ofKey.some((one) => inputOf(one).kind === "append")) return undefined;
  const hasFailed = ({ input, output, returnedAt }: SourcedOperation): boolean =>
    returnedAt !== undefined && register.access(input, output)?.kind === "differs";
  const write = ofKey.find((one) => equalContent(inputOf(one).value, read.output) && !hasFailed(one));
  const subject = `${describeOperation(specification, read)} of ${processText(read.process)}`;
  if (write === undefined)
    return { sentence: `${subject} returns a value that was never written, unless by a call that failed` };
  if (write.record.invokeEvent < read.record.returnEvent!) return undefined;
  const writer = `${describeOperation(specification, write)} of ${processText(write.process)}`;
  const sentence = `${subject} returns a value before it was written: ${writer} was called only later`;
  return { sentence, laterWrite: write };
};

/** The simple reason, if there is one, why an operation of a history can't be linearized. */
export const plainCauseOf = (
  failed: Operation<unknown, unknown>,
  operations: readonly SourcedOperation[],
  specification: AnySpecification,
  { name }: HistoryModel,
): PlainCause | undefined => {
  const misfit = failed as SourcedOperation;
  if (name === uniqueIdsModel.name) return { sentence: repeatedId(misfit, operations) };
  if (name !== echoModel.name) return unwrittenValue(misfit, operations, specification);
  const sent = describe(recordOf(misfit).argument);
  return { sentence: `${processText(misfit.process)} sent ${sent}, but the echo was ${describe(misfit.output)}` };
};

type Transactions = readonly Transaction<TransactionPart>[];

/**
 * Finds a read by one of the `readers` of a value whose first writer was called only after the reader had returned.
 * Whatever that writer did afterwards, such as aborting, can't be the cause.
 */
export const findEarlyRead = (
  transactions: Transactions,
  readers: Iterable<number>,
): Pick<TransactionAnomaly, "transactions" | "sentence"> | undefined => {
  const firstWriters = new Map<unknown, Map<unknown, number>>();
  for (const [at, { operations }] of transactions.entries())
    for (const { kind, key, value } of operations) {
      if (kind === "read") continue;
      const writers = firstWriters.get(key) ?? new Map<unknown, number>();
      firstWriters.set(key, writers.has(value) ? writers : writers.set(value, at));
    }
  for (const reader of readers) {
    const { operations, returnedAt = Number.POSITIVE_INFINITY } = transactions[reader]!;
    for (const { key, value } of operations.filter(({ kind }) => kind === "read"))
      for (const element of [value].flat()) {
        const writer = firstWriters.get(key)?.get(element);
        if (writer === undefined || transactions[writer]!.invokedAt <= returnedAt) continue;
        const sentence = `T${reader} reads ${describe(element)} from key ${key} before it was written: T${writer}, the first to write it, was called only after T${reader} had returned`;
        return { transactions: [reader, writer], sentence };
      }
  }
  return undefined;
};
