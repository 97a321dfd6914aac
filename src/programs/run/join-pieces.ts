// A program may write one HTTP message in any number of pieces. The story keeps those apart that make a difference.

import type { EventId, NodeId, TraceEvent } from "../../model/index.ts";
import { storyFactsOf } from "../../tools/trace/view/story-facts.ts";
import { laterPieceText } from "../network/conversation.ts";

/** Pieces that arrive together, by the delivery of the first one. */
interface Arrival {
  readonly delivery: TraceEvent;
  readonly bodies: string[];
  isLast: boolean;
}

/** Twice the usual longest delay of the network. */
const togetherMsMax = 10;
const bodiesShownMax = 3;

const nameOf = ({ delivery, bodies, isLast }: Arrival, isLatest: boolean): string => {
  const { piece, request } = storyFactsOf(delivery);
  const name = piece!.first === undefined ? delivery.name : laterPieceText(request!, { ...piece!, isLast });
  const shown = bodies.slice(0, bodiesShownMax - 1);
  const more = bodies.length > shown.length ? [`and ${bodies.length - shown.length} more`] : [];
  const text = [name, ...shown, ...more].join(" ");
  return isLatest && !isLast ? `unfinished: ${text}` : text;
};

/**
 * Joins a piece to the previous one if it arrives right after it, and either has no data or finds that the receiver
 * has done nothing since. Marks the last piece that arrived of a message whose end did not.
 */
export const joinPieces = (events: readonly TraceEvent[]): readonly TraceEvent[] => {
  /** By the send of a message's first piece. */
  const arrivals = new Map<EventId, Arrival[]>();
  const lastActs = new Map<NodeId | undefined, EventId>();
  const joined = new Set<EventId | undefined>();
  for (const event of events) {
    const { id, kind, node, at, cause } = event;
    const { piece } = storyFactsOf(event);
    if (kind !== "deliver") lastActs.set(node, id);
    if (kind !== "deliver" || piece === undefined) continue;
    const { first = cause!, body, isLast } = piece;
    const previous = arrivals.getOrInsert(first, []).at(-1);
    const isSoon = previous !== undefined && at - previous.delivery.at <= togetherMsMax;
    if (isSoon && (body === "" || (lastActs.get(node) ?? -1) < previous.delivery.id)) {
      if (body !== "") previous.bodies.push(body);
      previous.isLast = isLast;
      joined.add(id).add(cause);
    } else arrivals.get(first)!.push({ delivery: event, bodies: [], isLast });
  }
  const names = new Map<EventId | undefined, string>();
  for (const all of arrivals.values())
    for (const arrival of all) {
      const name = nameOf(arrival, arrival === all.at(-1));
      names.set(arrival.delivery.id, name).set(arrival.delivery.cause, name);
    }
  return events
    .filter(({ id }) => !joined.has(id))
    .map((event) => (names.has(event.id) ? { ...event, name: names.get(event.id)! } : event));
};
