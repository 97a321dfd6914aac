import { describe, type EventId, type NodeId } from "../../../model/index.ts";
import type { PropertyEvent } from "./property.ts";

/**
 * The happens-before relation (Lamport 1978): the transitive closure of process order and send-before-receive. Each
 * event stores its entire causal past as a set. No clock is involved, so the relation is a reference for checking
 * logical clocks. Plain data.
 */
export interface Computation<Stamp> {
  readonly events: StampedEvent<Stamp>[];
  /** The number of each process's latest event. */
  readonly last: Map<NodeId, number>;
  /** Send events, keyed by sender, receiver and message. The key is unique because workloads send each message once. */
  readonly sendings: Map<string, number>;
}

/** One event of a process. */
export interface StampedEvent<Stamp> {
  readonly number: number;
  readonly node: NodeId;
  readonly event: EventId;
  readonly what: string;
  readonly stamp: Stamp;
  /** Direct predecessors: the previous event of the process and, for a receive, the matching send. */
  readonly before: readonly number[];
  /** All events that happened before this one. */
  readonly past: ReadonlySet<number>;
}

export const emptyComputation = <Stamp>(): Computation<Stamp> => ({
  events: [],
  last: new Map(),
  sendings: new Map(),
});

const messageKey = (from: NodeId, to: NodeId, message: unknown): string => `${from}>${to} ${describe(message, 10_000)}`;

const add = <Stamp>(
  { events, last }: Computation<Stamp>,
  { node, event }: PropertyEvent,
  what: string,
  stamp: Stamp,
  sending?: number,
): StampedEvent<Stamp> => {
  const before = [last.get(node), sending].filter((number) => number !== undefined);
  const past = new Set(before);
  for (const number of before) for (const earlier of events[number]!.past) past.add(earlier);
  const stamped = { number: events.length, node, event, what, stamp, before, past };
  events.push(stamped);
  last.set(node, stamped.number);
  return stamped;
};

/**
 * Records an indication of a timestamped link: `local(label, stamp)`, `sent(to, message, stamp)` or `deliver(from,
 * message, stamp)`. Returns `undefined` for other events and for a delivery without a matching send.
 */
export const happened = <Stamp>(
  computation: Computation<Stamp>,
  seen: PropertyEvent,
): StampedEvent<Stamp> | undefined => {
  const { kind, name, node, args } = seen;
  if (kind !== "indication") return undefined;
  if (name === "local") return add(computation, seen, String(args[0]), args[1] as Stamp);
  const peer = args[0] as NodeId;
  if (name === "sent") {
    const sending = add(computation, seen, `sending of ${describe(args[1])}`, args[2] as Stamp);
    computation.sendings.set(messageKey(node, peer, args[1]), sending.number);
    return sending;
  }
  if (name !== "deliver") return undefined;
  const sending = computation.sendings.get(messageKey(peer, node, args[1]));
  if (sending === undefined) return undefined;
  return add(computation, seen, `receipt of ${describe(args[1])}`, args[2] as Stamp, sending);
};

export const happenedBefore = <Stamp>(a: StampedEvent<Stamp>, b: StampedEvent<Stamp>): boolean => b.past.has(a.number);
