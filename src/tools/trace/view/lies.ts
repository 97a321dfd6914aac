import { type EventId, hashPlain, type NodeId, type TraceEvent } from "../../../model/index.ts";
import { eventText } from "./event-text.ts";
import type { TraceView } from "./trace-view.ts";

/** Whether an event turns its process into a traitor. */
export const isTreason = ({ kind, name, node }: TraceEvent): boolean =>
  kind === "fault" && name === "byzantine begin" && node !== undefined;

/**
 * Finds the lies: the messages that traitors sent although their protocol did not request it. If the trace has no
 * requests between layers, the lies are the sends without a cause, such as those that an exhaustive search injects.
 */
export const liesOf = ({ events }: TraceView): ReadonlySet<EventId> => {
  const lies = new Set<EventId>();
  const traitors = new Set<NodeId | undefined>(events.filter(isTreason).map(({ node }) => node));
  if (traitors.size === 0) return lies;
  const hasRequests = events.some(({ kind }) => kind === "request");
  const requested = new Set<number>();
  for (const { id, kind, node, peer, data, cause } of events) {
    if (!traitors.has(node)) continue;
    if (kind === "request" && Array.isArray(data)) requested.add(hashPlain(0, [node, data[0], data[1]]));
    if (kind !== "send") continue;
    if (hasRequests ? !requested.has(hashPlain(0, [node, peer, data])) : cause === undefined) lies.add(id);
  }
  return lies;
};

const known = new WeakMap<readonly TraceEvent[], ReadonlySet<EventId>>();

/** Whether an event is the send, the delivery or the loss of a lie. */
export const isLie = (event: TraceEvent, view: TraceView): boolean =>
  known.getOrInsertComputed(view.events, () => liesOf(view)).has((view.sendOf(event) ?? event).id);

/** Names the twin that sends a message or has a timeout; empty for any other process. */
export const twinPrefix = (event: TraceEvent, view: TraceView): string => {
  const { twin } = view.sendOf(event) ?? event;
  return twin === undefined ? "" : `twin ${twin}: `;
};

/** The text of an event, with a prefix if it is a lie, or a message or timeout of a twin. */
export const textWithLie = (event: TraceEvent, view: TraceView, limit: number): string =>
  `${isLie(event, view) ? "lie: " : twinPrefix(event, view)}${eventText(event, view, limit)}`;
