import type { Bytes } from "../../store/index.ts";

/** Arrays up to this size are allocated from a shared buffer (slab), five times as fast as separate buffers. */
const sharedBytesMax = 1_024;
const slabBytes = 8_192;
/** From this length on, a native call is faster than a loop. */
const longMin = 24;

let slab = new ArrayBuffer(slabBytes);
let used = 0;

const roomFor = (length: number): Uint8Array => {
  if (length > sharedBytesMax) return new Uint8Array(length);
  if (used + length > slabBytes) {
    slab = new ArrayBuffer(slabBytes);
    used = 0;
  }
  const room = new Uint8Array(slab, used, length);
  used += length;
  return room;
};

/** Same as `arrayOf` of the store, with Node's native conversion. A small array is a view of a shared buffer. */
export const arrayOf = (bytes: Bytes): Uint8Array => {
  const { length } = bytes;
  const array = roomFor(length);
  if (length >= longMin) Buffer.prototype.latin1Write.call(array, bytes, 0, length);
  else for (let at = 0; at < length; at++) array[at] = bytes.charCodeAt(at);
  return array;
};

/** A copy that does not change with the original, also if that is a `Buffer`. */
export const copyOf = (array: Uint8Array): Uint8Array => {
  const copy = roomFor(array.length);
  copy.set(array);
  return copy;
};

/** Same as `bytesOf` of the store, with Node's native conversion. */
export const bytesOf = (array: Uint8Array): Bytes => Buffer.prototype.latin1Slice.call(array, 0, array.length);
