import { slowBytes } from "../client-limits.ts";
import type { ResponseBody } from "./bodies.ts";
import type { Call } from "./call.ts";
import type { Output } from "./service.ts";
import { statusOf } from "./statuses.ts";
import { chunkOverheadBytes } from "./stream-input.ts";

/**
 * While this many writes are pending, further responses are joined into one write. When an HTTP/1.1 client leaves, Node
 * creates an error for each pending write, which would take seconds without this limit. It is not lower because some
 * clients parse each HTTP chunk as one response.
 */
const writesMax = 256;

export interface Encoder {
  /** Encodes and keeps a part of the next response. */
  readonly addPiece: (piece: object) => void;
  /** Returns null once the stream takes no more responses. */
  readonly encode: (response: object, shared: object | undefined) => Buffer | null;
}

/** Writes the responses of a streaming method, and counts the bytes that the client has not read yet. */
export class StreamOutput implements Output<object> {
  readonly #stream: ResponseBody;
  readonly #call: Call;
  readonly #encoder: Encoder;
  #queued: Buffer[] = [];
  #writes = 0;
  #unsentBytes = 0;
  #drained: { readonly promise: Promise<void>; readonly resolve: () => void } | null = null;

  constructor(stream: ResponseBody, call: Call, encoder: Encoder) {
    this.#stream = stream;
    this.#call = call;
    this.#encoder = encoder;
    call.onEnd(() => this.#wake());
  }

  get isFull(): boolean {
    return this.#unsentBytes >= slowBytes;
  }

  drained(): Promise<void> {
    if (!this.isFull || this.#call.isOver) return Promise.resolve();
    if (this.#drained === null) {
      let resolve!: () => void;
      const promise = new Promise<void>((done) => {
        resolve = done;
      });
      this.#drained = { promise, resolve };
    }
    return this.#drained.promise;
  }

  addPiece(piece: object): void {
    this.#encoder.addPiece(piece);
  }

  send(response: object, shared?: object): void {
    const bytes = this.#bytesOf(response, shared);
    if (bytes === null) return;
    this.#unsentBytes += bytes.length;
    this.#queued.push(bytes);
    if (this.#writes < writesMax) this.flush();
    this.#call.hold(bytes.length + chunkOverheadBytes);
  }

  /** Passes all responses to the stream. Call it before you end the stream. */
  flush(): void {
    const count = this.#queued.length;
    if (count === 0 || this.#call.isOver) return;
    const bytes = count === 1 ? this.#queued[0]! : Buffer.concat(this.#queued);
    const { length } = bytes;
    this.#queued = [];
    this.#writes++;
    this.#stream.write(bytes, () => {
      this.#writes--;
      this.#unsentBytes -= length;
      this.#call.hold(-length - count * chunkOverheadBytes);
      this.flush();
      if (!this.isFull) this.#wake();
    });
  }

  /**
   * Encodes a response, and aborts the call if that fails. Responses are sent within steps of the replica, where an
   * exception would end the process.
   */
  #bytesOf(response: object, shared: object | undefined): Buffer | null {
    try {
      return this.#encoder.encode(response, shared);
    } catch (error) {
      this.#call.abort(statusOf(error));
      return null;
    }
  }

  #wake(): void {
    this.#drained?.resolve();
    this.#drained = null;
  }
}
