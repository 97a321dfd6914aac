import { type EventId, storyPath, type TraceEvent } from "../../../model/index.ts";
import { type LaidOut, layOutScene } from "../scene/lay-out-scene.ts";
import { onLanes } from "../scene/local-events.ts";
import { type Transmission, transmissionsOf } from "../scene/transmissions.ts";
import { isTreason } from "../view/lies.ts";
import type { NarratedTrace } from "../view/narration.ts";
import { isForgery, type TraceView, viewOf } from "../view/trace-view.ts";
import { loopNoteId } from "../view/violation-focus.ts";
import type { Selection } from "./selection.ts";

/** The scene of a selection, with what its step numbers and tooltips need. */
export interface SelectedScene extends LaidOut {
  readonly view: TraceView;
  readonly events: readonly TraceEvent[];
  readonly marked: ReadonlySet<EventId>;
}

/** A message whose delivery or loss is not selected is drawn as in transit. */
const arrowsOf = (view: TraceView, events: readonly TraceEvent[]): readonly Transmission[] => {
  const selected = new Set(events);
  const landing = new Set(events.map((event) => view.sendOf(event)));
  return transmissionsOf(view).flatMap((arrow) => {
    const { send, end, isDuplicate } = arrow;
    if (end !== undefined && selected.has(end)) return [arrow];
    return selected.has(send) && !landing.has(send) && !isDuplicate ? [{ ...arrow, end: undefined }] : [];
  });
};

/** The events that are not part of an arrow or a band. A message of a process to itself is drawn where it ends. */
const localsOf = (view: TraceView, events: readonly TraceEvent[], arrows: readonly Transmission[]) => {
  const elsewhere = new Set([...arrows.flatMap(({ send, end }) => [send, end]), ...events.map(view.sendOf)]);
  const isLocal = (event: TraceEvent): boolean => !elsewhere.has(event) && !isForgery(event) && !isTreason(event);
  return events.filter(isLocal).flatMap((event) => onLanes(event, view));
};

/** The trace's nodes must be numbered from 0. */
export const layOutSelection = (trace: NarratedTrace, selection: Selection): SelectedScene => {
  const { header, narration, history } = trace;
  const { marked, context } = selection;
  const loop = header.violation?.loop;
  // The scene tints the cycle, and so needs no note where it starts.
  const events = selection.events.filter(({ id }) => loop === undefined || id !== loopNoteId(loop));
  const known = new Set(context.map(({ id }) => id));
  const notes = events.filter(({ id }) => !known.has(id));
  const view = viewOf({ header, events: [...context, ...notes].sort((a, b) => a.id - b.id) });
  const arrows = arrowsOf(view, events);
  const laidOut = layOutScene(view, {
    arrows,
    locals: localsOf(view, events, arrows),
    marked,
    layout: { axis: "order", labels: "messages", isFocused: selection.isSummary, isFolded: selection.isSummary },
    isTimed: trace.events[0]?.at !== trace.events.at(-1)?.at,
    isOfPrograms: context.some(({ path }) => path === storyPath),
    captions: narration?.captions ?? [],
    breaksAfter: events.filter(({ node }) => node === undefined).map(({ id }) => id),
    history: history ?? {},
  });
  return { ...laidOut, view, events, marked };
};
