import { assert } from "../../../model/index.ts";

const slotsMin = 1 << 10;
/** The load factor at which the table grows: a compromise between short probes and unused memory. */
const loadMax = 0.6;
const smallBytesMax = 1 << 23;
const slotsMax = 1 << 29;

const slotOf = (low: number, high: number): number => {
  const mixed = Math.imul(low ^ Math.imul(high, 0x85ebca6b), 0x9e3779b1);
  return mixed ^ (mixed >>> 15);
};

/**
 * The visited set: an open-addressing hash set of 64-bit fingerprints in one typed array. A JavaScript `Set` is limited
 * to 16,777,216 entries and is much slower.
 */
export class FingerprintTable {
  readonly #bytesMax: number;
  // Signed, because V8 would represent unsigned words from 2^31 upwards as floats.
  #slots: Int32Array;
  #mask: number;
  #size = 0;
  #grownAt: number;

  /** @param bytesMax The memory limit, which also applies while the table grows. */
  constructor(bytesMax: number = Number.POSITIVE_INFINITY) {
    this.#bytesMax = bytesMax;
    this.#slots = new Int32Array(slotsMin * 2);
    this.#mask = slotsMin - 1;
    this.#grownAt = Math.floor(slotsMin * loadMax);
  }

  get size(): number {
    return this.#size;
  }

  get bytes(): number {
    return this.#slots.byteLength;
  }

  /** Whether another fingerprint would exceed the memory limit. */
  get full(): boolean {
    return this.#size >= this.#grownAt && !this.#mayGrow();
  }

  /** Adds a fingerprint and returns true if it is new. Check `full` first. */
  add(lowWord: number, highWord: number): boolean {
    const low = lowWord | 0;
    // (0, 0) marks an empty slot, so that fingerprint is stored as (0, 1).
    const high = (lowWord | highWord) === 0 ? 1 : highWord | 0;
    const at = this.#find(low, high);
    const slots = this.#slots;
    if ((slots[at]! | slots[at + 1]!) !== 0) return false;
    if (this.#size >= this.#grownAt) return this.#addGrowing(low, high);
    slots[at] = low;
    slots[at + 1] = high;
    this.#size++;
    return true;
  }

  has(low: number, high: number): boolean {
    const at = this.#find(low | 0, (low | high) === 0 ? 1 : high | 0);
    return (this.#slots[at]! | this.#slots[at + 1]!) !== 0;
  }

  /**
   * Prefetches the slot of a fingerprint by reading it. The table is larger than the CPU caches, and the misses of
   * independent reads overlap.
   */
  touch(low: number, high: number): number {
    return this.#slots[(slotOf(low, high) & this.#mask) << 1]!;
  }

  /** The index of the slot that holds the fingerprint, or of the empty slot where it belongs. */
  #find(low: number, high: number): number {
    const slots = this.#slots;
    const mask = this.#mask;
    for (let slot = slotOf(low, high); ; slot++) {
      const at = (slot & mask) << 1;
      const here = slots[at]!;
      const there = slots[at + 1]!;
      if ((here === low && there === high) || (here | there) === 0) return at;
    }
  }

  #addGrowing(low: number, high: number): boolean {
    assert(this.#mayGrow(), "the table of states is full: check `full` before adding");
    this.#grow();
    return this.add(low, high);
  }

  #mayGrow(): boolean {
    // Both arrays exist while the table grows, and indexes must fit into 31 bits.
    return this.#slots.byteLength * 3 <= this.#bytesMax && this.#mask < slotsMax - 1;
  }

  #grow(): void {
    const old = this.#slots;
    // A small table grows fourfold, which saves most of the rehashing.
    const isSmall = old.byteLength <= Math.min(smallBytesMax, this.#bytesMax / 64);
    const slots = (this.#mask + 1) * (isSmall ? 4 : 2);
    this.#slots = new Int32Array(slots * 2);
    this.#mask = slots - 1;
    this.#grownAt = Math.floor(slots * loadMax);
    for (let at = 0; at < old.length; at += 2) {
      const low = old[at]!;
      const high = old[at + 1]!;
      if ((low | high) === 0) continue;
      const to = this.#find(low, high);
      this.#slots[to] = low;
      this.#slots[to + 1] = high;
    }
  }
}
