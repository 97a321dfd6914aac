import { readLatin1 } from "../../model/plain/latin1.ts";

/**
 * A byte string: one character per byte, U+0000 to U+00FF. Such strings sort in byte order, take one byte per character
 * in memory, and cost a third as much as small arrays.
 */
export type Bytes = string;

/** Whether a value is a byte string. */
export const isBytes = (value: unknown): value is Bytes => typeof value === "string" && !/[^\0-\xff]/.test(value);

/** Converts an array to a byte string. */
export const bytesOf = (array: Uint8Array): Bytes => readLatin1(array, 0, array.length);

/** Arrays up to this size are cut from a shared slab. Allocating a buffer for each would take several times as long. */
const sharedBytesMax = 1_024;
const slabBytes = 8_192;
let slab = new ArrayBuffer(slabBytes);
let used = 0;

/** Copies an array. Small copies share their underlying buffer with other copies. */
export const copyOfBytes = (array: Uint8Array): Uint8Array => {
  const { length } = array;
  if (length > sharedBytesMax) return array.slice();
  if (used + length > slabBytes) {
    slab = new ArrayBuffer(slabBytes);
    used = 0;
  }
  const copy = new Uint8Array(slab, used, length);
  used += length;
  copy.set(array);
  return copy;
};

/** Converts a byte string to an array. */
export const arrayOf = (bytes: Bytes): Uint8Array => {
  const array = new Uint8Array(bytes.length);
  for (let at = 0; at < bytes.length; at++) array[at] = bytes.charCodeAt(at);
  return array;
};
