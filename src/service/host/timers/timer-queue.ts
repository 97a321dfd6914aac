import type { Delay, TimerBox } from "../../../model/index.ts";
import { systemTimers, type TimerSource } from "./timer-source.ts";

interface Entry {
  readonly dueMs: number;
  readonly box: TimerBox;
}

const millisecondsOf = (delay: Delay): number =>
  typeof delay === "number" ? delay : delay.from + Math.random() * (delay.to - delay.from);

/**
 * The timers of a node in a heap, driven by one timer of its source. Postponing a timer, which elections do at every
 * message, does not touch the heap: an entry that comes up too early is put back.
 */
export class TimerQueue {
  readonly #fire: (box: TimerBox) => void;
  readonly #source: TimerSource;
  readonly #heap: Entry[] = [];
  /** When the heap entry of a box comes up; absent if it has none. */
  readonly #entries = new Map<TimerBox, number>();
  #cancelWake: (() => void) | null = null;
  #wakesAt = Number.POSITIVE_INFINITY;
  #stopped = false;

  constructor(fire: (box: TimerBox) => void, source: TimerSource = systemTimers) {
    this.#fire = fire;
    this.#source = source;
  }

  /** Sets a timer, to a random delay if `delay` is a range. Replaces its earlier setting. */
  arm(box: TimerBox, delay: Delay): void {
    if (this.#stopped) return;
    box.armed = true;
    box.due = performance.now() + Math.max(0, millisecondsOf(delay));
    const comesUp = this.#entries.get(box);
    if (comesUp !== undefined && comesUp <= box.due) return;
    this.#push({ dueMs: box.due, box });
    this.#wake();
  }

  /** Cancels a timer. */
  disarm(box: TimerBox): void {
    box.armed = false;
  }

  /** Cancels all timers. */
  stop(): void {
    this.#stopped = true;
    this.#cancelWake?.();
  }

  #wake(): void {
    const first = this.#heap[0];
    if (first === undefined || first.dueMs >= this.#wakesAt || this.#stopped) return;
    this.#cancelWake?.();
    this.#wakesAt = first.dueMs;
    this.#cancelWake = this.#source(() => this.#due(), first.dueMs - performance.now());
  }

  #due(): void {
    this.#cancelWake = null;
    this.#wakesAt = Number.POSITIVE_INFINITY;
    // Timers that are set to 0 in the meantime wait for the next iteration of the event loop, so that input
    // is handled in between.
    const now = performance.now();
    for (
      let first = this.#heap[0];
      first !== undefined && first.dueMs <= now && !this.#stopped;
      first = this.#heap[0]
    ) {
      this.#pop();
      const { box } = first;
      if (this.#entries.get(box) !== first.dueMs) continue;
      this.#entries.delete(box);
      if (!box.armed) continue;
      if (box.due > now) {
        this.#push({ dueMs: box.due, box });
        continue;
      }
      box.armed = false;
      this.#fire(box);
    }
    this.#wake();
  }

  #push(entry: Entry): void {
    this.#entries.set(entry.box, entry.dueMs);
    const heap = this.#heap;
    let at = heap.length;
    heap.push(entry);
    while (at > 0) {
      const above = (at - 1) >> 1;
      if (heap[above]!.dueMs <= entry.dueMs) break;
      heap[at] = heap[above]!;
      at = above;
    }
    heap[at] = entry;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop()!;
    if (heap.length === 0) return;
    let at = 0;
    for (;;) {
      let below = 2 * at + 1;
      if (below >= heap.length) break;
      if (below + 1 < heap.length && heap[below + 1]!.dueMs < heap[below]!.dueMs) below++;
      if (last.dueMs <= heap[below]!.dueMs) break;
      heap[at] = heap[below]!;
      at = below;
    }
    heap[at] = last;
  }
}
