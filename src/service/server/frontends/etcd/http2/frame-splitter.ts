import { demand, type Frame, frameHeaderBytes, noBytes, payloadBytesMax, uint31At } from "./frames.ts";

export const preface: Buffer = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "latin1");

/** Splits a client's bytes into frames, after its connection preface (RFC 9113, sections 3.4 and 4.1). */
export class FrameSplitter {
  #chunk = noBytes;
  #at = 0;
  #prefaceBytes = 0;
  /** The start of a frame that continues in a later chunk. Each of its bytes is copied once. */
  #partial: Buffer | null = null;
  #partialBytes = 0;

  /** Whether `next` has yet to see some bytes. */
  get hasInput(): boolean {
    return this.#at < this.#chunk.length;
  }

  get isInFrame(): boolean {
    return this.#partial !== null;
  }

  add(chunk: Buffer): void {
    this.#chunk = this.hasInput ? Buffer.concat([this.#chunk.subarray(this.#at), chunk]) : chunk;
    this.#at = 0;
  }

  /** The next frame, or null if it is incomplete. Its payload may be a view of a chunk. @throws Violation. */
  next(): Frame | null {
    while (this.#prefaceBytes < preface.length && this.hasInput)
      demand(this.#chunk[this.#at++] === preface[this.#prefaceBytes++], "protocol", "the preface is not HTTP/2's");
    const chunk = this.#chunk;
    const at = this.#at;
    if (this.#partial === null && at + frameHeaderBytes <= chunk.length && at + sizeAt(chunk, at) <= chunk.length) {
      const frame = frameAt(chunk, at);
      this.#at += frameHeaderBytes + frame.payload.length;
      return frame;
    }
    const frame = this.hasInput ? this.#gather() : null;
    // An idle connection must not keep its last chunk.
    if (frame === null) this.add(noBytes);
    return frame;
  }

  #gather(): Frame | null {
    this.#partial ??= Buffer.allocUnsafe(frameHeaderBytes);
    if (this.#partialBytes < frameHeaderBytes) {
      if (!this.#fill(this.#partial)) return null;
      const header = this.#partial;
      this.#partial = Buffer.allocUnsafe(sizeAt(header, 0));
      this.#partial.set(header);
    }
    if (!this.#fill(this.#partial)) return null;
    const frame = frameAt(this.#partial, 0);
    this.#partial = null;
    this.#partialBytes = 0;
    return frame;
  }

  #fill(partial: Buffer): boolean {
    const copied = this.#chunk.copy(partial, this.#partialBytes, this.#at);
    this.#at += copied;
    this.#partialBytes += copied;
    return this.#partialBytes === partial.length;
  }
}

/** The size of a frame with its header. @throws Violation. */
const sizeAt = (bytes: Buffer, at: number): number => {
  const length = bytes.readUInt32BE(at) >>> 8;
  demand(length <= payloadBytesMax, "frameSize", "a frame exceeds SETTINGS_MAX_FRAME_SIZE");
  return frameHeaderBytes + length;
};

const frameAt = (bytes: Buffer, at: number): Frame => ({
  type: bytes[at + 3]!,
  flags: bytes[at + 4]!,
  streamId: uint31At(bytes, at + 5),
  payload: bytes.subarray(at + frameHeaderBytes, at + sizeAt(bytes, at)),
});
