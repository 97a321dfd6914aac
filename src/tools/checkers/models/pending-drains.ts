import { standardName } from "../formats/function-names.ts";
import { contentText } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { keyingOf } from "./keying.ts";

const isPendingDrain = ({ name = "", outcome }: RecordedOperation): boolean =>
  outcome === "info" && standardName(name) === "drain";

/** The most that an operation can add to the length of its queue. Negative for dequeues and drains. */
const growthOf = ({ name = "", outcome, result }: RecordedOperation, hasPairs: boolean): number => {
  if (standardName(name) === "enqueue") return outcome === "fail" ? 0 : 1;
  const value: unknown = hasPairs && Array.isArray(result) && result.length === 2 ? result[1] : result;
  if (outcome !== "ok" || value === null) return 0;
  return standardName(name) === "drain" && Array.isArray(value) ? -value.length : -1;
};

/**
 * A drain dequeues until the queue is empty, so an indeterminate drain may remove any number of elements. To model
 * this, each queue's first indeterminate drain is copied once per element that no client received. Each copy acts as
 * one optional dequeue.
 */
export const withPendingDrains = (history: RecordedHistory, initialLength: number): readonly RecordedOperation[] => {
  const { operations } = history;
  if (!operations.some(isPendingDrain)) return operations;
  const hasPairs = keyingOf(history) === "pairs";
  const queueOf = ({ key = null, argument }: RecordedOperation): string =>
    contentText(hasPairs ? (argument as readonly unknown[])[0] : key);
  const lengths = new Map<string, number>();
  for (const operation of operations) {
    const queue = queueOf(operation);
    lengths.set(queue, (lengths.get(queue) ?? initialLength) + growthOf(operation, hasPairs));
  }
  return operations.flatMap((operation) => {
    if (!isPendingDrain(operation)) return operation;
    const length = Math.max(1, lengths.get(queueOf(operation)) ?? 0);
    lengths.delete(queueOf(operation));
    return Array.from({ length }, () => operation);
  });
};
