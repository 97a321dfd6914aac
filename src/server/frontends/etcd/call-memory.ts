import { ownStatus, type Status } from "./statuses.ts";

interface Holder {
  readonly abort: (status: Status) => void;
}

/**
 * Bounds the bytes that calls keep: incomplete requests, and responses that are incomplete or unread. At the limit, the
 * calls that keep most are aborted, so that a client that does not read cannot take the room of the others.
 */
export class CallMemory {
  /** The number of calls that were aborted at the limit. */
  aborted = 0;
  readonly #bytesMax: number;
  readonly #held = new Map<Holder, number>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  add(holder: Holder, bytes: number): void {
    const held = (this.#held.get(holder) ?? 0) + bytes;
    this.#bytes += bytes;
    if (held === 0) this.#held.delete(holder);
    else this.#held.set(holder, held);
    if (this.#bytes > this.#bytesMax) this.#abortLargest();
  }

  release(holder: Holder): void {
    if (this.#held.size === 0) return;
    this.#bytes -= this.#held.get(holder) ?? 0;
    this.#held.delete(holder);
  }

  /** Frees a tenth at once, or every further message would search all calls again. */
  #abortLargest(): void {
    const text = `pending messages exceed ${this.#bytesMax / 2 ** 20} MiB: read responses faster, or list in smaller pages`;
    for (const [holder] of [...this.#held].sort(([, one], [, other]) => other - one)) {
      if (this.#bytes <= 0.9 * this.#bytesMax) return;
      this.release(holder);
      this.aborted++;
      holder.abort(ownStatus("unavailable", text));
    }
  }
}
