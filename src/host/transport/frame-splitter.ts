import { compileFrequentShapes } from "../compiled-shapes.ts";
import { FrameError } from "../errors.ts";

/** Size of the length before each frame. */
export const frameLengthBytes = 4;

/** Receives a frame: the range of `bytes` from `from` to `to`, valid only during the call. */
export type FrameListener = (bytes: Uint8Array, from: number, to: number) => void;

/** Splits a stream into frames. A frame within one chunk is not copied; any other is assembled once. */
export class FrameSplitter {
  /** A longer frame ends the connection. */
  frameBytesMax: number;
  #stopped = false;
  /** The start of an incomplete frame, beginning with its length. */
  #partial: Uint8Array | null = null;
  #filled = 0;

  constructor(frameBytesMax: number) {
    this.frameBytesMax = frameBytesMax;
    // Turn on the fast path of `decode` here, because every connection that decodes frames has a splitter.
    compileFrequentShapes();
  }

  /** Stops passing on frames, including those in the current chunk. */
  stop(): void {
    this.#stopped = true;
  }

  /** Takes the first `length` bytes of a chunk. @throws FrameError if a frame is too long, and what `onFrame` throws. */
  push(chunk: Uint8Array, onFrame: FrameListener, length: number = chunk.length): void {
    let at = 0;
    while (this.#partial !== null && at < length && !this.#stopped)
      at = this.#complete(chunk.subarray(0, length), at, onFrame);
    while (length - at >= frameLengthBytes && !this.#stopped) {
      const end = at + frameLengthBytes + this.#lengthAt(chunk, at);
      if (end > length) break;
      const from = at + frameLengthBytes;
      at = end;
      onFrame(chunk, from, end);
    }
    if (at < length && !this.#stopped) this.#keep(chunk.subarray(0, length), at);
  }

  #lengthAt(bytes: Uint8Array, at: number): number {
    const length = (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
    if (length > this.frameBytesMax)
      throw new FrameError(`received a frame of ${length} bytes, but at most ${this.frameBytesMax} are allowed`);
    return length;
  }

  /** Keeps the rest of a chunk. Allocates the whole frame as soon as its length is known. */
  #keep(chunk: Uint8Array, at: number): void {
    const left = chunk.length - at;
    const known = left >= frameLengthBytes;
    this.#partial = new Uint8Array(frameLengthBytes + (known ? this.#lengthAt(chunk, at) : 0));
    this.#partial.set(chunk.subarray(at));
    this.#filled = left;
  }

  #complete(chunk: Uint8Array, at: number, onFrame: FrameListener): number {
    const partial = this.#partial!;
    const taken = Math.min(partial.length - this.#filled, chunk.length - at);
    partial.set(chunk.subarray(at, at + taken), this.#filled);
    this.#filled += taken;
    if (this.#filled < partial.length) return at + taken;
    const length = this.#lengthAt(partial, 0);
    if (partial.length < frameLengthBytes + length) {
      this.#partial = new Uint8Array(frameLengthBytes + length);
      this.#partial.set(partial);
      return at + taken;
    }
    this.#partial = null;
    onFrame(partial, frameLengthBytes, partial.length);
    return at + taken;
  }
}
