import { FairQueue } from "../../admission/fair-queue.ts";

/** This is below the replica's limit of pending queries, so that watches always leave room for reads. */
const subscriptionsMax = 90_000;
const permitsMax = 2;

/** The limits that the feeds of all calls share. */
export class FeedRoom {
  /** A permit lets a feed collect one large revision in memory. */
  readonly permits: FairQueue = new FairQueue({ fits: (permits) => permits <= permitsMax });
  #subscriptions = 0;

  /** Counts a new subscription, which must later call `leave`. Returns false if there are too many subscriptions. */
  enter(): boolean {
    if (this.#subscriptions >= subscriptionsMax) return false;
    this.#subscriptions++;
    return true;
  }

  leave(): void {
    this.#subscriptions--;
  }
}
