// The story shows a statement and its result in one row, unless the result is late or lost.
import type { EventId, TraceEvent } from "../../model/index.ts";
import { storyFactsOf, storyMarks } from "../../tools/trace/view/story-facts.ts";

/** A reply within this time is told together with its request. */
export const promptMsMax = 100;

/** A statement that doesn't wait takes less. */
const slowMsMin = 0.2;

/** The start of a transaction that has no effect before its first statement. */
const begin = new RegExp(`^(#\\d+ )((?:begin|start transaction)\\b[^;]*);?${storyMarks.result}${storyMarks.ok}$`, "i");

/** Forgets the deliveries whose connection a fault may hit. */
const forgetHit = <Key>(deliveries: Map<Key, TraceEvent>, { kind, node }: TraceEvent): void => {
  if (kind !== "crash" && kind !== "pause" && kind !== "fault") return;
  for (const [key, delivery] of deliveries)
    if (kind === "fault" || node === delivery.node || node === delivery.peer) deliveries.delete(key);
};

/** An event whose change is null is left out. */
type Changes = Map<EventId | undefined, Pick<TraceEvent, "name" | "data"> | null>;

const changed = (events: readonly TraceEvent[], changes: Changes): readonly TraceEvent[] =>
  events.flatMap((event) => (changes.get(event.id) === null ? [] : { ...event, ...changes.get(event.id) }));

const withResults = (events: readonly TraceEvent[]): readonly TraceEvent[] => {
  /** By their send. */
  const arrivals = new Map<EventId | undefined, TraceEvent>();
  /** By the send of a result: how long its statement took, if it overlapped with another one. */
  const overlapsMs = new Map<EventId | undefined, number>();
  const changes: Changes = new Map();
  let latestArrivalMs = 0;
  let latestResultMs = 0;
  for (const event of events) {
    const { id, kind, cause, at, name = "" } = event;
    const { statement, resultOf, request = "" } = storyFactsOf(event);
    forgetHit(arrivals, event);
    if (kind === "deliver" && statement !== undefined) {
      arrivals.set(cause, event);
      latestArrivalMs = at;
    }
    const asked = resultOf === undefined ? undefined : arrivals.get(resultOf);
    if (asked === undefined || at - asked.at > promptMsMax) continue;
    if (kind === "send") {
      const overlaps = Math.max(latestArrivalMs, latestResultMs) > asked.at;
      if (overlaps && at - asked.at >= slowMsMin) overlapsMs.set(id, at - asked.at);
      latestResultMs = at;
    }
    if (kind !== "deliver") continue;
    const late = overlapsMs.has(cause) ? `${storyMarks.overlap}${overlapsMs.get(cause)!.toFixed(1)} ms)` : "";
    const joined = { name: asked.name + name.slice(request.length) + late };
    changes.set(asked.id, joined).set(asked.cause, joined).set(id, null).set(cause, null);
  }
  return changed(events, changes);
};

/** Puts a BEGIN into the row of the next statement of its connection. */
const withBegins = (events: readonly TraceEvent[]): readonly TraceEvent[] => {
  const begins = new Map<string, TraceEvent>();
  const changes: Changes = new Map();
  for (const event of events) {
    const { id, kind, node, cause, at, name = "" } = event;
    const facts = storyFactsOf(event);
    forgetHit(begins, event);
    if (kind !== "deliver" || facts.statement === undefined) continue;
    const connection = `${node} ${name.split(" ", 1)}`;
    const previous = begins.get(connection);
    begins.delete(connection);
    if (begin.test(name)) begins.set(connection, event);
    else if (previous !== undefined && at - previous.at <= promptMsMax) {
      const [, number, sql] = begin.exec(previous.name!)!;
      const withBegin = (text: string): string => `${number}${sql}; ${text.slice(number!.length)}`;
      const change = { name: withBegin(name), data: { ...facts, statement: withBegin(facts.statement) } };
      changes.set(id, change).set(cause, change).set(previous.id, null).set(previous.cause, null);
    }
  }
  return changed(events, changes);
};

export const joinStatements = (events: readonly TraceEvent[]): readonly TraceEvent[] => withBegins(withResults(events));
