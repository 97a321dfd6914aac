import type { Socket } from "node:net";
import type { EncodeTarget } from "../../../model/index.ts";
import { recycleBuffer, takeBuffer } from "./buffer-pool.ts";

/** A connection keeps at most this many buffers whose writes are pending. Others go to the garbage collector. */
const lentMax = 4;

/**
 * Collects the bytes of the next write to a socket. A socket reads a buffer until its write is complete, so a buffer is
 * reused only when the socket has nothing left to write. Polling the socket for that is cheaper than a write callback,
 * which Node would have to schedule for every write.
 */
export class SendBuffer {
  readonly #socket: Pick<Socket, "write" | "writableLength" | "destroyed">;
  #filling: EncodeTarget | null = null;
  #lent: EncodeTarget[] | null = null;

  constructor(socket: Pick<Socket, "write" | "writableLength" | "destroyed">) {
    this.#socket = socket;
  }

  /** The buffer to encode into. Valid until the next `flush`. */
  get target(): EncodeTarget {
    if (this.#filling !== null) return this.#filling;
    this.reclaim();
    this.#filling = takeBuffer();
    return this.#filling;
  }

  /** The number of bytes collected since the last `flush`. */
  get length(): number {
    return this.#filling?.at ?? 0;
  }

  /** Writes the collected bytes to the socket. */
  flush(): void {
    const buffer = this.#filling;
    if (buffer === null) return;
    this.#filling = null;
    if (buffer.at > 0) this.#socket.write(Buffer.from(buffer.bytes.buffer, 0, buffer.at));
    if (this.#isWritten) return recycleBuffer(buffer);
    this.#lent ??= [];
    if (this.#lent.length < lentMax) this.#lent.push(buffer);
  }

  /** Returns the buffers of completed writes to the pool. Call it now and then, so that an idle connection holds none. */
  reclaim(): void {
    if (this.#lent === null || !this.#isWritten) return;
    for (const buffer of this.#lent) recycleBuffer(buffer);
    this.#lent = null;
  }

  get #isWritten(): boolean {
    return this.#socket.writableLength === 0 && !this.#socket.destroyed;
  }
}
