import { decodeWithin, type EncodeTarget, encodeInto } from "../../../model/index.ts";
import { IntBuffer } from "./int-buffer.ts";

const slotsMin = 1 << 8;
const loadMax = 0.5;

/** Values are packed into pages, because allocating one array per value would cost more than encoding it. */
const pageBytesMin = 1 << 12;
const pageBytesMax = 1 << 20;

const strict = { compact: true } as const;
const trusting = { compact: true, trust: true } as const;

const hashOf = ({ bytes, at: length }: EncodeTarget): number => {
  let hash = length;
  for (let at = 0; at < length; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193);
  return hash ^ (hash >>> 15);
};

/**
 * Assigns consecutive ids to plain values, with the same id for equal values. It stores their encodings, so callers
 * cannot mutate an interned value and each read returns a fresh copy.
 */
export class PlainInterner {
  readonly #pages: Uint8Array[] = [];
  /** The bytes used in the last page. */
  #used = 0;
  /** Three numbers for each value: its page, its start and its end. */
  readonly #places = new IntBuffer();
  readonly #hashes = new IntBuffer();
  readonly #sought: EncodeTarget = { bytes: new Uint8Array(pageBytesMin), at: 0 };
  #slots: Int32Array = new Int32Array(slotsMin).fill(-1);
  #bytes = 0;

  get size(): number {
    return this.#hashes.length;
  }

  /** Approximate memory use. */
  get bytes(): number {
    return this.#bytes + this.#slots.byteLength + this.#places.bytes + this.#hashes.bytes;
  }

  /**
   * The id of a value. A new value gets the next free id.
   *
   * @param trust Whether the value is known to have no accessors or hidden properties.
   * @throws PlainDataError if the value is not plain data.
   */
  idOf(value: unknown, name?: string, trust = false): number {
    this.#sought.at = 0;
    encodeInto(this.#sought, value, name, trust ? trusting : strict);
    const hash = hashOf(this.#sought);
    const slot = this.#slotOf(hash);
    const found = this.#slots[slot]!;
    if (found >= 0) return found;
    const id = this.size;
    this.#hashes.push(hash);
    this.#keep(this.#sought);
    this.#slots[slot] = id;
    if (id + 1 > this.#slots.length * loadMax) this.#grow();
    return id;
  }

  /** A fresh copy of the value with this id. */
  valueOf(id: number): unknown {
    const { data } = this.#places;
    return decodeWithin(this.#pages[data[3 * id]!]!, data[3 * id + 1]!, data[3 * id + 2]!);
  }

  #keep({ bytes, at: length }: EncodeTarget): void {
    if (this.#used + length > (this.#pages.at(-1)?.length ?? 0)) {
      const size = Math.max(length, pageBytesMin, Math.min(pageBytesMax, this.#bytes));
      this.#pages.push(new Uint8Array(size));
      this.#bytes += size;
      this.#used = 0;
    }
    this.#pages.at(-1)!.set(bytes.subarray(0, length), this.#used);
    this.#places.push(this.#pages.length - 1);
    this.#places.push(this.#used);
    this.#used += length;
    this.#places.push(this.#used);
  }

  #isSought(id: number): boolean {
    const { bytes, at: length } = this.#sought;
    const { data } = this.#places;
    const page = this.#pages[data[3 * id]!]!;
    const start = data[3 * id + 1]!;
    if (data[3 * id + 2]! - start !== length) return false;
    for (let at = 0; at < length; at++) if (page[start + at] !== bytes[at]) return false;
    return true;
  }

  #slotOf(hash: number): number {
    const mask = this.#slots.length - 1;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const id = this.#slots[slot]!;
      if (id < 0 || (this.#hashes.at(id) === hash && this.#isSought(id))) return slot;
    }
  }

  #grow(): void {
    const slots = new Int32Array(this.#slots.length * 2).fill(-1);
    const mask = slots.length - 1;
    for (let id = 0; id < this.#hashes.length; id++) {
      let slot = this.#hashes.at(id) & mask;
      while (slots[slot] !== -1) slot = (slot + 1) & mask;
      slots[slot] = id;
    }
    this.#slots = slots;
  }
}
