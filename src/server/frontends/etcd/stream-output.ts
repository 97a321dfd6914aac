import type { Writable } from "node:stream";
import { slowBytes } from "../client-limits.ts";
import type { Call } from "./call.ts";
import type { Output } from "./service.ts";

/** Returns null once the stream takes no more responses. */
type Encode = (response: object, shared: object | undefined) => Buffer | null;

/** Writes the responses of a streaming method, and counts those that the client has not read. */
export class StreamOutput implements Output<object> {
  readonly #stream: Writable;
  readonly #call: Call;
  readonly #encode: Encode;
  #unsentBytes = 0;
  #drained: { readonly promise: Promise<void>; readonly resolve: () => void } | null = null;

  constructor(stream: Writable, call: Call, encode: Encode) {
    this.#stream = stream;
    this.#call = call;
    this.#encode = encode;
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

  send(response: object, shared?: object): void {
    const bytes = this.#encode(response, shared);
    if (bytes === null) return;
    const { length } = bytes;
    this.#unsentBytes += length;
    this.#stream.write(bytes, () => {
      this.#unsentBytes -= length;
      this.#call.hold(-length);
      if (!this.isFull) this.#wake();
    });
    this.#call.hold(length);
  }

  #wake(): void {
    this.#drained?.resolve();
    this.#drained = null;
  }
}
