import type { EncodeTarget } from "../../../model/index.ts";
import { compileFrequentShapes } from "../compiled-shapes.ts";
import { FrameError } from "../errors.ts";
import { recycleBuffer, takeBuffer } from "./buffer-pool.ts";

/** Size of the length before each frame. */
export const frameLengthBytes = 4;

/**
 * Only longer frames are assembled in a buffer of the pool. Such a buffer may be large, and a connection should not
 * hold one by sending the start of a short frame, such as a hello.
 */
const unpooledBytesMax = frameLengthBytes + 64 * 1024;

/** Receives a frame: the range of `bytes` from `from` to `to`, valid only during the call. */
export type FrameListener = (bytes: Uint8Array, from: number, to: number) => void;

/** Splits a stream into frames. A frame within one chunk is not copied; any other is assembled once. */
export class FrameSplitter {
  /** A longer frame ends the connection. */
  frameBytesMax: number;
  #stopped = false;
  /** The start of an incomplete frame, beginning with its length. */
  #partial: EncodeTarget | null = null;
  /** The size of that frame with its length; only the size of the length while that is incomplete. */
  #neededBytes = 0;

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
    if (at < length && !this.#stopped) this.#keep(chunk.subarray(at, length));
  }

  #lengthAt(bytes: Uint8Array, at: number): number {
    const length = (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
    if (length > this.frameBytesMax)
      throw new FrameError(`received a frame of ${length} bytes, but at most ${this.frameBytesMax} are allowed`);
    return length;
  }

  /** Keeps the start of a frame. Makes room for the whole frame as soon as its length is known. */
  #keep(start: Uint8Array): void {
    const size = frameLengthBytes + (start.length >= frameLengthBytes ? this.#lengthAt(start, 0) : 0);
    this.#neededBytes = size;
    this.#partial = size > unpooledBytesMax ? takeBuffer(size) : { bytes: new Uint8Array(size), at: 0 };
    this.#partial.bytes.set(start);
    this.#partial.at = start.length;
  }

  #complete(chunk: Uint8Array, at: number, onFrame: FrameListener): number {
    const partial = this.#partial!;
    const size = this.#neededBytes;
    const end = Math.min(at + size - partial.at, chunk.length);
    partial.bytes.set(chunk.subarray(at, end), partial.at);
    partial.at += end - at;
    if (partial.at < size) return end;
    if (size < frameLengthBytes + this.#lengthAt(partial.bytes, 0)) {
      this.#keep(partial.bytes);
      return end;
    }
    this.#partial = null;
    onFrame(partial.bytes, frameLengthBytes, size);
    if (size > unpooledBytesMax) recycleBuffer(partial);
    return end;
  }
}
