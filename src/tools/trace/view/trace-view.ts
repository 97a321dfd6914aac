import type { EventId, NodeId, Trace, TraceEvent, TraceHeader } from "../../../model/index.ts";

/** A trace with the lookups that diagrams and exports need. */
export interface TraceView {
  readonly header: TraceHeader;
  readonly events: readonly TraceEvent[];
  /** The index of an event in `events`; -1 if it is absent, as in a partial trace. */
  readonly indexOf: (id: EventId) => number;
  /** The send or forgery that a delivery or drop refers to; undefined if it is not in the trace. */
  readonly sendOf: (event: TraceEvent) => TraceEvent | undefined;
  /** The name of a node, or `node N` if the header does not list it. */
  readonly nameOf: (node: NodeId) => string;
}

/** Whether an event is the forgery of a message by the network. Its `node` is the apparent sender. */
export const isForgery = ({ kind, name, peer }: TraceEvent): boolean =>
  kind === "fault" && name === "forged" && peer !== undefined;

/** Binary search by id, after trying the id as an index, which works for a complete trace. */
const indexIn = (events: readonly TraceEvent[], id: EventId): number => {
  if (events[id]?.id === id) return id;
  let low = 0;
  let high = events.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (events[middle]!.id < id) low = middle + 1;
    else high = middle;
  }
  return events[low]?.id === id ? low : -1;
};

/** Creates a view of a trace without copying its events. */
export const viewOf = ({ header, events }: Trace): TraceView => {
  const names = new Map(header.nodes.map(({ id, name }) => [id, name]));
  const indexOf = (id: EventId): number => indexIn(events, id);
  return {
    header,
    events,
    indexOf,
    sendOf: ({ kind, cause }) => {
      if (cause === undefined || (kind !== "deliver" && kind !== "drop")) return undefined;
      const event = events[indexOf(cause)];
      return event !== undefined && (event.kind === "send" || isForgery(event)) ? event : undefined;
    },
    nameOf: (node) => names.get(node) ?? `node ${node}`,
  };
};
