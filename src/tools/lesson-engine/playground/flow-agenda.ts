import type { NodeId, TimerBox } from "../../../model/index.ts";
import { type Agenda, expiryOf, type Item, isCurrentExpiry, type TimerItem } from "../../simulator/engine/agenda.ts";

/** An item that has not happened yet. Its time may be changed, and is infinite if it waits for the student. */
export interface Pending {
  readonly item: Item;
  dueUs: number;
}

/** Decides what a run does between two instants. */
export interface Director {
  /** Called for each item that the simulator adds. It may change the time of the item. */
  scheduled(pending: Pending): void;
  /** Called when nothing is due. It may change the agenda, and returns the time to go on at, or undefined to stop. */
  atRest(): number | undefined;
}

/** An agenda in which time flows as in any timed run, but whose items can be moved and removed on the way. */
export class FlowAgenda implements Agenda {
  now = 0;
  readonly isIdle = true;
  #items: Pending[] = [];
  readonly #director: Director;

  constructor(director: Director) {
    this.#director = director;
  }

  get size(): number {
    return this.#items.length;
  }

  get nextTime(): number {
    return this.now;
  }

  /** Oldest first. */
  get items(): readonly Pending[] {
    return this.#items;
  }

  /** When the next item is due. */
  get dueUs(): number {
    return this.#items.reduce((least, { dueUs }) => Math.min(least, dueUs), Number.POSITIVE_INFINITY);
  }

  push(time: number, item: Item): void {
    this.#director.scheduled(this.add(time, item));
  }

  /** Adds an item of the director's own. */
  add(dueUs: number, item: Item): Pending {
    const pending = { item, dueUs };
    this.#items.push(pending);
    return pending;
  }

  remove(isGone: (pending: Pending) => boolean): void {
    this.#items = this.#items.filter((one) => !isGone(one));
  }

  arm(time: number, _until: number, node: NodeId, incarnation: number, box: TimerBox): void {
    this.push(time, expiryOf(time, node, incarnation, box));
  }

  isDue(timer: TimerItem): boolean {
    return isCurrentExpiry(timer);
  }

  pop(): Item | undefined {
    this.remove(({ item }) => item.kind === "timer" && !this.isDue(item));
    for (;;) {
      const at = this.#items.findIndex(({ dueUs }) => dueUs <= this.now);
      if (at >= 0) return this.#items.splice(at, 1)[0]!.item;
      const next = this.#director.atRest();
      if (next === undefined) return undefined;
      this.now = next;
    }
  }
}
