/*
 * Shortens a trace for display. It omits messages from a process to itself and timeouts without effect, and collapses
 * repetitions such as heartbeats. Two events count as the same if they have the same kind, nodes and text, ignoring
 * numbers; a late message does not repeat one that came in order. A long enough stretch of repeated events becomes one
 * note that counts them. The result is again a trace, so every renderer can draw it.
 */
import type { EventId, Trace, TraceEvent } from "../../../model/index.ts";
import { countedAs } from "./counted-events.ts";
import { kindsDrawn } from "./diagram-kinds.ts";
import { selectedEvents } from "./diagram-rows.ts";
import { fieldsOf, unwrapped } from "./envelopes.ts";
import { comparedText, eventText, roleWords } from "./event-text.ts";
import { longStretchesIn, repetitionsIn, tallyOf } from "./fold-rows.ts";
import { LABEL_WIDTH } from "./message-text.ts";
import { type TraceView, viewOf } from "./trace-view.ts";

/** The part of a trace to show. */
export interface Focus {
  /** Shows only these events, such as a causal slice. Default: all. */
  readonly only?: ReadonlySet<EventId> | undefined;
  /** Events that are never omitted. */
  readonly marked?: ReadonlySet<EventId> | undefined;
}

/** The shortened trace, and a description of the events that were omitted without a note. */
export interface Condensed {
  readonly trace: Trace;
  readonly omitted: string;
}

/** A trace with at most this many counted events is not shortened. */
const SHORT_MAX = 12;
/** Number of events before a marked one that are never collapsed. */
const CONTEXT_EVENTS = 6;
/** Maximum number of event names in a note. */
const NAMED_MAX = 3;

const isSelfMessage = (event: TraceEvent, view: TraceView): boolean => {
  const { kind, node, peer } = event;
  if (kind === "send") return node === peer;
  return (kind === "deliver" || kind === "drop") && node === (view.sendOf(event)?.node ?? peer);
};

/** A key for an event that ignores numbers, so that heartbeats with different counters match. */
const patternOf = (event: TraceEvent, view: TraceView): string => {
  const { kind, node, peer } = event;
  return `${kind} ${node} ${peer} ${comparedText(event, view).replace(/\d+(?:\.\d+)?/g, "0")}`;
};

/** Whether a message's text begins with a name. Without a kind, it begins with a field or a value. */
const isNamed = ({ data }: TraceEvent, text: string): boolean =>
  typeof fieldsOf(unwrapped(data))?.["kind"] === "string" || /^[A-Za-z][\w-]*(?:\(|$)|^"[^" ]*"$/.test(text);

const nameWithRole = new RegExp(`^(?:${roleWords.join("|")})?[^ (,]+`);

/** An event's name without its arguments: `heartbeat`, `timeout tick`, `lost heartbeat`. */
export const shortName = (event: TraceEvent, view: TraceView): string => {
  const { kind } = event;
  const source = view.sendOf(event) ?? event;
  const text = eventText(kind === "drop" ? source : event, view, LABEL_WIDTH);
  const isUnnamed = (source.kind === "send" || kind === "deliver") && !isNamed(source, text);
  const name = isUnnamed ? "message" : (nameWithRole.exec(text)?.[0] ?? text);
  return kind === "drop" ? `lost ${name}` : name;
};

/** Counts events by name: `6 × heartbeat, 3 × timeout tick, 2 others`. */
export const tallyText = (stretch: readonly TraceEvent[], view: TraceView): string => {
  const names = stretch.map((event) => shortName(event, view));
  const { named, others } = tallyOf(names, NAMED_MAX);
  const parts = named.map(([name, count]) => `${count} × ${name}`);
  return [...parts, ...(others > 0 ? [`${others} ${others === 1 ? "other" : "others"}`] : [])].join(", ");
};

/**
 * Finds the deliveries of overtaken messages: a different message was sent later on the same link, but arrived first.
 */
const lateIn = (steps: readonly TraceEvent[], view: TraceView): ReadonlySet<TraceEvent> => {
  const newest = new Map<string, { readonly sent: EventId; readonly text: string }>();
  const late = new Set<TraceEvent>();
  for (const event of steps) {
    const send = event.kind === "deliver" ? view.sendOf(event) : undefined;
    if (send === undefined) continue;
    const link = `${send.node} ${event.node}`;
    const text = comparedText(event, view);
    const before = newest.get(link);
    if (before === undefined || send.id > before.sent) newest.set(link, { sent: send.id, text });
    else if (text !== before.text) late.add(event);
  }
  return late;
};

/** Replaces each long stretch of repetitions with one note. */
const folded = (steps: readonly TraceEvent[], marked: ReadonlySet<EventId>, view: TraceView): readonly TraceEvent[] => {
  const late = lateIn(steps, view);
  const repeated = repetitionsIn(steps, (event) => `${late.has(event) ? "late " : ""}${patternOf(event, view)}`);
  const context = new Set(
    steps.flatMap(({ id }, at) => (marked.has(id) ? steps.slice(Math.max(0, at - CONTEXT_EVENTS), at + 1) : [])),
  );
  const stretches = longStretchesIn(steps, (event) => repeated.has(event) && !context.has(event));
  const notes = stretches.map((stretch): TraceEvent => {
    const { id, at } = stretch[0]!;
    return { id, kind: "note", at, name: `repeated: ${tallyText(stretch, view)}` };
  });
  const gone = new Set(stretches.flat());
  return [...steps.filter((event) => !gone.has(event)), ...notes];
};

const counted = (events: readonly TraceEvent[]): number =>
  events.filter((event) => countedAs(event) !== undefined).length;

const omissionText = (selfMessages: number, idle: number): string => {
  const parts = [
    ...(selfMessages > 0
      ? [`${selfMessages} ${selfMessages === 1 ? "message" : "messages"} of a process to itself`]
      : []),
    ...(idle > 0 ? [`${idle} ${idle === 1 ? "timeout" : "timeouts"} without effect`] : []),
  ];
  return parts.length === 0 ? "" : `not shown: ${parts.join(", ")}`;
};

export const condense = (trace: Trace, { only, marked = new Set() }: Focus = {}): Condensed => {
  const view = viewOf(trace);
  const selected = selectedEvents(view, { kinds: kindsDrawn, only, marked });
  const steps = selected.filter(({ kind, id }) => kind !== "send" || marked.has(id));
  if (counted(steps) <= SHORT_MAX) return { trace: { ...trace, events: selected }, omitted: "" };
  const causes = new Set(trace.events.map(({ cause }) => cause));
  const isIdle = ({ kind, id }: TraceEvent): boolean => kind === "timer" && !causes.has(id);
  const selfMessages = steps.filter((event) => !marked.has(event.id) && isSelfMessage(event, view));
  const idle = steps.filter((event) => !marked.has(event.id) && isIdle(event));
  const omitted = new Set([...selfMessages, ...idle]);
  const remaining = steps.filter((event) => !omitted.has(event));
  const kept = folded(remaining, marked, view);
  const sends = new Set(kept.flatMap((event) => view.sendOf(event) ?? []));
  const events = [...new Set([...kept, ...sends])].sort((a, b) => a.id - b.id);
  return { trace: { ...trace, events }, omitted: omissionText(selfMessages.length, idle.length) };
};
