import { EventHeap } from "../../../simulate/engine/event-heap.ts";

/** Work that is due at some time, unless it is cancelled first. */
export interface Task {
  work: (() => void) | null;
}

/** Tasks by time, and then in the order of their arrival. */
export class TaskQueue {
  readonly #heap = new EventHeap<Task>();

  add(dueUs: number, work: () => void): Task {
    const task = { work };
    this.#heap.push(dueUs, task);
    return task;
  }

  /** When the next task is due, or Infinity. */
  get nextUs(): number {
    while (this.#heap.peek()?.work === null) this.#heap.pop();
    return this.#heap.nextTime;
  }

  /** Removes the next task, and returns its work if it is due. */
  take(nowUs: number): (() => void) | undefined {
    return this.nextUs <= nowUs ? this.#heap.pop()!.work! : undefined;
  }
}
