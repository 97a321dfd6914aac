/** Arrays up to this size are cut from a shared slab. Allocating a buffer for each would take several times as long. */
const sharedBytesMax = 1_024;
const slabBytes = 8_192;
let slab = new ArrayBuffer(slabBytes);
let used = 0;

/** A new array of zeros. Small ones share their underlying buffer with others. */
export const allocateBytes = (length: number): Uint8Array => {
  if (length > sharedBytesMax) return new Uint8Array(length);
  if (used + length > slabBytes) {
    slab = new ArrayBuffer(slabBytes);
    used = 0;
  }
  used += length;
  return new Uint8Array(slab, used - length, length);
};
