import type { Choices, NodeId, SystemModel, TimerBox } from "../../../model/index.ts";
import type { Agenda, Item, TimerItem } from "./agenda.ts";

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
export interface PendingEvent {
  readonly item: Item;
  /** Why the event cannot be next; empty if it can. */
  readonly whyNot: string;
}

/** Receives the pending events before each step. The enabled ones appear in the order of their choice numbers. */
export type ScheduleObserver = (pending: readonly PendingEvent[]) => void;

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
  readonly #observe: ScheduleObserver | undefined;
  #entries: Entry[] = [];
  #step = 0;
  now = 0;

  constructor(choices: Choices, model: SystemModel, boundUs: number, shortestUs = 0, listen?: ScheduleObserver) {
    this.#choices = choices;
    this.#observe = listen;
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
      throw new AgendaFullError(`an exhaustive run has ${entriesMax} pending events: the scenario is too large`);
    this.#entries.push({ item, until, ...this.#windowOf(time, item, until) });
  }

  get isIdle(): boolean {
    return this.#entries.every(({ item }) => item.kind === "timer");
  }

  pop(): Item | undefined {
    const enabled = this.#enabled();
    if (enabled.length === 0) return undefined;
    this.#observe?.(this.#entries.map((entry) => ({ item: entry.item, whyNot: this.#whyNot(entry, enabled) })));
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
    const notices = this.#entries.filter(({ item }) => item.kind === "notice");
    if (notices.length > 0) return notices.slice(0, 1);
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
    if (enabled[0]?.item.kind === "notice") return "A process must first be notified that its write is durable.";
    if (this.#exact) return "All messages have the same delay, so events happen in time order.";
    if (this.#isOvertaking(entry)) return "An earlier timer of this process must fire first.";
    return "Timing is synchronous, and another event has an earlier deadline.";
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
