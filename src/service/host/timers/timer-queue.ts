import type { Delay, TimerBox } from "../../../model/index.ts";
import { popHeap, pushHeap } from "../../../model/plain/heap.ts";
import { systemTimers, type TimerSource } from "./timer-source.ts";

interface Entry {
  readonly dueMs: number;
  readonly box: TimerBox;
}

const isEarlier = (one: Entry, other: Entry): boolean => one.dueMs < other.dueMs;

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
      popHeap(this.#heap, isEarlier);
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
    pushHeap(this.#heap, entry, isEarlier);
  }
}
