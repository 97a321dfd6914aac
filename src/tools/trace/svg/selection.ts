// Chooses the events of an exported diagram, and its headings.
import type { EventId, Trace, TraceEvent, TraceKind } from "../../../model/index.ts";
import { kindsDrawn } from "../view/diagram-kinds.ts";
import { selectedEvents } from "../view/diagram-rows.ts";
import { isTreason } from "../view/lies.ts";
import { type NarratedTrace, narratedPart } from "../view/narration.ts";
import { summaryOf } from "../view/run-summary.ts";
import { isForgery, viewOf } from "../view/trace-view.ts";
import { sentenceOf } from "../view/violation-focus.ts";

/** Maximum number of events in an SVG diagram. Later events are omitted, and the subtitle says so. */
export const SVG_EVENTS_MAX = 2_000;

/** Which events to draw. */
export interface SvgOptions {
  /** Draws only these events, such as a causal slice. */
  readonly only?: ReadonlySet<EventId> | undefined;
  /** Events to highlight with a ring, such as those of a violation. They are always drawn. */
  readonly marked?: ReadonlySet<EventId> | undefined;
  /** Draws only events of these kinds. Default: `kindsDrawn`. */
  readonly kinds?: ReadonlySet<TraceKind> | undefined;
  /**
   * Draws the whole run. If no option is set, only the events that led to the violation or to the first responses are
   * drawn.
   */
  readonly all?: boolean | undefined;
}

/** What an exported diagram shows. */
export interface Selection {
  readonly title: string;
  readonly subtitle: string;
  /** The events to draw, in the order of the run. A summary adds notes of its own. */
  readonly events: readonly TraceEvent[];
  readonly marked: ReadonlySet<EventId>;
  /** The events from which terms, faults and the clients' operations are read. */
  readonly context: readonly TraceEvent[];
  /** Whether it is a summary or an example, and not what the options have asked for. */
  readonly isSummary: boolean;
}

const eventsOf = (trace: Trace, options: SvgOptions): readonly TraceEvent[] => {
  const { only, marked = new Set(), kinds = kindsDrawn } = options;
  const view = viewOf(trace);
  const chosen = selectedEvents(view, { kinds, only, marked });
  if (only === undefined) return chosen;
  // A partial diagram omits the sends whose delivery or loss it does not show.
  const landing = new Set(chosen.flatMap((event) => view.sendOf(event)?.id ?? []));
  return chosen.filter(({ id, kind }) => kind !== "send" || landing.has(id) || marked.has(id));
};

const faultKinds: ReadonlySet<TraceKind> = new Set(["crash", "recover", "pause", "fault"]);

/** Whether an event begins or ends a band that the options may leave out. A traitor's band explains its lies. */
const boundsBand = (event: TraceEvent): boolean => faultKinds.has(event.kind) && !isForgery(event) && !isTreason(event);

const requested = (trace: Trace, options: SvgOptions): Selection => {
  const { scenario, seed, violation } = trace.header;
  const marked = options.marked ?? new Set(violation?.events);
  const events = eventsOf(trace, { ...options, marked });
  const chosen = new Set(events);
  const run = `${scenario}, seed ${seed}`;
  return {
    title: violation === undefined ? run : sentenceOf(violation.clause),
    subtitle: violation === undefined ? "" : `${violation.property} is violated · ${run}`,
    events,
    marked,
    context: trace.events.filter((event) => chosen.has(event) || !boundsBand(event)),
    isSummary: false,
  };
};

const summary = (trace: Trace): Selection => {
  const { title, subtitle, marked, trace: part } = summaryOf(trace);
  const events = eventsOf(part, { marked, only: new Set(part.events.map(({ id }) => id)) });
  return { title, subtitle, events, marked, context: trace.events, isSummary: true };
};

const example = (trace: Trace, title: string): Selection => {
  const { violation } = trace.header;
  const marked = new Set(violation?.events);
  return {
    title,
    subtitle: violation === undefined ? "" : sentenceOf(violation.clause),
    events: eventsOf(narratedPart(trace), { marked }),
    marked,
    context: trace.events,
    isSummary: true,
  };
};

const withinLimit = (selection: Selection): Selection => {
  const events = selection.events.slice(0, SVG_EVENTS_MAX);
  const count = selection.events.length;
  const cutOff = count > events.length ? `the first ${events.length} of ${count} events` : "";
  const last = events.at(-1)?.id ?? -1;
  return {
    ...selection,
    subtitle: [selection.subtitle, cutOff].filter((part) => part !== "").join(" · "),
    events,
    context: selection.context.filter(({ id }) => id <= last),
  };
};

/** Selects an example's excerpt, or else the events that the options request, or else the run's summary. */
export const selectionOf = (trace: NarratedTrace, options: SvgOptions): Selection => {
  if (trace.narration !== undefined) return withinLimit(example(trace, trace.narration.title));
  const hasOption = Object.values(options).some((option) => option !== undefined && option !== false);
  return withinLimit(hasOption ? requested(trace, options) : summary(trace));
};
