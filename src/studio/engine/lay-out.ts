import type { EventId, TraceEvent } from "../../model/index.ts";
import { type Drawn, excerptOf } from "../../tools/reports/examples/excerpt.ts";
import { localEventsOf, symbolOf } from "../../tools/reports/examples/local-events.ts";
import { type Transmission, transmissionsOf } from "../../tools/reports/examples/transmissions.ts";
import { sliceOf } from "../../tools/simulator/index.ts";
import { focusOn, isForgery, type TraceView, viewOf } from "../../tools/trace/index.ts";
import { localText, nameIn } from "../../tools/trace/view/event-text.ts";
import { liesOf } from "../../tools/trace/view/lies.ts";
import { awaitedMessages } from "./awaited-messages.ts";
import { faultBandsOf, holdBackBandsOf, sendsAcrossPartitions } from "./bands.ts";
import { logicalClocksOf } from "./logical-clocks.ts";
import { linearizationOf, operationsOf } from "./operations.ts";
import type { PerformedRun } from "./perform-run.ts";
import { type PositionOf, positionsByOrder, positionsByTime } from "./positions.ts";
import {
  type Layout,
  labelledEventsMax,
  type MessageColumns,
  outcomes,
  type PointColumns,
  type Scene,
  traits,
} from "./scene.ts";
import { stampsOf } from "./stamps.ts";
import { termsOf } from "./terms.ts";

/**
 * Limits for the default layout, which the user can override. A run with more than `unfoldedMessagesMax` messages is
 * folded. A run with more than `orderedEventsMax` events is drawn on the time axis.
 */
const unfoldedMessagesMax = 40;
const orderedEventsMax = 5_000;
/**
 * The time that one column of an example may span. It is less than a message's delay, so that the cause and the effect
 * of a hidden message get different columns.
 */
const exampleColumnMsMax = 3;
/** The same for programs, so that a pause or a timeout gets some width. */
const programsColumnMsMax = 100;

