import type { EventId, TraceEvent } from "../../model/index.ts";
import { EventHeap } from "../simulator/engine/event-heap.ts";
import type { RunInput } from "../simulator/engine/run-input.ts";
import { microseconds } from "../simulator/engine/virtual-time.ts";
import type { Fault } from "../simulator/faults/fault.ts";
import { PlannedClock } from "./planned-clock.ts";

/**
 * Sorts the events of several processes by their times, and renumbers them. That preserves causality: an effect never
 * has an earlier time than its cause, and if their times are equal, the effect arrives later.
 */
export class TraceMerger {
  readonly #waiting = new EventHeap<TraceEvent>();
  readonly #ids: EventId[] = [];
  readonly #clocks: readonly PlannedClock[];
  #merged = 0;

  constructor(input: RunInput, plan: readonly Fault[]) {
    this.#clocks = input.setup.processes.map((_, node) => new PlannedClock(node, input, plan));
  }

  add(event: TraceEvent): void {
    this.#waiting.push(event.at, event);
  }

  /** The new id of an event; undefined until it is merged. */
  idOf(event: EventId): EventId | undefined {
    return this.#ids[event];
  }

  /** The next event, if it is earlier than `beforeUs`. All events before that time must have arrived. */
  next(beforeUs: number): TraceEvent | undefined {
    if (this.#waiting.nextTime >= beforeUs / microseconds) return undefined;
    const event = this.#waiting.pop()!;
    const id = this.#merged++;
    this.#ids[event.id] = id;
    const cause = event.cause === undefined ? undefined : this.#ids[event.cause];
    if (event.monotonic === undefined) return { ...event, id, cause };
    const clock = this.#clocks[event.node!]!;
    const atUs = Math.round(event.at * microseconds);
    return { ...event, id, cause, monotonic: clock.read("monotonic", atUs), wall: clock.read("wall", atUs) };
  }
}
