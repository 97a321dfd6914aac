import { never } from "../endpoint-order.ts";
import { constraintWords, type OrderConstraint } from "./order-search.ts";

/**
 * The real-time constraint: if an operation completes before another is invoked, it must come first in the order
 * (Herlihy and Wing 1990).
 *
 * The set of operations already in the order is stored compactly. Take the earliest response whose operation is not in
 * the order yet. All operations that completed earlier are in the order, and all that were invoked later are not. A
 * configuration therefore stores only the index of that response, and one bit for each operation pending at that
 * moment.
 */
export class RealTimeOrder implements OrderConstraint {
  readonly width: number;
  readonly goal: number;
  readonly twin: Int32Array;
  readonly #invoked: Int32Array;
  readonly #returned: Int32Array;
  readonly #byReturn: Int32Array;
  readonly #bit: Int32Array;
  /** The operations pending at the nth response are `#pending[#pendingFrom[n] … #pendingFrom[n + 1] - 1]`. */
  readonly #pending: Int32Array;
  readonly #pendingFrom: Int32Array;

  /**
   * @param action The action id of each operation, in invocation order.
   * @param invoked The rank of each operation's invocation.
   * @param returned The rank of each operation's response, or `never` if it is indeterminate.
   */
  constructor(action: Int32Array, invoked: Int32Array, returned: Int32Array) {
    this.#invoked = invoked;
    this.#returned = returned;
    this.#byReturn = byReturn(returned);
    this.goal = this.#byReturn.length;
    this.twin = twins(action, returned, this.#byReturn);
    const { bit, width } = assignBits(invoked, returned, this.#byReturn);
    this.#bit = bit;
    this.width = (width + 31) >> 5;
    const { pending, from } = pendingAtReturns(invoked, returned, this.#byReturn);
    this.#pending = pending;
    this.#pendingFrom = from;
  }

  seek(configuration: Int32Array, from: number): number {
    const start = this.#pendingFrom[configuration[0]!]!;
    const count = this.#pendingFrom[configuration[0]! + 1]! - start;
    for (let position = from; position < count; position++) {
      if (!this.#isPlaced(configuration, this.#pending[start + position]!)) return position;
    }
    return -1;
  }

  operationAt(configuration: Int32Array, position: number): number {
    return this.#pending[this.#pendingFrom[configuration[0]!]! + position]!;
  }

  place(configuration: Int32Array, operation: number): void {
    this.#flip(configuration, operation);
    let returns = configuration[0]!;
    // Advance past each response whose operation is already in the order, and free that operation's bit for reuse.
    while (returns < this.goal && this.#isPlaced(configuration, this.#byReturn[returns]!)) {
      this.#flip(configuration, this.#byReturn[returns]!);
      returns++;
      configuration[0] = returns;
    }
  }

  allows(configuration: Int32Array, operation: number): boolean {
    return this.#invoked[operation]! < this.#returned[this.#byReturn[configuration[0]!]!]!;
  }

  urgent(configuration: Int32Array): number {
    return this.#byReturn[configuration[0]!] ?? -1;
  }

  isRedundant(configuration: Int32Array, operation: number): boolean {
    const twin = this.twin[operation]!;
    if (twin < 0) return false;
    const now = this.#returned[this.#byReturn[configuration[0]!]!]!;
    return this.#invoked[twin]! < now && this.#returned[twin]! >= now && !this.#isPlaced(configuration, twin);
  }

  /** The required operation with the nth response, where n is `returns`; `undefined` if there are not that many. */
  returning(returns: number): number | undefined {
    return this.#byReturn[returns];
  }

  /**
   * Whether an operation is already in the order. Bits are reused, so the answer is valid only if the operation is
   * pending at the response that `configuration[0]` points to.
   */
  #isPlaced(configuration: Int32Array, operation: number): boolean {
    const bit = this.#bit[operation]!;
    return ((configuration[constraintWords + (bit >> 5)]! >>> (bit & 31)) & 1) === 1;
  }

  #flip(configuration: Int32Array, operation: number): void {
    const bit = this.#bit[operation]!;
    const word = constraintWords + (bit >> 5);
    configuration[word] = configuration[word]! ^ (1 << (bit & 31));
  }
}

const byReturn = (returned: Int32Array): Int32Array => {
  const required: number[] = [];
  for (let operation = 0; operation < returned.length; operation++) {
    if (returned[operation] !== never) required.push(operation);
  }
  return Int32Array.from(required).sort((a, b) => returned[a]! - returned[b]!);
};

/** Assigns each required operation a bit. Operations that do not overlap in time can share one. */
const assignBits = (
  invoked: Int32Array,
  returned: Int32Array,
  inReturnOrder: Int32Array,
): { readonly bit: Int32Array; readonly width: number } => {
  const bit = new Int32Array(invoked.length);
  const free: number[] = [];
  let width = 0;
  let returns = 0;
  for (let operation = 0; operation < invoked.length; operation++) {
    if (returned[operation] === never) continue;
    while (returned[inReturnOrder[returns]!]! < invoked[operation]!) free.push(bit[inReturnOrder[returns++]!]!);
    bit[operation] = free.pop() ?? width++;
  }
  return { bit, width };
};

/**
 * For each response, lists the operations pending at that moment. The completing operation comes first, and the rest
 * follow in invocation order.
 */
const pendingAtReturns = (
  invoked: Int32Array,
  returned: Int32Array,
  inReturnOrder: Int32Array,
): { readonly pending: Int32Array; readonly from: Int32Array } => {
  const lists: number[] = [];
  const from = new Int32Array(inReturnOrder.length + 1);
  const active = new Set<number>();
  let next = 0;
  for (let returns = 0; returns < inReturnOrder.length; returns++) {
    const returning = inReturnOrder[returns]!;
    for (; next < invoked.length && invoked[next]! < returned[returning]!; next++) {
      if (returned[next] !== never) active.add(next);
    }
    from[returns] = lists.length;
    active.delete(returning);
    lists.push(returning, ...active);
  }
  from[inReturnOrder.length] = lists.length;
  return { pending: Int32Array.from(lists), from };
};

/**
 * For each operation, finds the previous operation with the same input and output, or -1. The search tries the previous
 * operation first. Required operations are ordered by response for this purpose, and indeterminate ones by invocation.
 */
const twins = (action: Int32Array, returned: Int32Array, inReturnOrder: Int32Array): Int32Array => {
  const twin = new Int32Array(action.length).fill(-1);
  const last = new Map<number, number>();
  const follow = (operation: number): void => {
    twin[operation] = last.get(action[operation]!) ?? -1;
    last.set(action[operation]!, operation);
  };
  inReturnOrder.forEach(follow);
  last.clear();
  for (let operation = 0; operation < action.length; operation++) if (returned[operation] === never) follow(operation);
  return twin;
};
