import { slowBytes } from "../client-limits.ts";
import type { ResponseBody } from "./bodies.ts";
import type { Call } from "./call.ts";
import { lengthOf } from "./http2/frames.ts";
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
  /** Returns the bytes of a response in pieces, or null once the stream takes no more responses. */
  readonly encode: (response: object, shared: object | undefined) => readonly Buffer[] | null;
}

/** Writes the responses of a streaming method, and counts the bytes that the client has not read yet. */
export class StreamOutput implements Output<object> {
  readonly #stream: ResponseBody;
  readonly #call: Call;
  readonly #encoder: Encoder;
  #queued: (readonly Buffer[])[] = [];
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
    const pieces = this.#piecesOf(response, shared);
    if (pieces === null) return;
    const length = lengthOf(pieces);
    this.#unsentBytes += length;
    this.#queued.push(pieces);
    if (this.#writes < writesMax) this.flush();
    this.#call.hold(length + chunkOverheadBytes);
  }

  /** Passes all responses to the stream. Call it before you end the stream. */
  flush(): void {
    const count = this.#queued.length;
    if (count === 0 || this.#call.isOver) return;
    const pieces = count === 1 ? this.#queued[0]! : [Buffer.concat(this.#queued.flat())];
    const length = lengthOf(pieces);
    this.#queued = [];
    this.#writes++;
    for (let at = 0; at < pieces.length - 1; at++) this.#stream.write(pieces[at]!);
    this.#stream.write(pieces.at(-1)!, () => {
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
  #piecesOf(response: object, shared: object | undefined): readonly Buffer[] | null {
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
