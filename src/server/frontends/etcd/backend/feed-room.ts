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
  readonly #waiting = new Map<object, Set<TurnTaker>>();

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
    this.#waiting.set(taker.connection, (this.#waiting.get(taker.connection) ?? new Set<TurnTaker>()).add(taker));
    this.#grant();
  }

  /** Gives up a turn, or the wait for it. */
  endTurn(taker: TurnTaker): void {
    const queue = this.#waiting.get(taker.connection);
    if (queue?.delete(taker) === true && queue.size === 0) this.#waiting.delete(taker.connection);
    this.#inTurn.delete(taker);
    this.#grant();
  }

  #grant(): void {
    for (const [connection, queue] of this.#waiting) {
      if (this.#inTurn.size >= turnsMax) return;
      const taker = queue.values().next().value!;
      queue.delete(taker);
      this.#waiting.delete(connection);
      if (queue.size > 0) this.#waiting.set(connection, queue);
      this.#inTurn.add(taker);
      queueMicrotask(() => this.#inTurn.has(taker) && taker.onTurn());
    }
  }
}
