import type { Deadline } from "../../deadline.ts";
import { never } from "../../endpoint-order.ts";

/** The operations on one object, as parallel arrays in invocation order. */
export interface ObservedOperations<Input, Output> {
  readonly inputs: readonly Input[];
  /** `undefined` for an output that was not observed. */
  readonly outputs: readonly (Output | undefined)[];
  /** The rank of each operation's invocation among all invocations and responses. */
  readonly invoked: Int32Array;
  /** The rank of each operation's response; 2^31 - 1 if the operation is indeterminate. */
  readonly returned: Int32Array;
}

/** A monitor's result. Operations are identified by index. `undecided` leaves the history to the general search. */
export type MonitorVerdict =
  | { readonly kind: "holds"; readonly order: readonly number[] }
  | { readonly kind: "violated"; readonly contradiction: Contradiction }
  | { readonly kind: "undecided" };

/** Operations that contradict each other, regardless of the rest of the history. */
export interface Contradiction {
  /** In the order of invocation. */
  readonly operations: readonly number[];
  /** A one-sentence explanation. */
  readonly sentence: string;
}

/**
 * A specialized linearizability checker for one data type. It avoids the general search by matching values, such as
 * each dequeue with its enqueue. Every order that it returns is verified with `replay`, so a bug in `decide` cannot
 * make a non-linearizable history pass.
 */
export interface Monitor<Input, Output> {
  /** Finds a linearization or a contradiction. Long computations should call `deadline.tick()` regularly. */
  decide(operations: ObservedOperations<Input, Output>, deadline: Deadline): MonitorVerdict;
  /** Creates an object in its initial state, for verifying an order. */
  replay(): SequentialObject<Input, Output>;
  /**
   * The specification's `step` function that this monitor was written for. The checker uses the monitor only if the
   * specification still has that same function.
   */
  readonly step?: unknown;
}

/** A mutable reference implementation. */
export interface SequentialObject<Input, Output> {
  /** Executes an operation and returns whether the given output is legal. */
  next(input: Input, output: Output | undefined): boolean;
}

export const undecided: MonitorVerdict = { kind: "undecided" };

export const contradiction = (operations: readonly number[], sentence: string): MonitorVerdict => ({
  kind: "violated",
  contradiction: { operations: [...new Set(operations)].sort((a, b) => a - b), sentence },
});

/** Whether an order respects real time, contains every completed operation exactly once, and is legal. */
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

/**
 * Inserts the operations in `free` into an order, each at the time of its invocation. `free` must be sorted by
 * invocation. Each of its operations must be legal in every state, like a read with an unknown result.
 */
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
