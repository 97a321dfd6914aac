/** Small, because most runs never have more pending events. */
const initialCapacity = 64;

/**
 * Of two heap positions, returns the one with the earlier event. It uses arithmetic because a branch here is
 * mispredicted half of the time.
 */
const earlier = (times: Float64Array, orders: Float64Array, a: number, b: number): number =>
  a + (b - a) * (times[a] === times[b] ? +(orders[b]! < orders[a]!) : +(times[b]! < times[a]!));

/**
 * A priority queue of events, ordered by time and then by insertion. The order is total, which keeps runs
 * deterministic.
 *
 * It is a 4-ary heap whose keys are in typed arrays. Sifting moves slot numbers rather than the items themselves,
 * because moving a reference costs a garbage collector write barrier. A pop and a push take a quarter less time than in
 * the shared heap of `model/plain` with 16 events, and 40 % less with 256.
 */
export class EventHeap<T> {
  #times = new Float64Array(initialCapacity);
  #orders = new Float64Array(initialCapacity);
  /** Maps a heap position to an index into `#items`. The entries from `#size` on are the free indexes. */
  readonly #slots: number[] = [];
  readonly #items: (T | undefined)[] = [];
  #size = 0;
  #order = 0;

  get size(): number {
    return this.#size;
  }

  /** Time of the earliest event, or Infinity. */
  get nextTime(): number {
    return this.#size === 0 ? Number.POSITIVE_INFINITY : this.#times[0]!;
  }

  /** Reserves a position in the insertion order for an event that is pushed later. */
  reserve(): number {
    return this.#order++;
  }

  /** Inserts an event. Pass an `order` from `reserve` to break ties as if it had been inserted then. */
  push(time: number, item: T, order: number = this.#order++): void {
    if (this.#size === this.#times.length) this.#grow();
    const times = this.#times;
    const orders = this.#orders;
    const slots = this.#slots;
    let at = this.#size++;
    if (at === slots.length) slots.push(at);
    const slot = slots[at]!;
    this.#items[slot] = item;
    while (at > 0) {
      const parent = (at - 1) >> 2;
      const other = times[parent]!;
      if (other < time || (other === time && orders[parent]! < order)) break;
      times[at] = other;
      orders[at] = orders[parent]!;
      slots[at] = slots[parent]!;
      at = parent;
    }
    times[at] = time;
    orders[at] = order;
    slots[at] = slot;
  }

  /** Removes and returns the earliest event. */
  pop(): T | undefined {
    if (this.#size === 0) return undefined;
    const slot = this.#slots[0]!;
    const first = this.#items[slot];
    this.#items[slot] = undefined;
    const last = --this.#size;
    if (last > 0) this.#siftDownLast();
    this.#slots[last] = slot;
    return first;
  }

  /** All queued events, in no particular order. */
  items(): readonly T[] {
    return this.#slots.slice(0, this.#size).map((slot) => this.#items[slot] as T);
  }

  #siftDownLast(): void {
    const times = this.#times;
    const orders = this.#orders;
    const slots = this.#slots;
    const size = this.#size;
    const time = times[size]!;
    const order = orders[size]!;
    const slot = slots[size]!;
    let at = 0;
    for (;;) {
      const first = 4 * at + 1;
      if (first >= size) break;
      let least = first;
      if (first + 3 < size)
        least = earlier(
          times,
          orders,
          earlier(times, orders, first, first + 1),
          earlier(times, orders, first + 2, first + 3),
        );
      else for (let child = first + 1; child < size; child++) least = earlier(times, orders, least, child);
      const earliest = times[least]!;
      if (earliest > time || (earliest === time && orders[least]! > order)) break;
      times[at] = earliest;
      orders[at] = orders[least]!;
      slots[at] = slots[least]!;
      at = least;
    }
    times[at] = time;
    orders[at] = order;
    slots[at] = slot;
  }

  #grow(): void {
    const times = new Float64Array(this.#times.length * 2);
    times.set(this.#times);
    this.#times = times;
    const orders = new Float64Array(this.#orders.length * 2);
    orders.set(this.#orders);
    this.#orders = orders;
  }
}
