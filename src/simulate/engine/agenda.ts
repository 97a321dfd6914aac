import type { Choices, Instance, Message, NodeId, SystemModel, TimerBox } from "../../model/index.ts";
import type { Fault } from "../faults/fault.ts";
import { microseconds } from "../network/carrier.ts";
import type { Running } from "../scenario/workload.ts";
import { EventHeap } from "./event-heap.ts";
import type { RunInput } from "./run-input.ts";

/** A timer expiry. It is ignored if the timer has been reset or cancelled in the meantime. */
export interface TimerItem {
  readonly kind: "timer";
  readonly node: NodeId;
  readonly incarnation: number;
  readonly box: TimerBox;
  readonly generation: number;
}

/** A disk sync completes. */
export interface SyncItem {
  readonly kind: "sync";
  readonly node: NodeId;
  readonly incarnation: number;
}

/** A node has no more input waiting, so it may flush its batches. */
export interface SettleItem {
  readonly kind: "settle";
  readonly node: NodeId;
  readonly incarnation: number;
}

/** An event that is scheduled but has not happened yet. */
export type Item =
  | Message
  | TimerItem
  | SyncItem
  | SettleItem
  /** Notifies a module that its write is durable. */
  | {
      readonly kind: "notice";
      readonly node: NodeId;
      readonly incarnation: number;
      readonly instance: Instance;
      readonly name: string;
      readonly args: readonly unknown[];
      readonly cause: number;
    }
  /** A client's call. `next` is its index in the client's script. */
  | { readonly kind: "call"; readonly running: Running; readonly next: number }
  | { readonly kind: "begin"; readonly fault: Fault }
  | { readonly kind: "end"; readonly fault: Fault }
  | { readonly kind: "recover" | "leave"; readonly node: NodeId }
  | { readonly kind: "heal" };

/** The event queue of a run. It holds the scheduled items and decides which one is next. Times are microseconds. */
export interface Agenda {
  push(time: number, item: Item): void;
  /**
   * Sets a timer to expire at `time`, replacing its previous expiry. If its delay is a range, `until` is the end of
   * that range; only exhaustive runs use it.
   */
  arm(time: number, until: number, node: NodeId, incarnation: number, box: TimerBox): void;
  /** Whether a popped timer fires now. It does not if it was cancelled or postponed. */
  isDue(timer: TimerItem): boolean;
  /** Removes the next item and advances `now`. Returns undefined if no item is left. */
  pop(): Item | undefined;
  /** Time of the item popped last. */
  readonly now: number;
  readonly size: number;
  /** Time of the next item if it is known in advance, otherwise `now`. */
  readonly nextTime: number;
  /**
   * Whether no item is being held back, so that liveness can be checked. A timed agenda is always idle; an exhaustive
   * one is idle when it holds only timers.
   */
  readonly isIdle: boolean;
}

/**
 * Returns items in time order, and items of equal time in insertion order. About half of all items are scheduled for
 * the current instant (flushes, durability notices, messages to self), so those bypass the heap through a FIFO queue.
 */
export class TimedAgenda implements Agenda {
  readonly #heap = new EventHeap<Item>();
  /** FIFO queue of the items due now, from `#first` to `#end`. Heap items due now are older, so they go first. */
  readonly #present: (Item | undefined)[] = [];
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
    else this.#present[this.#end++] = item;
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
    const item = this.#present[this.#first];
    this.#present[this.#first++] = undefined;
    if (this.#first === this.#end) this.#first = this.#end = 0;
    return item;
  }
}

/** An exhaustive run has too many pending events. The run ends without a verdict. */
export class AgendaFullError extends Error {
  readonly code: string = "AGENDA_FULL";
  override readonly name: string = "AgendaFullError";
}

interface Entry {
  readonly item: Item;
  /** Earliest time of the item, in microseconds. */
  readonly from: number;
  /** Latest time of the item. Another item cannot go first if its earliest time is later than this. */
  readonly deadline: number;
  /** Latest expiry of a timer. It orders the timers of one node, whatever the timing model. */
  readonly until: number;
}

/** A pending event of an exhaustive run. */
export interface AtHand {
  readonly item: Item;
  /** Why the event cannot be next; empty if it can. */
  readonly whyNot: string;
}

/** Receives the pending events before each step. The enabled ones appear in the order of their choice numbers. */
export type ListenToOrder = (atHand: readonly AtHand[]) => void;

/** Maximum number of pending events. */
const entriesMax = 10_000;

/**
 * The agenda of exhaustive runs: each `pop` chooses among all enabled items, so enumerating the choices enumerates the
 * schedules. Every item has a time window, and is enabled unless another item's window closes before its own opens.
 * Time advances only to the start of the chosen item's window. Windows close only under synchronous timing, because a
 * finite run cannot distinguish partial synchrony from asynchrony. The timers of one node always fire in order, since
 * they share a clock. There is no partial-order reduction.
 *
 * If timing is synchronous and all delays are equal, items run in time order with ties in insertion order. A search of
 * a round-based protocol then branches on faults and Byzantine messages, but not on schedules.
 */
