import { type EventId, storyPath, type TraceEvent } from "../../../model/index.ts";
import { comparedText, eventText, forgedText, isSameMessage, nameIn } from "../view/event-text.ts";
import { storyMarks } from "../view/story-facts.ts";
import { isForgery, type TraceView } from "../view/trace-view.ts";

/** One arrow of the diagram. A message that is delivered twice has two. */
export interface Transmission {
  readonly send: TraceEvent;
  readonly end: TraceEvent | undefined;
  readonly text: string;
  readonly isDuplicate: boolean;
  /** Whether it is a heartbeat, the upkeep of a link, or the periodic repetition of a message with the same outcome. */
  readonly isRoutine: boolean;
}

const valueLengthMax = { smallRun: 80, largeRun: 40 } as const;
const smallRunEventsMax = 5_000;
const routineNames = /^(?:heartbeat|keep-?alive|acknowledge\b)/i;

/** Session links open, accept and end their sessions by messages that carry nothing. */
const isUpkeep = ({ data }: TraceEvent): boolean =>
  typeof data === "object" && data !== null && "session" in data && "life" in data && !("message" in data);

const binaryLength = new RegExp(`\\d${storyMarks.bytes}$`);

/** The binary data of programs tells a reader nothing. Stored traces may lack `isBinary`, so this reads the text. */
const isOpaque = ({ path, name = "" }: TraceEvent): boolean => path === storyPath && binaryLength.test(name);

const endsBySend = ({ events }: TraceView): ReadonlyMap<EventId, readonly TraceEvent[]> => {
  const ends = new Map<EventId, TraceEvent[]>();
  for (const event of events) {
    const { kind, cause } = event;
    if (cause === undefined || (kind !== "deliver" && kind !== "drop")) continue;
    if (ends.has(cause)) ends.get(cause)!.push(event);
    else ends.set(cause, [event]);
  }
  return ends;
};

type Sent = Pick<Transmission, "send" | "text">;

/**
 * Whether a message repeats another. Messages with equal labels may still differ, as those of a retried call do. Only
 * then are their full texts compared, because those are slow to produce.
 */
const repeats = (one: Sent, other: Sent, view: TraceView): boolean =>
  one.text === other.text &&
  (isSameMessage(one.send, other.send) || comparedText(one.send, view) === comparedText(other.send, view));

/** The messages between different processes, in the order of their sends. */
export const transmissionsOf = (view: TraceView): readonly Transmission[] => {
  const limit = valueLengthMax[view.events.length <= smallRunEventsMax ? "smallRun" : "largeRun"];
  const ends = endsBySend(view);
  const latest = new Map<string, Sent>();
  const routine = new Set<EventId | undefined>();
  const found: Transmission[] = [];
  for (const send of view.events) {
    const { kind, node, peer, id } = send;
    if ((kind !== "send" && !isForgery(send)) || node === undefined || peer === undefined || node === peer) continue;
    const text = (isForgery(send) ? forgedText : eventText)(send, view, limit);
    const copies = ends.get(id) ?? [undefined];
    const key = `${node} ${peer} ${copies[0]?.kind} ${nameIn(text)}`;
    // Only a periodic send counts as a repetition. An equal message for a client's new request does not.
    const cause = view.events[view.indexOf(send.cause ?? -1)];
    const isPeriodic = cause?.kind === "timer" || cause?.kind === "settled" || routine.has(cause?.cause);
    const isRepeated = isPeriodic && latest.has(key) && repeats(latest.get(key)!, { send, text }, view);
    const isRoutine = isRepeated || routineNames.test(text) || isUpkeep(send) || isOpaque(send);
    latest.set(key, { send, text });
    if (isRoutine) routine.add(id);
    for (const [copy, end] of copies.entries()) found.push({ send, end, text, isDuplicate: copy > 0, isRoutine });
  }
  return found;
};
