import { TurnQueue } from "../../in-process/turn-queue.ts";

/** Below the replica's limit of queries, so that watches always leave room for reads. */
const subscriptionsMax = 90_000;
/** Bounds the memory of the large revisions that are being collected or encoded. */
const turnsMax = 2;

/** A feed has one turn, or one place in the queue, at a time. */
export interface TurnTaker {
  /** Identifies the connection of the client. */
  readonly connection: object;
  /** `endTurn` must follow. */
  readonly onTurn: () => void;
}

/** What the feeds of all calls share: the number of their subscriptions, and the turns to collect a large revision. */
export class FeedRoom {
  #subscriptions = 0;
  readonly #inTurn = new Set<TurnTaker>();
  /** Served round-robin by connection, so that a client gains nothing from many streams. */
  readonly #waiting = new TurnQueue<TurnTaker>();

  /** Returns false if there are too many subscriptions. Otherwise `leave` must follow. */
  enter(): boolean {
    if (this.#subscriptions >= subscriptionsMax) return false;
    this.#subscriptions++;
    return true;
  }

  leave(): void {
    this.#subscriptions--;
  }

  /** `onTurn` is not called before this returns. */
  awaitTurn(taker: TurnTaker): void {
    this.#waiting.add(taker.connection, taker);
    this.#grant();
  }

  /** Gives up a turn, or the wait for it. */
  endTurn(taker: TurnTaker): void {
    this.#waiting.delete(taker.connection, taker);
    this.#inTurn.delete(taker);
    this.#grant();
  }

  #grant(): void {
    while (this.#inTurn.size < turnsMax) {
      const [taker] = this.#waiting.next ?? [];
      if (taker === undefined) return;
      this.#waiting.take(taker.connection, taker);
      this.#inTurn.add(taker);
      queueMicrotask(() => this.#inTurn.has(taker) && taker.onTurn());
    }
  }
}
