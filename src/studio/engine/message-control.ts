import type { Edit, EventId, NodeId, Trace, TraceEvent } from "../../model/index.ts";
import { fateEdit, type Item, type MessageFate, type Prepared, TimedAgenda } from "../../tools/simulator/index.ts";

/**
 * An agenda that records each message's sequence number on its link, because edits identify messages by that number.
 */
export class NotingAgenda extends TimedAgenda {
  /** The sequence numbers, by the id of the send event. */
  readonly orders: Map<EventId, number> = new Map();

  override push(time: number, item: Item): void {
    if (item.kind === "message") this.orders.set(item.event, item.order);
    super.push(time, item);
  }
}

/** What the system model allows the network to do with a message. */
export interface MessageLimits {
  readonly send: EventId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAtMs: number;
  readonly earliestMs: number;
  /** Infinite if the model has no bound. */
  readonly latestMs: number;
  /** Why the message cannot be lost or copied; empty if it can. */
  readonly whyReliable: string;
}

const microsecondsPerMs = 1_000;

/** Lets a user decide what happens to the messages of a run, within its system model. */
export class MessageControl {
  readonly #prepared: Prepared;
  readonly #orders: ReadonlyMap<EventId, number>;
  readonly #events: ReadonlyMap<EventId, TraceEvent>;

  constructor(prepared: Prepared, trace: Trace, orders: ReadonlyMap<EventId, number>) {
    this.#prepared = prepared;
    this.#orders = orders;
    this.#events = new Map(trace.events.map((event) => [event.id, event]));
  }

  /** The limits of the message that an event sends or ends; null for other events and for messages to oneself. */
  limits(id: EventId): MessageLimits | null {
    const event = this.#events.get(id);
    const send =
      event?.kind === "send" ? event : event?.cause === undefined ? undefined : this.#events.get(event.cause);
    if (send?.kind !== "send" || (event !== send && event?.kind !== "deliver" && event?.kind !== "drop")) return null;
    if (send.node === send.peer || !this.#orders.has(send.id)) return null;
    const { dials, model, setup } = this.#prepared;
    const from = send.node!;
    const to = send.peer!;
    const distanceMs = setup.distancesMs?.[from]?.[to] ?? 0;
    return {
      send: send.id,
      from,
      to,
      sentAtMs: send.at,
      earliestMs: send.at + dials.delayMsMin + distanceMs,
      latestMs: model.timing === "synchronous" ? send.at + dials.delayMsMax + distanceMs : Number.POSITIVE_INFINITY,
      whyReliable:
        model.network === "reliable" ? "The network of this model is reliable: each message arrives exactly once." : "",
    };
  }

  /** The edit that gives a message another fate. Throws if the model does not allow it. */
  edit(id: EventId, fate: MessageFate): Edit {
    const limits = this.limits(id);
    if (limits === null) throw new Error("This event has no message whose delivery can be changed.");
    const { send, from, to, sentAtMs, earliestMs, latestMs, whyReliable } = limits;
    if (fate.kind !== "arrives" && whyReliable !== "") throw new Error(whyReliable);
    const arrivesMs = fate.kind === "never arrives" ? earliestMs : sentAtMs + fate.afterUs / microsecondsPerMs;
    if (arrivesMs < earliestMs - 1e-6 || arrivesMs > latestMs + 1e-6)
      throw new Error("The system model does not allow this delay.");
    return fateEdit({ from, to, order: this.#orders.get(send)! }, this.#prepared.setup.processes.length, fate);
  }
}
