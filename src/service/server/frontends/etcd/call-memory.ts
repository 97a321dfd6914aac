import { greediestFirst } from "../admission/greediest-first.ts";
import { ownStatus, type Status } from "./statuses.ts";

interface Holder {
  readonly connection: object;
  readonly abort: (status: Status) => void;
}

/**
 * Bounds the memory that all calls hold together: incomplete requests, and responses that are incomplete or unread. At
 * the limit, the largest calls of the connections that hold the most are aborted, so that a client that doesn't read can't take the room of the
 * other clients.
 */
export class CallMemory {
  /** The number of calls that were aborted at the limit. */
  aborted = 0;
  readonly #bytesMax: number;
  readonly #held = new Map<Holder, number>();
  /** The calls whose bytes have not changed since the limit was last reached. */
  #stalled = new Set<Holder>();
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
    this.#stalled.delete(holder);
    if (held === 0) this.#held.delete(holder);
    else this.#held.set(holder, held);
    if (this.#bytes > this.#bytesMax) this.#abortLargest();
  }

  release(holder: Holder): void {
    if (this.#held.size === 0) return;
    this.#bytes -= this.#held.get(holder) ?? 0;
    this.#held.delete(holder);
    this.#stalled.delete(holder);
  }

  /**
   * Aborts calls until a tenth of the limit is free. Freeing less would make every further message search all calls
   * again. Stalled calls are aborted in preference, if that frees enough. Without this preference, many small stalled
   * calls would stay forever, while every retry of a larger call was aborted.
   */
  #abortLargest(): void {
    const text = `pending messages exceed ${this.#bytesMax / 2 ** 20} MiB: read responses faster, or list in smaller pages`;
    const bytesOf = (holder: Holder): number => this.#held.get(holder)!;
    const all = greediestFirst(this.#held.keys(), bytesOf);
    const stalled = all.filter((holder) => this.#stalled.has(holder));
    const stalledBytes = stalled.reduce((sum, holder) => sum + bytesOf(holder), 0);
    const bytesLeftMax = 0.9 * this.#bytesMax;
    this.#stalled = new Set(this.#held.keys());
    for (const holder of this.#bytes - stalledBytes <= bytesLeftMax ? stalled : all) {
      if (this.#bytes <= bytesLeftMax) return;
      this.release(holder);
      this.aborted++;
      holder.abort(ownStatus("unavailable", text));
    }
  }
}
