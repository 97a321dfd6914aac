/**
 * The hash table of configurations that a search has visited. It uses typed arrays, because a JavaScript `Set` is
 * limited to 16,777,216 entries and would need an object for each.
 *
 * A configuration is a tuple of 32-bit words. The first words, called the core, are the hash key. The remaining words
 * are a bit set of the indeterminate operations used so far. An entry dominates a new configuration if it has the same
 * core and used only a subset of those operations: every continuation of the new configuration is also possible from
 * the entry. Tuples are compared in full, so a hash collision never prunes the search.
 */
export class ConfigurationTable {
  readonly #coreWidth: number;
  readonly #width: number;
  #tuples: Int32Array;
  /**
   * Links entries that have the same hash key into a list. For each entry, it holds the previous entry's number plus 1,
   * or 0 if there is none.
   */
  #siblings: Int32Array;
  /**
   * An open-addressing hash table with one slot per hash key. A slot holds the number of the key's latest entry plus 1,
   * or 0 if it is free.
   */
  #slots: Int32Array;
  #cores = 0;
  #size = 0;
  #comparisons = 0;

  constructor(coreWidth: number, setWidth: number) {
    this.#coreWidth = coreWidth;
    this.#width = coreWidth + setWidth;
    this.#tuples = new Int32Array(16 * this.#width);
    this.#siblings = new Int32Array(16);
    this.#slots = new Int32Array(32);
  }

  get size(): number {
    return this.#size;
  }

  get bytes(): number {
    return this.#tuples.byteLength + this.#siblings.byteLength + this.#slots.byteLength;
  }

  /** The number of bit sets compared so far. The search counts these as steps. */
  get comparisons(): number {
    return this.#comparisons;
  }

  /**
   * Adds a tuple and returns its entry number. Returns -1 instead if an existing entry has the same hash key, and its
   * bit set is a subset of the tuple's.
   */
  add(tuple: Int32Array): number {
    const slot = this.#slotOf(this.#slots, tuple, 0);
    const latest = this.#slots[slot]! - 1;
    for (let entry = latest; entry >= 0; entry = this.#siblings[entry]! - 1) {
      this.#comparisons++;
      if (this.#isSubset(entry * this.#width, tuple)) return -1;
    }
    const entry = this.#size++;
    if (entry === this.#siblings.length) this.#growTuples();
    this.#tuples.set(tuple, entry * this.#width);
    this.#siblings[entry] = latest + 1;
    this.#slots[slot] = entry + 1;
    if (latest < 0) {
      this.#cores++;
      if (this.#cores * 2 > this.#slots.length) this.#growSlots();
    }
    return entry;
  }

  load(entry: number, into: Int32Array): void {
    const offset = entry * this.#width;
    for (let at = 0; at < this.#width; at++) into[at] = this.#tuples[offset + at]!;
  }

  word(entry: number, at: number): number {
    return this.#tuples[entry * this.#width + at]!;
  }

  /** Whether the bit set of the entry at `offset` is a subset of the tuple's. */
  #isSubset(offset: number, tuple: Int32Array): boolean {
    for (let at = this.#coreWidth; at < this.#width; at++) {
      if ((this.#tuples[offset + at]! & ~tuple[at]!) !== 0) return false;
    }
    return true;
  }

  /**
   * Finds the slot for the tuple at `offset`. This is the slot that already has the tuple's hash key, or else a free
   * slot.
   */
  #slotOf(slots: Int32Array, tuples: Int32Array, offset: number): number {
    const mask = slots.length - 1;
    let slot = this.#hash(tuples, offset) & mask;
    while (slots[slot] !== 0 && !this.#hasSameCore(tuples, offset, (slots[slot]! - 1) * this.#width))
      slot = (slot + 1) & mask;
    return slot;
  }

  #hasSameCore(tuples: Int32Array, offset: number, entryOffset: number): boolean {
    for (let at = 0; at < this.#coreWidth; at++) {
      if (tuples[offset + at] !== this.#tuples[entryOffset + at]) return false;
    }
    return true;
  }

  #hash(tuples: Int32Array, offset: number): number {
    let hash = 0x9e3779b9;
    for (let at = 0; at < this.#coreWidth; at++) {
      hash = Math.imul(hash ^ tuples[offset + at]!, 0x85ebca6b);
      hash ^= hash >>> 15;
    }
    hash = Math.imul(hash, 0xc2b2ae35);
    return hash ^ (hash >>> 13);
  }

  #growTuples(): void {
    this.#tuples = grown(this.#tuples);
    this.#siblings = grown(this.#siblings);
  }

  #growSlots(): void {
    const slots = new Int32Array(this.#slots.length * 2);
    for (const head of this.#slots) {
      if (head !== 0) slots[this.#slotOf(slots, this.#tuples, (head - 1) * this.#width)] = head;
    }
    this.#slots = slots;
  }
}

/** Copies an array into one of twice the length. */
export const grown = (words: Int32Array): Int32Array => {
  const more = new Int32Array(words.length * 2);
  more.set(words);
  return more;
};
