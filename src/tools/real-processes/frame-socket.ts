import type { Socket } from "node:net";
import { decodeWithin, encode } from "../../model/index.ts";
import { FrameSplitter, frameLengthBytes } from "../../service/host/transport/frame-splitter.ts";

export const frameBytesMax: number = 64 * 1024 * 1024;

/** Collects values as frames, and writes them together. */
export class FrameWriter<Value> {
  readonly #socket: Socket;
  #parts: Uint8Array[] = [];

  constructor(socket: Socket) {
    this.#socket = socket.setNoDelay();
  }

  /** Encodes at once, so the value may change afterwards. Throws if it is not plain data. */
  add(value: Value): void {
    const body = encode(value);
    const length = Buffer.allocUnsafe(frameLengthBytes);
    length.writeUInt32LE(body.length);
    this.#parts.push(length, body);
  }

  /**
   * Resolves when the socket has failed, or when the operating system has the bytes, which then arrive even if this
   * process dies.
   */
  flush(): Promise<void> {
    if (this.#parts.length === 0) return Promise.resolve();
    const bytes = Buffer.concat(this.#parts);
    this.#parts = [];
    return new Promise((resolve) => this.#socket.write(bytes, () => resolve()));
  }
}

/** Passes on the value of each frame. A malformed frame closes the socket. */
export const readFrames = (socket: Socket, bytesMax: number, onValue: (value: unknown) => void): FrameSplitter => {
  const splitter = new FrameSplitter(bytesMax);
  socket.on("data", (chunk: Buffer) => {
    const values: unknown[] = [];
    try {
      splitter.push(chunk, (bytes, from, to) => values.push(decodeWithin(bytes, from, to)));
    } catch {
      socket.destroy();
    }
    for (const value of values) onValue(value);
  });
  return splitter;
};
