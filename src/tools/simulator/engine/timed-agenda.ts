import type { NodeId, TimerBox } from "../../../model/index.ts";
import type { Agenda, Item, TimerItem } from "./agenda.ts";
import { EventHeap } from "./event-heap.ts";

/**
 * Returns items in time order, and items of equal time in insertion order. About half of all items are scheduled for
 * the current instant (flushes, durability notices, messages to self), so those bypass the heap through a FIFO queue.
 */
export class TimedAgenda implements Agenda {
  readonly #heap = new EventHeap<Item>();
  /** FIFO queue of the items due now, from `#first` to `#end`. Heap items due now are older, so they go first. */
  readonly #dueNow: (Item | undefined)[] = [];
  #first = 0;
  #end = 0;
  readonly isIdle = true;
  now = 0;

  get size(): number {
    return this.#heap.size + this.#end - this.#first;
  }

  get nextTime(): number {
    return this.#first < this.#end ? this.now : this.#heap.nextTime;
  }

  push(time: number, item: Item): void {
    if (time > this.now) this.#heap.push(time, item);
    else this.#dueNow[this.#end++] = item;
  }

  arm(time: number, _until: number, node: NodeId, incarnation: number, box: TimerBox): void {
    box.due = Math.max(time, this.now);
    box.order = this.#heap.reserve();
    // Most timers are postponed long before they expire. Keep the old heap entry; `isDue` reschedules it.
    if (box.comesUp >= 0 && box.comesUp <= box.due) return;
    box.comesUp = box.due;
    box.generation++;
    const item: TimerItem = { kind: "timer", node, incarnation, box, generation: box.generation };
    if (box.due > this.now) this.#heap.push(box.due, item, box.order);
    else this.push(box.due, item);
  }

  isDue(timer: TimerItem): boolean {
    const { box } = timer;
    if (box.generation !== timer.generation) return false;
    box.comesUp = -1;
    if (!box.armed) return false;
    if (box.due <= this.now) return true;
    box.comesUp = box.due;
    this.#heap.push(box.due, timer, box.order);
    return false;
  }

  pop(): Item | undefined {
    const time = this.#heap.nextTime;
    if (this.#first < this.#end && time > this.now) return this.#shift();
    const item = this.#heap.pop();
    if (item !== undefined) this.now = time;
    return item;
  }

  #shift(): Item | undefined {
    const item = this.#dueNow[this.#first];
    this.#dueNow[this.#first++] = undefined;
    if (this.#first === this.#end) {
      this.#first = 0;
      this.#end = 0;
    }
    return item;
  }
}
