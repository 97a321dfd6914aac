import type { NodeId } from "../../../model/index.ts";

/** Tracks which links are cut. Partitions may overlap, so each link counts the partitions that cut it. */
export class PartitionTable {
  readonly #n: number;
  readonly #cuts: Uint8Array;
  #active = 0;

  constructor(n: number) {
    this.#n = n;
    this.#cuts = new Uint8Array(n * n);
  }

  /** Whether any link is cut. */
  get active(): boolean {
    return this.#active > 0;
  }

  /** Whether the link from one node to another is cut. */
  cuts(from: NodeId, to: NodeId): boolean {
    return this.#active > 0 && this.#cuts[from * this.#n + to]! > 0;
  }

  /** Adds (`by` = 1) or removes (-1) a partition between two groups. A node in both groups keeps all its links. */
  change(left: readonly NodeId[], right: readonly NodeId[], oneWay: boolean, by: 1 | -1): void {
    this.#active += by;
    for (const from of left) {
      if (right.includes(from)) continue;
      for (const to of right) {
        if (left.includes(to)) continue;
        this.#cuts[from * this.#n + to]! += by;
        if (!oneWay) this.#cuts[to * this.#n + from]! += by;
      }
    }
  }
}
