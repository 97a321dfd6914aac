/** Below the replica's limit of queries, so that watches always leave room for reads. */
const subscriptionsMax = 90_000;
const assembliesMax = 2;

/** What the feeds of all calls share: the number of their subscriptions, and the turns to collect a large revision. */
export class FeedRoom {
  #subscriptions = 0;
  readonly #assembling = new Set<object>();
  /** In order of arrival. */
  readonly #waiting = new Map<object, () => void>();

  /** Returns false if there are too many subscriptions. Otherwise `leave` must follow. */
  enter(): boolean {
    if (this.#subscriptions >= subscriptionsMax) return false;
    this.#subscriptions++;
    return true;
  }

  leave(subscription: object): void {
    this.#subscriptions--;
    this.endTurn(subscription);
  }

  /** Whether a subscription has a turn, or gets one now. */
  takeTurn(subscription: object): boolean {
    if (this.#assembling.size < assembliesMax) this.#assembling.add(subscription);
    return this.#assembling.has(subscription);
  }

  get isContended(): boolean {
    return this.#waiting.size > 0;
  }

  /** Counts a collected revision as a turn until it is sent. */
  extendTurn(sent: Promise<void>): void {
    this.#assembling.add(sent);
    void sent.then(() => this.endTurn(sent));
  }

  /** Calls `onTurn` once the subscription has a turn. */
  awaitTurn(subscription: object, onTurn: () => void): void {
    if (this.takeTurn(subscription)) onTurn();
    else this.#waiting.set(subscription, onTurn);
  }

  /** Gives up a turn, or the wait for it. */
  endTurn(subscription: object): void {
    this.#waiting.delete(subscription);
    if (!this.#assembling.delete(subscription)) return;
    const [next] = this.#waiting;
    if (next === undefined || this.#assembling.size >= assembliesMax) return;
    this.#waiting.delete(next[0]);
    this.#assembling.add(next[0]);
    queueMicrotask(next[1]);
  }
}
