const slots = 4_096;

/**
 * Pending calls by number. Numbers increase, so each of the latest calls has a slot in an array; only older ones that
 * are still pending go into a `Map`. A `Map` alone would reallocate its table every few hundred calls. An old table,
 * once promoted, retains the promises and answers in it until the next full garbage collection: a quarter of a client's
 * allocations.
 */
export class CallTable<T> {
  readonly #numbers: number[] = new Array<number>(slots).fill(0);
  readonly #calls: (T | undefined)[] = new Array<T | undefined>(slots).fill(undefined);
  readonly #others = new Map<number, T>();

  /** Adds a call. */
  set(number: number, call: T): void {
    const slot = number % slots;
    if (this.#calls[slot] !== undefined) {
      this.#others.set(number, call);
      return;
    }
    this.#numbers[slot] = number;
    this.#calls[slot] = call;
  }

  /** Whether a call is pending. */
  has(number: number): boolean {
    const slot = number % slots;
    return (this.#calls[slot] !== undefined && this.#numbers[slot] === number) || this.#others.has(number);
  }

  /** Removes and returns a call; undefined if it is not pending. */
  take(number: number): T | undefined {
    const slot = number % slots;
    const call = this.#calls[slot];
    if (call !== undefined && this.#numbers[slot] === number) {
      this.#calls[slot] = undefined;
      return call;
    }
    const other = this.#others.get(number);
    if (other !== undefined) this.#others.delete(number);
    return other;
  }

  get isEmpty(): boolean {
    return this.#others.size === 0 && this.#calls.every((call) => call === undefined);
  }

  /** The numbers of all pending calls. */
  numbers(): number[] {
    return [...this.#numbers.filter((_, slot) => this.#calls[slot] !== undefined), ...this.#others.keys()];
  }

  /** Removes and returns all pending calls. */
  takeAll(): T[] {
    const all = [...this.#calls.filter((call) => call !== undefined), ...this.#others.values()];
    this.#calls.fill(undefined);
    this.#others.clear();
    return all;
  }
}
