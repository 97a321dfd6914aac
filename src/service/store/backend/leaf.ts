import { assert } from "../../../model/index.ts";
import { readLatin1, writeLatin1 } from "../../../model/plain/latin1.ts";
import type { Bytes } from "../kv/bytes.ts";
import { cellBytes, readWord, writeWord } from "./cell.ts";

/**
 * Sorted keys in one byte array: first a slot for each key, then the bytes of the keys, then free room. A slot has the
 * key's cell, and the offset at which the key ends within the bytes of the keys.
 */
export interface Leaf {
  readonly packed: Uint8Array;
  readonly size: number;
}

export const slotBytes: number = cellBytes + 4;

const keyEnd = (packed: Uint8Array, index: number): number =>
  index < 0 ? 0 : readWord(packed, index * slotBytes + cellBytes);

/** The bytes of a leaf without its free room. */
export const usedBytes = ({ packed, size }: Leaf): number => size * slotBytes + keyEnd(packed, size - 1);

export const keyAt = ({ packed, size }: Leaf, index: number): Bytes =>
  readLatin1(packed, size * slotBytes + keyEnd(packed, index - 1), size * slotBytes + keyEnd(packed, index));

/** Negative if the key at `index` is below `key`, and 0 if they are equal. */
const compareKeyAt = ({ packed, size }: Leaf, index: number, key: Bytes): number => {
  const from = keyEnd(packed, index - 1);
  const length = keyEnd(packed, index) - from;
  const start = size * slotBytes + from;
  const common = Math.min(length, key.length);
  for (let at = 0; at < common; at++) {
    const order = packed[start + at]! - key.charCodeAt(at);
    if (order !== 0) return order;
  }
  return length - key.length;
};

/** The index of a key. If it is absent, returns the bitwise complement of the index where it belongs. */
export const searchLeaf = (leaf: Leaf, key: Bytes): number => {
  let low = 0;
  let high = leaf.size;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const order = compareKeyAt(leaf, middle, key);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return ~low;
};

/** How many keys of a leaf are below `key`. */
export const rankInLeaf = (leaf: Leaf, key: Bytes): number => {
  const index = searchLeaf(leaf, key);
  return index < 0 ? ~index : index;
};

const shiftKeyEnds = (packed: Uint8Array, from: number, to: number, by: number): void => {
  for (let index = from; index < to; index++)
    writeWord(packed, index * slotBytes + cellBytes, keyEnd(packed, index) + by);
};

/** Inserts a key, in place if there is room. The caller writes its cell. Returns the leaf's array. */
export const insertKey = (leaf: Leaf, index: number, key: Bytes): Uint8Array => {
  const { size } = leaf;
  const used = usedBytes(leaf);
  const needed = used + slotBytes + key.length;
  const packed = needed <= leaf.packed.length ? leaf.packed : new Uint8Array(needed + (used >>> 2));
  if (packed !== leaf.packed) packed.set(leaf.packed);
  const before = keyEnd(packed, index - 1);
  const keyStart = size * slotBytes + before;
  packed.copyWithin(keyStart + slotBytes + key.length, keyStart, used);
  packed.copyWithin((index + 1) * slotBytes, index * slotBytes, keyStart);
  assert(writeLatin1(key, packed, keyStart + slotBytes), "a key is bytes");
  writeWord(packed, index * slotBytes + cellBytes, before);
  shiftKeyEnds(packed, index, size + 1, key.length);
  return packed;
};

/** Removes the keys from one index up to another, in place. Returns the leaf's array. */
export const removeKeys = (leaf: Leaf, from: number, to: number): Uint8Array => {
  const { packed, size } = leaf;
  const used = usedBytes(leaf);
  const keys = size * slotBytes;
  const first = keyEnd(packed, from - 1);
  const behind = keyEnd(packed, to - 1);
  const slots = (to - from) * slotBytes;
  packed.copyWithin(from * slotBytes, to * slotBytes, keys + first);
  packed.copyWithin(keys - slots + first, keys + behind, used);
  shiftKeyEnds(packed, from, size - (to - from), first - behind);
  const left = used - slots - (behind - first);
  return 3 * left < 2 * packed.length ? packed.slice(0, left) : packed;
};

/** A new array with the keys of both leaves. Those of `left` are the lower ones. */
export const joinLeaves = (left: Leaf, right: Leaf): Uint8Array => {
  const packed = new Uint8Array(usedBytes(left) + usedBytes(right));
  const leftSlots = left.size * slotBytes;
  const rightSlots = right.size * slotBytes;
  packed.set(left.packed.subarray(0, leftSlots));
  packed.set(right.packed.subarray(0, rightSlots), leftSlots);
  packed.set(left.packed.subarray(leftSlots, usedBytes(left)), leftSlots + rightSlots);
  packed.set(right.packed.subarray(rightSlots, usedBytes(right)), rightSlots + usedBytes(left));
  shiftKeyEnds(packed, left.size, left.size + right.size, keyEnd(packed, left.size - 1));
  return packed;
};
