import { type History, HistoryError, type Operation, orderedByEvents } from "./history.ts";

/** Stands for the response time of an operation that has no response. It is greater than every real rank. */
export const never = 0x7fffffff;

/**
 * Numbers all invocations and responses of a history from 0, in time order. Such a number is called a rank.
 *
 * When timestamps tie, invocations rank before responses. The operations then count as concurrent, so a coarse clock
 * cannot cause a false violation. If all tied invocations and responses belong to one process, they keep their program
 * order.
 */
export interface EndpointOrder<Input, Output> {
  /** Sorted by invocation. An operation's index in this list identifies it in the other arrays. */
  readonly operations: readonly Operation<Input, Output>[];
  /** The rank of each operation's invocation. */
  readonly invoked: Int32Array;
  /** The rank of each operation's response, or `never`. */
  readonly returned: Int32Array;
  /** The indices of the completed operations, sorted by response. */
  readonly byReturn: Int32Array;
}

const checkTimes = (operation: Operation<unknown, unknown>, invoked: number, returned: number | undefined): void => {
  if (Number.isNaN(invoked) || (returned !== undefined && !(returned >= invoked))) {
    throw new HistoryError(
      `an operation of process ${operation.process} is invoked at ${invoked} and returns at ${returned}`,
    );
  }
};

const insertionSortMax = 1_000;

/**
 * Sorts operations by response time. They are nearly sorted already, so insertion sort is fastest for short histories.
 */
const sortByReturn = (operations: number[], returns: readonly number[]): void => {
  if (operations.length > insertionSortMax) return void operations.sort((a, b) => returns[a]! - returns[b]! || a - b);
  for (let next = 1; next < operations.length; next++) {
    const operation = operations[next]!;
    let at = next;
    for (; at > 0 && returns[operations[at - 1]!]! > returns[operation]!; at--) operations[at] = operations[at - 1]!;
    operations[at] = operation;
  }
};

/**
 * Allocates the three arrays of an `EndpointOrder`. A typed array over 64 bytes needs a separately allocated buffer,
 * which is slow, so larger arrays share one.
 */
const arraysFor = (count: number, complete: number): readonly [Int32Array, Int32Array, Int32Array] => {
  if (count <= 16) return [new Int32Array(count), new Int32Array(count), new Int32Array(complete)];
  const buffer = new ArrayBuffer(8 * count + 4 * complete);
  return [
    new Int32Array(buffer, 0, count),
    new Int32Array(buffer, 4 * count, count),
    new Int32Array(buffer, 8 * count),
  ];
};

/**
 * Ranks the invocations and responses of a history. Throws `HistoryError` if an operation completes before its
 * invocation.
 */
export const endpointOrder = <Input, Output>(history: History<Input, Output>): EndpointOrder<Input, Output> => {
  const byEvent = orderedByEvents(history);
  const start = ({ invokedAt, invokeEvent }: Operation<Input, Output>): number =>
    byEvent ? (invokeEvent as number) : invokedAt;
  const operations = history.slice();
  const isSorted = operations.every((operation, at) => at === 0 || start(operations[at - 1]!) <= start(operation));
  if (!isSorted) operations.sort((a, b) => start(a) - start(b));
  const count = operations.length;
  const calls = operations.map(start);
  const returns = calls.slice();
  const complete: number[] = [];
  for (let at = 0; at < count; at++) {
    const operation = operations[at]!;
    const end = byEvent ? operation.returnEvent : operation.returnedAt;
    const isComplete = operation.returnedAt !== undefined;
    checkTimes(operation, start(operation), isComplete ? end : undefined);
    if (isComplete) {
      returns[at] = end as number;
      complete.push(at);
    }
  }
  sortByReturn(complete, returns);
  const [invoked, returned, byReturn] = arraysFor(count, complete.length);
  for (let at = 0; at < count; at++) returned[at] = never;
  for (let at = 0; at < complete.length; at++) byReturn[at] = complete[at]!;
  const order = { operations, byReturn, invoked, returned };
  fillRanks(order, calls, returns);
  return order;
};

/** Assigns ranks by merging the sorted invocations with the sorted responses. */
const fillRanks = (
  { operations, byReturn, invoked, returned }: EndpointOrder<unknown, unknown>,
  calls: readonly number[],
  returns: readonly number[],
): void => {
  let rank = 0;
  let nextCall = 0;
  let nextReturn = 0;
  const callTime = (at: number): number => (at < calls.length ? calls[at]! : Number.POSITIVE_INFINITY);
  const returnTime = (at: number): number =>
    at < byReturn.length ? returns[byReturn[at]!]! : Number.POSITIVE_INFINITY;
  while (nextCall < calls.length || nextReturn < byReturn.length) {
    const now = Math.min(callTime(nextCall), returnTime(nextReturn));
    // Ties need special handling only if an invocation and a response share a timestamp.
    if (now < returnTime(nextReturn)) {
      invoked[nextCall++] = rank++;
      continue;
    }
    if (now < callTime(nextCall)) {
      returned[byReturn[nextReturn++]!] = rank++;
      continue;
    }
    const tiedCalls: number[] = [];
    const tiedReturns: number[] = [];
    while (nextCall < calls.length && calls[nextCall]! <= now) tiedCalls.push(nextCall++);
    while (nextReturn < byReturn.length && returns[byReturn[nextReturn]!]! <= now)
      tiedReturns.push(byReturn[nextReturn++]!);
    for (const { operation, isReturn } of breakTies(operations, tiedCalls, tiedReturns)) {
      if (isReturn) returned[operation] = rank++;
      else invoked[operation] = rank++;
    }
  }
};

interface Endpoint {
  readonly operation: number;
  readonly isReturn: boolean;
}

/**
 * Orders the invocations and responses that share a timestamp: in program order if they belong to one process,
 * otherwise invocations first.
 */
const breakTies = (
  operations: readonly Operation<unknown, unknown>[],
  tiedCalls: readonly number[],
  tiedReturns: readonly number[],
): readonly Endpoint[] => {
  const endpoints = [
    ...tiedCalls.map((operation) => ({ operation, isReturn: false })),
    ...tiedReturns.map((operation) => ({ operation, isReturn: true })),
  ];
  const process = operations[endpoints[0]!.operation]!.process;
  if (endpoints.some(({ operation }) => operations[operation]!.process !== process)) return endpoints;
  return endpoints.sort((a, b) => a.operation - b.operation);
};
