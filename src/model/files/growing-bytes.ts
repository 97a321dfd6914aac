/** A growable byte array. The content is the first `length` bytes. The rest is room for `extended`. */
export interface GrowingBytes {
  readonly bytes: Uint8Array;
  readonly length: number;
}

export const noBytes = (): GrowingBytes => ({ bytes: new Uint8Array(0), length: 0 });

/** Returns a new version with `more` appended. Earlier versions stay valid, but only the latest may be extended. */
export const extended = ({ bytes, length }: GrowingBytes, more: Uint8Array): GrowingBytes => {
  const needed = length + more.length;
  const roomy = needed <= bytes.length ? bytes : new Uint8Array(Math.max(needed, 2 * length));
  if (roomy !== bytes) roomy.set(bytes.subarray(0, length));
  roomy.set(more, length);
  return { bytes: roomy, length: needed };
};

/** A copy of a range, as far as it exists. */
export const sliceOfBytes = ({ bytes, length }: GrowingBytes, offset: number, count: number): Uint8Array =>
  bytes.slice(offset, Math.min(length, offset + count));
