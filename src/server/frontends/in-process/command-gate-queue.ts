import { RoundRobinQueue } from "./round-robin-queue.ts";
import { SendBudget } from "./send-budget.ts";

/**
 * The bytes that one lane may have in flight. Without this limit, a throttled session could use up the budget that all
 * sessions share.
 */
const laneBytesMax = 2 * 1024 * 1024;
/** Each lane may have this many bytes in flight even if other lanes have used up the budget. */
const reservedBytes = 4 * 1024;

export interface Waiter {
  readonly connection: object;
  readonly bytes: number;
  /** Called once the command counts as sent. */
  readonly admit: () => void;
}

/** The number of further commands that a session may send. The session's two lanes share this number. */
export interface Allowance {
  commands: number;
}

/**
 * A lane holds the commands of one session in one `SharedQueue`. Each session has a lane for small and for large
 * commands.
 */
export class Lane {
  readonly queue: SharedQueue;
  readonly allowance: Allowance;
  readonly waiting: RoundRobinQueue<Waiter> = new RoundRobinQueue();
  sentBytes = 0;

  constructor(queue: SharedQueue, allowance: Allowance) {
    this.queue = queue;
    this.allowance = allowance;
  }

  get isFull(): boolean {
    return this.allowance.commands <= 0 || this.sentBytes >= laneBytesMax;
  }

  /** The next waiting command, unless the lane is full. Only the shared budget can still hold that command back. */
  get next(): Waiter | undefined {
    return this.isFull ? undefined : this.waiting.next?.values().next().value;
  }

  isReserved(bytes: number): boolean {
    return this.sentBytes + bytes <= reservedBytes;
  }
}

/**
 * The commands of one kind and size, from all callers. Their lanes share one budget, and are served in round-robin
 * order.
 */
export class SharedQueue {
  readonly budget: SendBudget = new SendBudget();
  /** The lanes that wait for the budget, in the order in which they will be served. */
  readonly #rotation = new Set<Lane>();

  /** Counts a command as sent and returns true, unless the command has to wait. */
  trySend(lane: Lane, bytes: number, nowMs: number): boolean {
    if (lane.waiting.size > 0 || lane.isFull) return false;
    if (!lane.isReserved(bytes) && (this.#rotation.size > 0 || !this.budget.hasRoom(nowMs))) return false;
    this.#count(lane, bytes);
    return true;
  }

  /** Returns the share of a finished command to its lane and to the budget. Call `advance` afterwards. */
  release(lane: Lane, bytes: number): void {
    lane.allowance.commands++;
    lane.sentBytes -= bytes;
    this.budget.release(bytes);
  }

  /** Admits the commands that may be sent now that the lane `changed` has gained or finished a command. */
  advance(changed: Lane, nowMs: number): void {
    for (let next = changed.next; next !== undefined && changed.isReserved(next.bytes); next = changed.next)
      this.#admit(changed, next);
    if (changed.next === undefined) this.#rotation.delete(changed);
    else this.#rotation.add(changed);
    // The loop also visits the lanes that it adds again.
    for (const lane of this.#rotation) {
      if (!this.budget.hasRoom(nowMs)) return;
      const { next } = lane;
      this.#rotation.delete(lane);
      if (next !== undefined) this.#admit(lane, next);
      if (lane.next !== undefined) this.#rotation.add(lane);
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
