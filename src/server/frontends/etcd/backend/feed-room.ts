import { RoundRobinQueue } from "../../in-process/round-robin-queue.ts";

/** This is below the replica's limit of pending queries, so that watches always leave room for reads. */
const subscriptionsMax = 90_000;
/** The number of permits, which bounds the memory of the large revisions that are being collected or encoded. */
const permitsMax = 2;

/** A feed that asks for permits. At any time it holds one permit, waits for one, or neither. */
export interface PermitTaker {
  /** Identifies the connection of the client. */
  readonly connection: object;
  /** Called when the permit is granted. The feed must return the permit with `releasePermit`. */
  readonly onPermit: () => void;
}

/**
 * The limits that the feeds of all calls share: the number of subscriptions, and the permits to collect a large
 * revision in memory.
 */
export class FeedRoom {
  #subscriptions = 0;
  readonly #holders = new Set<PermitTaker>();
  /** Served round-robin by connection, so that a client gains nothing from many streams. */
  readonly #waiting = new RoundRobinQueue<PermitTaker>();

  /** Counts a new subscription, which must later call `leave`. Returns false if there are too many subscriptions. */
  enter(): boolean {
    if (this.#subscriptions >= subscriptionsMax) return false;
    this.#subscriptions++;
    return true;
  }

  leave(): void {
    this.#subscriptions--;
  }

  /** Asks for a permit. `onPermit` is never called before this method returns. */
  awaitPermit(taker: PermitTaker): void {
    this.#waiting.add(taker.connection, taker);
    this.#grant();
  }

  /** Returns a permit, or stops waiting for one. */
  releasePermit(taker: PermitTaker): void {
    this.#waiting.delete(taker.connection, taker);
    this.#holders.delete(taker);
    this.#grant();
  }

  #grant(): void {
    while (this.#holders.size < permitsMax) {
      const [taker] = this.#waiting.next ?? [];
      if (taker === undefined) return;
      this.#waiting.take(taker.connection, taker);
      this.#holders.add(taker);
      queueMicrotask(() => this.#holders.has(taker) && taker.onPermit());
    }
  }
}
