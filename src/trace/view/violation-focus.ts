/*
 * What a picture of a violation shows: the events that its sentence names are pointed out, the part that a run repeats
 * forever says so, and the rest is what led there.
 */
import type { EventId, Trace, TraceEvent, TraceViolation } from "../../model/index.ts";

/** A violation as a picture needs it. */
export type ViolationToDraw = Pick<TraceViolation, "clause" | "events" | "loop"> & Partial<TraceViolation>;

/** A trace with notes for its picture, and the events to point out. */
export interface ViolationFocus {
  readonly trace: Trace;
  readonly marked: ReadonlySet<EventId>;
  readonly notes: readonly EventId[];
}

/** `in event 12`: the numbers by which a sentence names events. */
const eventsNamedIn = (clause: string): readonly EventId[] =>
  [...clause.matchAll(/\bevent (\d+)\b/g)].map(([, id]) => Number(id));

/** Notes stand just before an event; the ids of a trace are whole numbers. */
const justBefore = (id: EventId): EventId => id - 0.5;

/** Points out what a violation is about. */
export const focusOn = (trace: Trace, { clause, kind, events, loop }: ViolationToDraw): ViolationFocus => {
  const named = eventsNamedIn(clause);
  const notes: TraceEvent[] = [];
  for (const { id, node, at } of trace.events) {
    if (id === loop)
      notes.push({ id: justBefore(id), kind: "note", at, name: "from here on the run repeats forever:" });
    else if (named.includes(id)) notes.push({ id: justBefore(id), kind: "note", node, at, name: `event ${id}:` });
  }
  return {
    trace: { ...trace, events: [...trace.events, ...notes].sort((a, b) => a.id - b.id) },
    marked: new Set([...named, ...(kind === "liveness" || loop !== undefined ? [] : events)]),
    notes: notes.map(({ id }) => id),
  };
};

/** A word of two letters or more. What else a clause begins with, such as `p0` or `x`, is a name or a value. */
const firstWord = /^(?=(?:a|[a-z]{2,})(?:[ ,]|$))[a-z]/;

/** A clause as a sentence. */
export const sentenceOf = (clause: string): string =>
  clause.replace(firstWord, (first) => first.toUpperCase()).replace(/([^.!?])$/, "$1.");

/** A trace that says what it is saved for. */
export const withViolation = (trace: Trace, violation: TraceViolation): Trace => ({
  ...trace,
  header: { ...trace.header, violation },
});
