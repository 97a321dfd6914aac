import { type EventId, hashPlain, type NodeId, type TraceEvent } from "../../model/index.ts";
import type { TraceView } from "../../trace/index.ts";

/** Whether an event turns its process into a traitor. */
export const isTreason = ({ kind, name, node }: TraceEvent): boolean =>
  kind === "fault" && name === "byzantine begin" && node !== undefined;

/** The sends of traitors that their protocol did not request. A trace without the requests between layers has none. */
export const liesOf = ({ events }: TraceView): ReadonlySet<EventId> => {
  const lies = new Set<EventId>();
  const traitors = new Set<NodeId | undefined>(events.filter(isTreason).map(({ node }) => node));
  if (traitors.size === 0 || !events.some(({ kind }) => kind === "request")) return lies;
  const requested = new Set<number>();
  for (const { id, kind, node, peer, data } of events) {
    if (!traitors.has(node)) continue;
    if (kind === "request" && Array.isArray(data)) requested.add(hashPlain(0, [node, data[0], data[1]]));
    if (kind === "send" && !requested.has(hashPlain(0, [node, peer, data]))) lies.add(id);
  }
  return lies;
};
