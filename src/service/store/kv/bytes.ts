import { readLatin1 } from "../../../model/plain/latin1.ts";
import { allocateBytes } from "../../../model/plain/slab.ts";

/**
 * A byte string: one character per byte, U+0000 to U+00FF. Such strings sort in byte order, take one byte per character
 * in memory, and cost a third as much as small arrays.
 */
export type Bytes = string;

/** Whether a value is a byte string. */
export const isBytes = (value: unknown): value is Bytes => typeof value === "string" && !/[^\0-\xff]/.test(value);

/** Converts an array to a byte string. */
export const bytesOf = (array: Uint8Array): Bytes => readLatin1(array, 0, array.length);

/** Copies an array. Small copies share their underlying buffer with other copies. */
export const copyOfBytes = (array: Uint8Array): Uint8Array => {
  const copy = allocateBytes(array.length);
  copy.set(array);
  return copy;
};

/** Converts a byte string to an array. */
export const arrayOf = (bytes: Bytes): Uint8Array => {
  const array = new Uint8Array(bytes.length);
  for (let at = 0; at < bytes.length; at++) array[at] = bytes.charCodeAt(at);
  return array;
};
