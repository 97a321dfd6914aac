/** The largest buffer that an arena allocates. One larger allocation could fail where several smaller ones succeed. */
const bytesMax = 1 << 30;

/**
 * Allocates typed arrays from one buffer. V8 runs a full garbage collection for every 64 MB of new buffers, and each
 * collection traverses the history, so separate arrays would cost quadratic time. Unwritten pages use no memory.
 *
 * Benchmark: the row "1,000,000 transactions" of `npm run bench -- checkers`.
 */
export class Arena {
  readonly #buffer: ArrayBuffer;
  #used = 0;

  constructor(bytes = 0) {
    this.#buffer = new ArrayBuffer(Math.min(bytes, bytesMax));
  }

  get free(): number {
    return this.#buffer.byteLength - this.#used;
  }

  /** A zeroed array. It is allocated separately if the arena is full. */
  int32(length: number): Int32Array {
    if (4 * length > this.free) return new Int32Array(length);
    const array = new Int32Array(this.#buffer, this.#used, length);
    this.#used += array.byteLength;
    return array;
  }

  uint16(length: number): Uint16Array {
    const { buffer, byteOffset } = this.int32(Math.ceil(length / 2));
    return new Uint16Array(buffer, byteOffset, length);
  }
}
