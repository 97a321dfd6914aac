/** Integers grouped by an integer key, stored in two flat arrays. Items keep their input order within a group. */
export class Grouped {
  readonly #begin: Int32Array;
  readonly #items: Int32Array;

  /**
   * @param groups The number of groups.
   * @param group The group of each item; negative to omit the item.
   * @param item The value of each item. Defaults to its index.
   */
  constructor(groups: number, group: ArrayLike<number>, item?: ArrayLike<number>) {
    const begin = new Int32Array(groups + 1);
    for (let at = 0; at < group.length; at++) if (group[at]! >= 0) begin[group[at]! + 1]!++;
    for (let at = 0; at < groups; at++) begin[at + 1] = begin[at + 1]! + begin[at]!;
    const next = begin.slice(0, groups);
    const items = new Int32Array(begin[groups]!);
    for (let at = 0; at < group.length; at++) {
      if (group[at]! >= 0) items[next[group[at]!]!++] = item === undefined ? at : item[at]!;
    }
    this.#begin = begin;
    this.#items = items;
  }

  sizeOf(group: number): number {
    return this.#begin[group + 1]! - this.#begin[group]!;
  }

  at(group: number, place: number): number {
    return this.#items[this.#begin[group]! + place]!;
  }

  /** The items of a group, without copying. */
  of(group: number): Int32Array {
    return this.#items.subarray(this.#begin[group]!, this.#begin[group + 1]!);
  }
}
