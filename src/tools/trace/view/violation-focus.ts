/*
 * Annotates a trace for the diagram of a violation: it marks the events involved, and adds notes at the events that the
 * violation's text mentions and at the start of an infinite cycle.
 */
import type { EventId, Trace, TraceEvent, TraceViolation } from "../../../model/index.ts";

/** The fields of a violation that a diagram needs. */
export type ViolationToDraw = Pick<TraceViolation, "clause" | "events" | "loop"> & Partial<TraceViolation>;

/** An annotated trace, the events to highlight and the ids of the added notes. */
export interface ViolationFocus {
  readonly trace: Trace;
  readonly marked: ReadonlySet<EventId>;
  readonly notes: readonly EventId[];
}

/** The event ids that a violation's text mentions, as in "in event 12". */
const eventsNamedIn = (clause: string): readonly EventId[] =>
  [...clause.matchAll(/\bevent (\d+)\b/g)].map(([, id]) => Number(id));

/** Event ids are integers, so this id sorts a note directly before its event. */
const justBefore = (id: EventId): EventId => id - 0.5;

/** The id of the note that `focusOn` adds where a cycle starts. */
export const loopNoteId = (loop: EventId): EventId => justBefore(loop);

export const focusOn = (trace: Trace, { clause, kind, events, loop }: ViolationToDraw): ViolationFocus => {
  const named = eventsNamedIn(clause);
  const notes: TraceEvent[] = [];
  for (const { id, node, at } of trace.events) {
    if (id === loop)
      notes.push({ id: loopNoteId(id), kind: "note", at, name: "from here on the run repeats forever:" });
    else if (named.includes(id)) notes.push({ id: justBefore(id), kind: "note", node, at, name: `event ${id}:` });
  }
  return {
    trace: { ...trace, events: [...trace.events, ...notes].sort((a, b) => a.id - b.id) },
    marked: new Set([...named, ...(kind === "liveness" || loop !== undefined ? [] : events)]),
    notes: notes.map(({ id }) => id),
  };
};

/** Matches the first letter of a text that starts with an ordinary word. Names such as `p0` or `x` keep their case. */
const firstWord = /^(?=(?:a|[a-z]{2,})(?:[ ,]|$))[a-z]/;

/** Capitalizes a clause and ends it with a full stop. */
export const sentenceOf = (clause: string): string =>
  clause.replace(firstWord, (first) => first.toUpperCase()).replace(/([^.!?])$/, "$1.");

/** A copy of the trace with the violation in its header. */
export const withViolation = (trace: Trace, violation: TraceViolation): Trace => ({
  ...trace,
  header: { ...trace.header, violation },
});
