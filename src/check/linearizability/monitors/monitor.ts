import { never } from "../../endpoint-order.ts";
import type { Patience } from "../../patience.ts";

/** Operations on one object, by number, in the order of invocation. */
export interface ObservedOperations<Input, Output> {
  readonly inputs: readonly Input[];
  /** `undefined` for an output that no client saw. */
  readonly outputs: readonly (Output | undefined)[];
  /** By operation: the rank of its call. */
  readonly invoked: Int32Array;
  /** By operation: the rank of its return; `never` for one that may take effect at any time after its call, or not. */
  readonly returned: Int32Array;
}

/** What a monitor says of a history. Operations are numbers. `undecided`: only a search can tell. */
export type MonitorVerdict =
  | { readonly kind: "holds"; readonly order: readonly number[] }
  | { readonly kind: "violated"; readonly contradiction: Contradiction }
  | { readonly kind: "undecided" };

/** Operations that contradict each other, whatever the others did. */
export interface Contradiction {
  /** In the order of invocation. */
  readonly operations: readonly number[];
  /** Why they do, in one sentence. */
  readonly sentence: string;
}

/**
 * Decides large histories of one kind of object without a search, by what its values tell: who added what was read, who
 * enqueued what was dequeued. The orders that it finds are checked against `replay`, so a fault in `decide` can never
 * make a history hold.
 */
export interface Monitor<Input, Output> {
  /** Finds an order, or operations that contradict each other. It calls `patience` as it goes on. */
  decide(operations: ObservedOperations<Input, Output>, patience: Patience): MonitorVerdict;
  /** A fresh object, on which an order is tried. */
  replay(): SequentialObject<Input, Output>;
  /**
   * The `step` of the specification that it speaks for. Code that builds another specification on that one, with a `step` of
   * its own, does not take over its monitor.
   */
  readonly step?: unknown;
}

/** An object that changes in place. */
export interface SequentialObject<Input, Output> {
  /** Does the next operation: whether it can have that output. */
  next(input: Input, output: Output | undefined): boolean;
}

/** Nothing can be told from the values. */
export const undecided: MonitorVerdict = { kind: "undecided" };

/** A verdict of operations that contradict each other. */
export const contradiction = (operations: readonly number[], sentence: string): MonitorVerdict => ({
  kind: "violated",
  contradiction: { operations: [...new Set(operations)].sort((a, b) => a - b), sentence },
});

/** Whether an order keeps real time, has every operation that returned once, and is what a fresh object would do. */
export const isLinearization = <Input, Output>(
  { inputs, outputs, invoked, returned }: ObservedOperations<Input, Output>,
  order: readonly number[],
  replay: SequentialObject<Input, Output>,
): boolean => {
  const isPlaced = new Uint8Array(inputs.length);
  let latestCall = -1;
  for (const at of order) {
    latestCall = Math.max(latestCall, invoked[at]!);
    if (isPlaced[at] === 1 || returned[at]! < latestCall || !replay.next(inputs[at]!, outputs[at])) return false;
    isPlaced[at] = 1;
  }
  return returned.every((rank, at) => rank === never || isPlaced[at] === 1);
};

/** Adds operations that fit in anywhere: each at the moment of its call. */
export const withFree = (
  order: readonly number[],
  free: readonly number[],
  { invoked }: Pick<ObservedOperations<unknown, unknown>, "invoked">,
): readonly number[] => {
  if (free.length === 0) return order;
  const merged: number[] = [];
  let next = 0;
  for (const at of order) {
    while (next < free.length && invoked[free[next]!]! < invoked[at]!) merged.push(free[next++]!);
    merged.push(at);
  }
  for (; next < free.length; next++) merged.push(free[next]!);
  return merged;
};
