import { EventHeap } from "../../tools/simulator/engine/event-heap.ts";

/** Work that is due at some time, unless it is cancelled first. */
export interface Task {
  work: (() => void) | null;
}

interface QueuedTask extends Task {
  readonly dueUs: number;
  readonly order: number;
}

/** Tasks by time, and then in the order of their arrival. */
export class TaskQueue {
  readonly #heap = new EventHeap<QueuedTask>();
  /** The earliest task, once it has left the heap. It may still be cancelled. */
  #first: QueuedTask | undefined;

  add(dueUs: number, work: () => void): Task {
    const task = { work, dueUs, order: this.#heap.reserve() };
    this.#heap.push(dueUs, task, task.order);
    if (this.#first !== undefined && dueUs < this.#first.dueUs) {
      this.#heap.push(this.#first.dueUs, this.#first, this.#first.order);
      this.#first = undefined;
    }
    return task;
  }

  /** When the next task is due, or Infinity. */
  get nextUs(): number {
    this.#first ??= this.#heap.pop();
    while (this.#first?.work === null) this.#first = this.#heap.pop();
    return this.#first?.dueUs ?? Number.POSITIVE_INFINITY;
  }

  /** When the tasks are due, as far as that is no later than `untilUs`. */
  timesUpTo(untilUs: number): readonly number[] {
    const tasks: QueuedTask[] = [];
    for (; this.nextUs <= untilUs; this.#first = undefined) tasks.push(this.#first!);
    if (this.#first !== undefined) this.#heap.push(this.#first.dueUs, this.#first, this.#first.order);
    this.#first = undefined;
    for (const task of tasks) this.#heap.push(task.dueUs, task, task.order);
    return tasks.map(({ dueUs }) => dueUs);
  }

  /** Removes the next task, and returns its work if it is due. */
  take(nowUs: number): (() => void) | undefined {
    if (this.nextUs > nowUs) return undefined;
    const { work } = this.#first!;
    this.#first = undefined;
    return work!;
  }
}
