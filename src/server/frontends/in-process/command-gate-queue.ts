import { SendBudget } from "./send-budget.ts";
import { TurnQueue } from "./turn-queue.ts";

/** A session that the replicas throttle must not fill a budget that others have earned. */
const laneBytesMax = 2 * 1024 * 1024;
/** Each lane may send this much even if others have used up the budget. */
const reservedBytes = 4 * 1024;

export interface Waiter {
  readonly connection: object;
  readonly bytes: number;
  /** Called once the command counts as sent. */
  readonly admit: () => void;
}

/** The commands that a session may still send. Its lanes share them. */
export interface Allowance {
  commands: number;
}

/** The commands of one session in one queue. */
export class Lane {
  readonly queue: SharedQueue;
  readonly allowance: Allowance;
  readonly waiting: TurnQueue<Waiter> = new TurnQueue();
  sentBytes = 0;

  constructor(queue: SharedQueue, allowance: Allowance) {
    this.queue = queue;
    this.allowance = allowance;
  }

  get isFull(): boolean {
    return this.allowance.commands <= 0 || this.sentBytes >= laneBytesMax;
  }

  /** The command that only the budget may still hold back. */
  get next(): Waiter | undefined {
    return this.isFull ? undefined : this.waiting.next?.values().next().value;
  }

  isReserved(bytes: number): boolean {
    return this.sentBytes + bytes <= reservedBytes;
  }
}

/** Commands of one kind and size, from all callers. Their sessions take turns at one budget. */
export class SharedQueue {
  readonly budget: SendBudget = new SendBudget();
  /** The lanes that wait for the budget, in the order of their turns. */
  readonly #turns = new Set<Lane>();

  /** Counts a command as sent, unless it has to wait. */
  trySend(lane: Lane, bytes: number, nowMs: number): boolean {
    if (lane.waiting.size > 0 || lane.isFull) return false;
    if (!lane.isReserved(bytes) && (this.#turns.size > 0 || !this.budget.hasRoom(nowMs))) return false;
    this.#count(lane, bytes);
    return true;
  }

  /** Call `advance` afterwards. */
  release(lane: Lane, bytes: number): void {
    lane.allowance.commands++;
    lane.sentBytes -= bytes;
    this.budget.release(bytes);
  }

  /** Admits the commands that may be sent after a change in `changed`. */
  advance(changed: Lane, nowMs: number): void {
    for (let next = changed.next; next !== undefined && changed.isReserved(next.bytes); next = changed.next)
      this.#admit(changed, next);
    if (changed.next === undefined) this.#turns.delete(changed);
    else this.#turns.add(changed);
    // The loop also visits the lanes that it adds again.
    for (const lane of this.#turns) {
      if (!this.budget.hasRoom(nowMs)) return;
      const { next } = lane;
      this.#turns.delete(lane);
      if (next !== undefined) this.#admit(lane, next);
      if (lane.next !== undefined) this.#turns.add(lane);
    }
  }

  #admit(lane: Lane, waiter: Waiter): void {
    lane.waiting.take(waiter.connection, waiter);
    this.#count(lane, waiter.bytes);
    waiter.admit();
  }

  #count(lane: Lane, bytes: number): void {
    lane.allowance.commands--;
    lane.sentBytes += bytes;
    this.budget.take(bytes);
  }
}
