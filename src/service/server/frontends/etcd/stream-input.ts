import type { RequestBody } from "./bodies.ts";
import type { Call } from "./call.ts";
import { streamWindowBytes } from "./http2/limits.ts";
import { canceled } from "./statuses.ts";

/** The approximate memory that a chunk or a pending write takes in addition to its bytes. */
export const chunkOverheadBytes = 256;

/** Reads the chunks of a request, and counts them in `CallMemory`. Pauses the client while a window of them waits. */
export class StreamInput implements AsyncIterable<Buffer> {
  readonly #body: RequestBody;
  readonly #call: Call;
  #chunks: Buffer[] = [];
  #bytes = 0;
  #hasEnded = false;
  #wake: (() => void) | undefined;

  constructor(body: RequestBody, call: Call) {
    this.#body = body;
    this.#call = call;
    body.read(this.#add, this.#end);
    call.onEnd(this.#end);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Buffer, void> {
    try {
      while (!this.#call.isOver) {
        if (this.#chunks.length > 0) yield* this.#take();
        else if (this.#hasEnded) return;
        else
          await new Promise<void>((resolve) => {
            this.#wake = resolve;
          });
      }
      throw canceled;
    } finally {
      this.#hasEnded = true;
      this.#body.resume();
    }
  }

  *#take(): Generator<Buffer, void> {
    const chunks = this.#chunks;
    this.#chunks = [];
    for (const chunk of chunks) {
      yield chunk;
      this.#count(-chunk.length - chunkOverheadBytes);
    }
    if (this.#bytes < streamWindowBytes) this.#body.resume();
  }

  readonly #add = (chunk: Buffer): void => {
    if (this.#hasEnded) return;
    this.#chunks.push(Buffer.from(chunk));
    this.#count(chunk.length + chunkOverheadBytes);
    if (this.#bytes >= streamWindowBytes) this.#body.pause();
    this.#wake?.();
  };

  readonly #end = (): void => {
    this.#hasEnded = true;
    this.#wake?.();
  };

  #count(bytes: number): void {
    this.#bytes += bytes;
    this.#call.hold(bytes);
  }
}
