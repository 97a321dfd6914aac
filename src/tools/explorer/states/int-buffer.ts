/** A growable array of 32-bit integers. */
export class IntBuffer {
  /** The backing array, valid up to `length`. Read it again after every `push` or `reserve`, which may replace it. */
  data: Int32Array;
  length = 0;

  constructor(capacity = 1024) {
    this.data = new Int32Array(capacity);
  }

  get bytes(): number {
    return this.data.byteLength;
  }

  push(value: number): void {
    if (this.length === this.data.length) this.reserve(1);
    this.data[this.length++] = value;
  }

  at(index: number): number {
    return this.data[index]!;
  }

  /** Ensures room for `count` more integers. */
  reserve(count: number): void {
    const needed = this.length + count;
    if (needed > this.data.length) this.#grow(needed);
  }

  #grow(needed: number): void {
    const wider = new Int32Array(Math.max(needed, this.data.length * 2));
    wider.set(this.data.subarray(0, this.length));
    this.data = wider;
  }
}
