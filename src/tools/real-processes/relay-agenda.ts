import { AssertionError } from "../../model/index.ts";
import type { Agenda, Item } from "../simulator/engine/agenda.ts";
import { EventHeap } from "../simulator/engine/event-heap.ts";

/** An item with its time, and the time at which it was scheduled. */
export interface Entry<Of extends Item = Item> {
  readonly item: Of;
  readonly dueUs: number;
  readonly madeUs: number;
}

/** Whether an item is an input of a process. Inputs are handed out early, and the process waits until they are due. */
const isInput = (item: Item): boolean =>
  item.kind === "message" ||
  item.kind === "call" ||
  item.kind === "leave" ||
  (item.kind === "begin" && item.fault.kind === "crash");

/** The agenda of the relay. It hands out inputs early, so that the time to transmit them does not make them late. */
export class RelayAgenda implements Agenda {
  /**
   * The time of the report or the item that is being handled. It may go back, since reports of different processes
   * overtake each other.
   */
  now = 0;
  readonly isIdle = true;
  readonly #heap = new EventHeap<Entry>();
  readonly #leadUs: number;

  constructor(leadUs: number) {
    this.#leadUs = leadUs;
  }

  get size(): number {
    return this.#heap.size;
  }

  get nextTime(): number {
    return this.#heap.nextTime;
  }

  push(time: number, item: Item): void {
    const dueUs = Math.max(time, this.now);
    this.#heap.push(isInput(item) ? dueUs - this.#leadUs : dueUs, { item, dueUs, madeUs: this.now });
  }

  /** Hands an entry out again when it is due. */
  postpone(entry: Entry): void {
    this.#heap.push(entry.dueUs, entry);
  }

  popEntry(): Entry | undefined {
    const entry = this.#heap.pop();
    this.now = entry?.dueUs ?? this.now;
    return entry;
  }

  pop(): Item | undefined {
    return this.popEntry()?.item;
  }

  arm(): never {
    throw new AssertionError("processes keep their own timers");
  }

  isDue(): never {
    return this.arm();
  }
}