export class OrderedAgenda implements Agenda {
  readonly #choices: Choices;
  readonly #model: SystemModel;
  readonly #boundUs: number;
  readonly #shortestUs: number;
  readonly #exact: boolean;
  readonly #listen: ListenToOrder | undefined;
  #entries: Entry[] = [];
  #step = 0;
  now = 0;

  constructor(choices: Choices, model: SystemModel, boundUs: number, shortestUs = 0, listen?: ListenToOrder) {
    this.#choices = choices;
    this.#listen = listen;
    this.#model = model;
    this.#boundUs = boundUs;
    this.#shortestUs = shortestUs;
    this.#exact = model.timing === "synchronous" && shortestUs === boundUs;
  }

  get size(): number {
    return this.#entries.length;
  }

  get nextTime(): number {
    return this.now;
  }

  arm(time: number, until: number, node: NodeId, incarnation: number, box: TimerBox): void {
    box.generation++;
    this.#put(time, { kind: "timer", node, incarnation, box, generation: box.generation }, until);
  }

  isDue({ box, generation }: TimerItem): boolean {
    return box.armed && box.generation === generation;
  }

  push(time: number, item: Item): void {
    this.#put(time, item, time);
  }

  #put(time: number, item: Item, until: number): void {
    if (this.#entries.length >= entriesMax)
      throw new AgendaFullError(`an exhaustive run has ${entriesMax} events at hand: the scenario is too large`);
    this.#entries.push({ item, until, ...this.#windowOf(time, item, until) });
  }

  get isIdle(): boolean {
    return this.#entries.every(({ item }) => item.kind === "timer");
  }

  pop(): Item | undefined {
    const enabled = this.#enabled();
    if (enabled.length === 0) return undefined;
    this.#listen?.(this.#entries.map((entry) => ({ item: entry.item, whyNot: this.#whyNot(entry, enabled) })));
    const entry = enabled[enabled.length === 1 ? 0 : this.#choices.below("schedule", 0, this.#step, enabled.length)]!;
    this.#step++;
    this.#entries.splice(this.#entries.indexOf(entry), 1);
    if (entry.from > this.now) this.now = entry.from;
    return entry.item;
  }

  #enabled(): readonly Entry[] {
    // Discard timers that were reset or cancelled.
    this.#entries = this.#entries.filter(
      ({ item }) => item.kind !== "timer" || (item.box.armed && item.box.generation === item.generation),
    );
    const prompt = this.#entries.filter(({ item }) => item.kind === "notice");
    if (prompt.length > 0) return prompt.slice(0, 1);
    if (this.#exact) return this.#earliest();
    const earliest = this.#entries.reduce((least, { deadline }) => Math.min(least, deadline), Number.POSITIVE_INFINITY);
    return this.#entries.filter((entry) => entry.from <= earliest && !this.#isOvertaking(entry));
  }

  #isOvertaking({ item, from }: Entry): boolean {
    return (
      item.kind === "timer" &&
      this.#entries.some((other) => other.item.kind === "timer" && other.item.node === item.node && other.until < from)
    );
  }

  #whyNot(entry: Entry, enabled: readonly Entry[]): string {
    if (enabled.includes(entry)) return "";
    if (enabled[0]?.item.kind === "notice") return "A process first learns that its write is on the disk.";
    if (this.#exact) return "All messages take the same time, so events come in the order of their times.";
    if (this.#isOvertaking(entry)) return "An earlier timer of this process ends first.";
    return "Timing is synchronous, and something else must come before.";
  }

  /** The earliest and the latest time of an item. Only synchronous timing sets deadlines. */
  #windowOf(time: number, item: Item, until: number): Pick<Entry, "from" | "deadline"> {
    const { now } = this;
    const never = Number.POSITIVE_INFINITY;
    if (this.#model.timing !== "synchronous") return { from: item.kind === "timer" ? time : now, deadline: never };
    // Under synchronous timing, client calls and scripted faults keep their planned times too.
    if (item.kind === "timer" || item.kind === "call" || item.kind === "begin" || item.kind === "end")
      return { from: time, deadline: until };
    if (item.kind === "sync" || item.kind === "notice") return { from: now, deadline: now + this.#boundUs };
    if (item.kind !== "message") return { from: now, deadline: never };
    if (item.from === item.to) return { from: now, deadline: now };
    return { from: now + this.#shortestUs, deadline: now + this.#boundUs };
  }

  #earliest(): readonly Entry[] {
    const first = this.#entries.reduce((least, { from }) => Math.min(least, from), Number.POSITIVE_INFINITY);
    return this.#entries.filter(({ from }) => from === first).slice(0, 1);
  }
}

/** Creates the agenda for a kind of schedule. */
export const agendaOf = ({
  schedule,
  choices,
  model,
  dials,
  listen,
}: Pick<RunInput, "schedule" | "choices" | "model" | "dials"> & { readonly listen?: ListenToOrder }): Agenda =>
  schedule === "timed"
    ? new TimedAgenda()
    : new OrderedAgenda(choices, model, dials.delayMsMax * microseconds, dials.delayMsMin * microseconds, listen);