/** Assigns numbers to texts, so that each text is stored once. */
class Labels {
  readonly texts: string[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #isBrief: boolean;

  constructor(isBrief: boolean) {
    this.#isBrief = isBrief;
  }

  numberOf(whole: string): number {
    const text = this.#isBrief ? nameIn(whole) : whole;
    if (!this.#numbers.has(text)) this.#numbers.set(text, this.texts.push(text) - 1);
    return this.#numbers.get(text)!;
  }
}

const outcomeOf = ({ end }: Transmission): number =>
  end === undefined ? outcomes.pending : end.kind === "deliver" ? outcomes.delivered : outcomes.dropped;

const messagesOf = (
  view: TraceView,
  rows: readonly Transmission[],
  positionOf: PositionOf,
  labels: Labels,
): MessageColumns => {
  const across = sendsAcrossPartitions(view);
  const lies = liesOf(view);
  const traitsOf = ({ send, end, isDuplicate }: Transmission): number =>
    (isDuplicate ? traits.duplicate : 0) |
    (across.has(send.id) && end?.kind !== "drop" ? traits.held : 0) |
    (lies.has(send.id) ? traits.lie : 0) |
    (isForgery(send) ? traits.forged : 0);
  return {
    count: rows.length,
    sentAt: Float64Array.from(rows, ({ send }) => positionOf(send.id)),
    endsAt: Float64Array.from(rows, ({ send, end = send }) => positionOf(end.id)),
    from: Uint16Array.from(rows, ({ send }) => send.node!),
    to: Uint16Array.from(rows, ({ send }) => send.peer!),
    outcome: Uint8Array.from(rows, outcomeOf),
    traits: Uint8Array.from(rows, traitsOf),
    send: Float64Array.from(rows, ({ send }) => send.id),
    end: Float64Array.from(rows, ({ end }) => end?.id ?? -1),
    timeMs: Float64Array.from(rows, ({ send, end = send }) => end.at),
    label: Int32Array.from(rows, ({ text }) => labels.numberOf(text)),
  };
};

const pointsOf = (
  view: TraceView,
  events: readonly TraceEvent[],
  positionOf: PositionOf,
  labels: Labels,
): PointColumns => ({
  count: events.length,
  at: Float64Array.from(events, ({ id }) => positionOf(id)),
  node: Uint16Array.from(events, ({ node }) => node!),
  symbol: Uint8Array.from(events, symbolOf),
  event: Float64Array.from(events, ({ id }) => id),
  timeMs: Float64Array.from(events, ({ at }) => at),
  label: Int32Array.from(events, (event) => labels.numberOf(localText(event, view))),
});

/** The arrows and local events to draw: all of them or, if `isFocused` is set, only those that led to the violation. */
const drawable = (view: TraceView, isFocused: boolean, isCrowded: boolean, marked: ReadonlySet<EventId>): Drawn => {
  const { violation } = view.header;
  const arrows = transmissionsOf(view);
  // In a long random run, the messages of a process to itself would crowd its lane.
  const showsOwn = !isCrowded || arrows.length <= unfoldedMessagesMax;
  const locals = localEventsOf(view, showsOwn);
  if (!isFocused || violation === undefined || marked.size === 0) return { arrows, locals };
  const awaited = awaitedMessages(view, arrows, sliceOf(view, [...marked], violation.kind), marked);
  const slice = sliceOf(view, [...marked, ...awaited], violation.kind);
  return {
    arrows: arrows.filter(({ send, end }) => awaited.has(send.id) || (end !== undefined && slice.has(end.id))),
    locals: locals.filter(({ id }) => slice.has(id)),
    awaited,
  };
};

/** Folds a diagram: leaves out routine messages, the notes that they cause, and timeouts without a visible effect. */
const folded = ({ arrows, locals, awaited }: Drawn, marked: ReadonlySet<EventId>): Drawn => {
  const causes = new Set(locals.filter(({ kind }) => kind === "answer").map(({ cause }) => cause));
  for (const id of marked) causes.add(id);
  for (const { send, isRoutine } of arrows) if (!isRoutine) causes.add(send.cause);
  causes.delete(undefined);
  const kept = arrows.filter(
    ({ send, end, isRoutine }) => !isRoutine || causes.has(end?.id) || marked.has(send.id) || awaited?.has(send.id),
  );
  const gone = new Set(arrows.flatMap(({ end, isRoutine }) => (isRoutine && end !== undefined ? [end.id] : [])));
  const isKept = ({ id, kind, cause = -1 }: TraceEvent): boolean =>
    causes.has(id) || (kind !== "timer" && (kind !== "note" || causes.has(cause) || !gone.has(cause)));
  return { arrows: kept, locals: locals.filter(isKept) };
};

const eventsIn = ({ arrows, locals }: Drawn): readonly TraceEvent[] => [
  ...locals,
  ...arrows.flatMap(({ send, end }) => (end?.kind === "deliver" ? [send, end] : [send])),
];

const markedIn = (view: TraceView): ReadonlySet<EventId> => {
  const { violation } = view.header;
  const named = violation === undefined ? [] : [...focusOn(view, violation).marked];
  return new Set(named.filter((id) => view.events[view.indexOf(id)]?.node !== undefined).sort((a, b) => a - b));
};

/** Makes the scene of a run. Layout options that the user has not chosen get defaults that depend on the run's size. */
export const layOut = (run: PerformedRun, chosen: Partial<Layout> = {}): Scene => {
  const { trace, isTimed, captions = [], excerpt } = run;
  const view = viewOf(trace);
  const marked = markedIn(view);
  const { isOfPrograms = false } = run.summary;
  // A program's output may explain a violation without being one of its causes.
  const isFocused = marked.size > 0 && (chosen.isFocused ?? (captions.length === 0 && !isOfPrograms));
  const { labels: labelling = "messages" } = chosen;
  const isStamped = labelling !== "messages" && labelling !== "none" && view.events.length <= labelledEventsMax;
  const clocks = isStamped ? logicalClocksOf(view) : undefined;
  const all = drawable(view, isFocused, isTimed && !isStamped && excerpt === undefined, marked);
  const few = excerpt === undefined ? folded(all, marked) : excerptOf(view, all, excerpt);
  const isCrowded = all.arrows.length > Math.max(unfoldedMessagesMax, few.arrows.length) && captions.length === 0;
  const { isFolded = isCrowded || Boolean(few.omitted) } = chosen;
  const drawn = isFolded ? few : all;
  const { axis = drawn.arrows.length * 2 + drawn.locals.length > orderedEventsMax ? "time" : "order" } = chosen;
  const layout: Layout = { axis: isTimed ? axis : "order", isFocused, isFolded, labels: labelling };
  // Start a new column after each awaited message, so that a timeout is drawn after the message that it waited for.
  const breaks = new Set([...captions.map(({ last }) => last), ...(all.awaited ?? [])]);
  const usualColumnMsMax = isOfPrograms ? programsColumnMsMax : undefined;
  const columnMsMax = isTimed && captions.length > 0 ? exampleColumnMsMax : usualColumnMsMax;
  const { positions, timesMs } =
    layout.axis === "time"
      ? positionsByTime(view)
      : positionsByOrder(view, new Set(eventsIn(drawn).map(({ id }) => id)), breaks, clocks?.dots, columnMsMax);
  const start = positions[0] ?? 0;
  const end = (positions.at(-1) ?? 0) + 1;
  const positionOf: PositionOf = (id) => positions[view.indexOf(id)] ?? start;
  const labels = new Labels(trace.events.length > labelledEventsMax);
  const calls = new Set(drawn.locals.map(({ id }) => id));
  const operations = operationsOf(view, run.replies, positionOf, end).filter(({ call }) => calls.has(call));
  // An example is cut before its run ends, so its pending operations may take effect later and get no linearization
  // point.
  const linearized = excerpt === undefined ? operations : operations.filter(({ answer }) => answer !== null);
  const loop = trace.header.violation?.loop;
  return {
    layout,
    isTimed,
    isOfPrograms,
    timesMs,
    processes: trace.header.nodes.map(({ name }) => name),
    start,
    end,
    messages: messagesOf(view, drawn.arrows, positionOf, labels),
    points: pointsOf(view, drawn.locals, positionOf, labels),
    labels: labels.texts,
    stamps: clocks === undefined ? [] : stampsOf(eventsIn(drawn), clocks, labelling, positionOf),
    operations,
    linearization: linearizationOf(linearized, run.linearization ?? [], end),
    terms: termsOf(view, positionOf, end),
    bands: [...faultBandsOf(view, positionOf, end), ...holdBackBandsOf(view, positionOf)],
    foldable: all.arrows.length - few.arrows.length,
    omitted: few.omitted ?? "",
    marks: [...marked].map((event) => ({
      event,
      node: view.events[view.indexOf(event)]!.node!,
      at: positionOf(event),
    })),
    loopFrom: loop === undefined ? null : positionOf(loop),
    captions: captions.map(({ text, last }) => ({ text, until: positionOf(last), last })),
  };
};
