import { never } from "../endpoint-order.ts";
import type { RegisterOperations } from "./register-operations.ts";
import { Interner } from "./transitions.ts";

/** The writes of one value. */
interface Writes {
  readonly operations: number[];
  /** The rank of the earliest invocation and of the latest response among these writes. */
  firstCall: number;
  lastReturn: number;
}

/**
 * An index of writes. Given a point in time, it finds the first write to complete among those invoked after that point.
 */
class ReturnsAfter {
  readonly #calls: readonly number[];
  readonly #earliest: readonly number[];
  readonly #returned: Int32Array;

  constructor({ invoked, returned }: RegisterOperations, writes: readonly number[]) {
    const byCall = writes.filter((at) => returned[at] !== never).sort((a, b) => invoked[a]! - invoked[b]!);
    const earliest = [...byCall];
    for (let at = byCall.length - 2; at >= 0; at--) {
      if (returned[earliest[at + 1]!]! < returned[earliest[at]!]!) earliest[at] = earliest[at + 1]!;
    }
    this.#calls = byCall.map((at) => invoked[at]!);
    this.#earliest = earliest;
    this.#returned = returned;
  }

  /** A write that is invoked after `start` and completes before `end`, or -1. */
  between(start: number, end: number): number {
    let low = 0;
    let high = this.#calls.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#calls[middle]! > start) high = middle;
      else low = middle + 1;
    }
    const write = this.#earliest[low];
    return write !== undefined && this.#returned[write]! < end ? write : -1;
  }
}

/**
 * A fast, incomplete test for registers whose values repeat. It looks for a read or successful compare-and-set that
 * observed an impossible value: either no write of that value had been invoked, or another write ran entirely between
 * the last such write and the read. This takes O(n log n), where a search may take exponential time. Returns the
 * conflicting operations, or `undefined`. The history must not contain appends.
 */
export const staleRead = (operations: RegisterOperations, initial: unknown): readonly number[] | undefined => {
  const { accesses, invoked, returned } = operations;
  const values = new Interner<unknown>();
  const writes: Writes[] = [];
  const writesOf = (value: unknown): Writes => {
    const id = values.idOf(value);
    if (writes[id] === undefined) writes[id] = { operations: [], firstCall: never, lastReturn: -1 };
    return writes[id];
  };
  writesOf(initial).firstCall = -1;
  const all: number[] = [];
  for (let at = 0; at < accesses.length; at++) {
    const access = accesses[at]!;
    if (access.kind !== "write" && access.kind !== "update") continue;
    all.push(at);
    const sameValue = writesOf(access.value);
    sameValue.operations.push(at);
    sameValue.firstCall = Math.min(sameValue.firstCall, invoked[at]!);
    sameValue.lastReturn = Math.max(sameValue.lastReturn, returned[at]!);
  }
  const others = new ReturnsAfter(operations, all);
  for (let at = 0; at < accesses.length; at++) {
    const access = accesses[at]!;
    if (returned[at] === never || (access.kind !== "read" && access.kind !== "update")) continue;
    const sameValue = writesOf(access.kind === "read" ? access.value : access.expected);
    if (sameValue.firstCall > returned[at]!) return [at];
    // Ignore writes invoked after the read returned, because it cannot have observed them.
    const other = others.between(lastReturnBefore(sameValue, operations, returned[at]!), invoked[at]!);
    if (other >= 0) return [at, other, ...sameValue.operations.filter((write) => invoked[write]! < returned[at]!)];
  }
  return undefined;
};

/**
 * `lastReturnBefore` scans the writes of a value only if there are at most this many. Otherwise it returns an upper
 * bound: the latest response of any write of that value.
 */
const scannedWritesMax = 16;

/** Among the writes of a value that were invoked before `rank`, the rank of the latest response. */
const lastReturnBefore = (
  { operations, lastReturn }: Writes,
  { invoked, returned }: RegisterOperations,
  rank: number,
): number => {
  if (operations.length > scannedWritesMax) return lastReturn;
  let last = -1;
  for (const write of operations) if (invoked[write]! < rank) last = Math.max(last, returned[write]!);
  return last;
};
