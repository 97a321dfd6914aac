/** The table starts small, so that a process with many clients keeps their tables in the CPU's cache. */
const slotsMin = 2;
const slotsMax = 4_096;

/**
 * Pending calls by number. Numbers increase, so each of the latest calls has a slot in an array, and only older calls
 * that are still pending go into a `Map`.
 *
 * A `Map` alone would reallocate its hash table every few hundred calls. A discarded table that has reached V8's old
 * generation keeps its promises and answers alive until the next full garbage collection. A quarter of a client's
 * allocations would be kept alive in this way.
 */
export class CallTable<T> {
  #numbers: number[] = new Array<number>(slotsMin).fill(0);
  #calls: (T | undefined)[] = new Array<T | undefined>(slotsMin).fill(undefined);
  /** The number of occupied slots. */
  #used = 0;
  readonly #others = new Map<number, T>();

  /** Adds a call. */
  set(number: number, call: T): void {
    if (2 * this.#used >= this.#calls.length && this.#calls.length < slotsMax) this.#grow();
    const slot = number % this.#calls.length;
    if (this.#calls[slot] !== undefined) {
      this.#others.set(number, call);
      return;
    }
    this.#numbers[slot] = number;
    this.#calls[slot] = call;
    this.#used++;
  }

  /** Whether a call is pending. */
  has(number: number): boolean {
    const slot = number % this.#calls.length;
    return (this.#calls[slot] !== undefined && this.#numbers[slot] === number) || this.#others.has(number);
  }

  /** Removes and returns a call; undefined if it is not pending. */
  take(number: number): T | undefined {
    const slot = number % this.#calls.length;
    const call = this.#calls[slot];
    if (call !== undefined && this.#numbers[slot] === number) {
      this.#calls[slot] = undefined;
      this.#used--;
      return call;
    }
    const other = this.#others.get(number);
    if (other !== undefined) this.#others.delete(number);
    return other;
  }

  get isEmpty(): boolean {
    return this.#others.size === 0 && this.#used === 0;
  }

  /** The numbers of all pending calls. */
  numbers(): number[] {
    return [...this.#numbers.filter((_, slot) => this.#calls[slot] !== undefined), ...this.#others.keys()];
  }

  /** Removes and returns all pending calls. */
  takeAll(): T[] {
    const all = [...this.#calls.filter((call) => call !== undefined), ...this.#others.values()];
    this.#calls.fill(undefined);
    this.#used = 0;
    this.#others.clear();
    return all;
  }

  /** Doubles the table. Numbers in different slots stay in different slots. */
  #grow(): void {
    const numbers = this.#numbers;
    const calls = this.#calls;
    this.#numbers = new Array<number>(2 * calls.length).fill(0);
    this.#calls = new Array<T | undefined>(2 * calls.length).fill(undefined);
    calls.forEach((call, from) => {
      if (call === undefined) return;
      const slot = numbers[from]! % this.#calls.length;
      this.#numbers[slot] = numbers[from]!;
      this.#calls[slot] = call;
    });
  }
}
