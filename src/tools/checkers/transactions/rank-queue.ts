import { popHeap, pushHeap } from "../../../model/plain/heap.ts";

/** A priority queue of indices, ordered by `rank[index]` and then by index. */
export class RankQueue {
  readonly #heap: number[] = [];
  readonly #isBefore: (one: number, other: number) => boolean;

  constructor(rank: ArrayLike<number>) {
    this.#isBefore = (one, other) => {
      const difference = rank[one]! - rank[other]!;
      return difference < 0 || (difference === 0 && one < other);
    };
  }

  get size(): number {
    return this.#heap.length;
  }

  push(item: number): void {
    pushHeap(this.#heap, item, this.#isBefore);
  }

  pop(): number {
    return popHeap(this.#heap, this.#isBefore);
  }
}
