import { type History, HistoryError, type Operation, orderedByEvents } from "./history.ts";

/** The rank of a return that never came: after everything. */
export const never = 0x7fffffff;

/**
 * All calls and returns of a history in one order, by rank: 0 is the first. Moments that cannot be told apart count as
 * concurrent (calls before returns), because a coarse clock must not accuse anybody; only a process that is alone at
 * such a moment is known to have ended one operation before it began the next.
 */
export interface EndpointOrder<Input, Output> {
  /** In the order of invocation; the index of an operation in this list is its number. */
  readonly operations: readonly Operation<Input, Output>[];
  /** By operation: the rank of its call. */
  readonly invoked: Int32Array;
  /** By operation: the rank of its return, or `never`. */
  readonly returned: Int32Array;
  /** The operations that returned, in the order of return. */
  readonly byReturn: Int32Array;
}

const checkTimes = (operation: Operation<unknown, unknown>, invoked: number, returned: number | undefined): void => {
  if (Number.isNaN(invoked) || (returned !== undefined && !(returned >= invoked))) {
    throw new HistoryError(
      `an operation of process ${operation.process} is invoked at ${invoked} and returns at ${returned}`,
    );
  }
};

const insertedMax = 1_000;

/** Operations return nearly in the order of their calls, so insertion sorts a short history fastest. */
const sortByReturn = (operations: number[], returns: readonly number[]): void => {
  if (operations.length > insertedMax) return void operations.sort((a, b) => returns[a]! - returns[b]! || a - b);
  for (let next = 1; next < operations.length; next++) {
    const operation = operations[next]!;
    let at = next;
    for (; at > 0 && returns[operations[at - 1]!]! > returns[operation]!; at--) operations[at] = operations[at - 1]!;
    operations[at] = operation;
  }
};

/** Up to 64 bytes, a typed array is as cheap as an object. Beyond that, a buffer costs more than filling it. */
const arraysFor = (count: number, complete: number): readonly [Int32Array, Int32Array, Int32Array] => {
  if (count <= 16) return [new Int32Array(count), new Int32Array(count), new Int32Array(complete)];
  const buffer = new ArrayBuffer(8 * count + 4 * complete);
  return [
    new Int32Array(buffer, 0, count),
    new Int32Array(buffer, 4 * count, count),
    new Int32Array(buffer, 8 * count),
  ];
};

/** Ranks the calls and returns of a history. Throws `HistoryError` where an operation returns before its call. */
export const endpointOrder = <Input, Output>(history: History<Input, Output>): EndpointOrder<Input, Output> => {
  const byEvent = orderedByEvents(history);
  const start = ({ invokedAt, invokeEvent }: Operation<Input, Output>): number =>
    byEvent ? (invokeEvent as number) : invokedAt;
  const operations = history.slice();
  const isSorted = operations.every((one, at) => at === 0 || start(operations[at - 1]!) <= start(one));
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

/** Merges calls (already in order) with returns, moment by moment. */
const fillRanks = (
  { operations, byReturn, invoked, returned }: EndpointOrder<unknown, unknown>,
  calls: readonly number[],
  returns: readonly number[],
): void => {
  let rank = 0;
  let call = 0;
  let back = 0;
  const callTime = (at: number): number => (at < calls.length ? calls[at]! : Number.POSITIVE_INFINITY);
  const returnTime = (at: number): number =>
    at < byReturn.length ? returns[byReturn[at]!]! : Number.POSITIVE_INFINITY;
  while (call < calls.length || back < byReturn.length) {
    const now = Math.min(callTime(call), returnTime(back));
    // Only a moment with both calls and returns leaves a choice.
    if (now < returnTime(back)) {
      invoked[call++] = rank++;
      continue;
    }
    if (now < callTime(call)) {
      returned[byReturn[back++]!] = rank++;
      continue;
    }
    const begun: number[] = [];
    const ended: number[] = [];
    while (call < calls.length && calls[call]! <= now) begun.push(call++);
    while (back < byReturn.length && returns[byReturn[back]!]! <= now) ended.push(byReturn[back++]!);
    for (const { operation, isReturn } of inOrder(operations, begun, ended)) {
      if (isReturn) returned[operation] = rank++;
      else invoked[operation] = rank++;
    }
  }
};

interface Endpoint {
  readonly operation: number;
  readonly isReturn: boolean;
}

/** The calls and returns of one moment: in program order when they are of one process, else all calls first. */
const inOrder = (
  operations: readonly Operation<unknown, unknown>[],
  begun: readonly number[],
  ended: readonly number[],
): readonly Endpoint[] => {
  const endpoints = [
    ...begun.map((operation) => ({ operation, isReturn: false })),
    ...ended.map((operation) => ({ operation, isReturn: true })),
  ];
  const process = operations[endpoints[0]!.operation]!.process;
  if (endpoints.some(({ operation }) => operations[operation]!.process !== process)) return endpoints;
  return endpoints.sort((a, b) => a.operation - b.operation);
};
