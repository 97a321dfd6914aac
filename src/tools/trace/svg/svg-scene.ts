import type { EventId, Trace, TraceEvent, TraceKind } from "../../../model/index.ts";
import { displayWidth } from "../text/text-line.ts";
import { countedAs } from "../view/counted-events.ts";
import { kindsDrawn } from "../view/diagram-kinds.ts";
import { selectedEvents } from "../view/diagram-rows.ts";
import { type TraceView, viewOf } from "../view/trace-view.ts";
import type { Shape } from "./markup.ts";
import { OccupancyGrid, samplePoints } from "./occupancy-grid.ts";
import { CHARACTER_WIDTH, LABEL_ABOVE, LABEL_BELOW, layoutSvg, type SvgLayout } from "./svg-layout.ts";
import { type Colour, type Point, text } from "./svg-shapes.ts";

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

/** The selected events and their layout, shared by all drawing functions. */
export interface Scene {
  readonly view: TraceView;
  readonly drawn: readonly TraceEvent[];
  readonly layout: SvgLayout;
  readonly marked: ReadonlySet<EventId>;
  readonly numbers: ReadonlyMap<EventId, number>;
  /** The sends whose delivery or loss is drawn. */
  readonly landed: ReadonlySet<EventId>;
  /** The deliveries of duplicates. */
  readonly duplicates: ReadonlySet<EventId>;
  /** Number of selected events, including those beyond `SVG_EVENTS_MAX`. */
  readonly count: number;
  /** The space that markers and labels occupy. Arrow labels must avoid it. */
  readonly occupied: OccupancyGrid;
}

/** Maximum characters per value in an event's text. */
export const TEXT_LENGTH_MAX: number = 200;

/** Radius of the marker of a delivery. */
export const RADIUS: number = 8;

const duplicatesAmong = (drawn: readonly TraceEvent[]): ReadonlySet<EventId> => {
  const delivered = new Set<EventId>();
  const duplicates = new Set<EventId>();
  for (const { kind, cause, id } of drawn) {
    if (kind !== "deliver" || cause === undefined) continue;
    if (delivered.has(cause)) duplicates.add(id);
    delivered.add(cause);
  }
  return duplicates;
};

const occupancyOf = (drawn: readonly TraceEvent[], layout: SvgLayout): OccupancyGrid => {
  const occupied = new OccupancyGrid();
  for (const event of drawn) {
    const [x, y] = [layout.x(event), layout.y(event.node ?? 0)];
    if (event.node === undefined || event.kind === "drop") continue;
    occupied.occupy([{ x, y }]);
    const label = layout.labels.get(event.id);
    if (label === undefined) continue;
    const middle = y + (label.level === "above" ? LABEL_ABOVE : LABEL_BELOW) - 4;
    occupied.occupy(
      samplePoints({ x: x - 6, y: middle }, { x: x - 6 + displayWidth(label.text) * CHARACTER_WIDTH, y: middle }),
    );
  }
  return occupied;
};

/** Selects, lays out and numbers the events to draw. */
export const sceneOf = (
  trace: Trace,
  { only, marked = new Set(), kinds = kindsDrawn }: SvgOptions,
  fitsLabels = false,
): Scene => {
  const view = viewOf(trace);
  const chosen = selectedEvents(view, { kinds, only, marked });
  const landing = new Set(chosen.flatMap((event) => view.sendOf(event)?.id ?? []));
  // A partial diagram omits the sends whose delivery or loss it does not show.
  const isUnlandedSend = ({ id, kind }: TraceEvent): boolean => kind === "send" && !landing.has(id) && !marked.has(id);
  const selected = only === undefined ? chosen : chosen.filter((event) => !isUnlandedSend(event));
  const drawn = selected.slice(0, SVG_EVENTS_MAX);
  const layout = layoutSvg(view, drawn, fitsLabels);
  const counted = drawn.filter((event) => countedAs(event) !== undefined);
  return {
    view,
    drawn,
    layout,
    occupied: occupancyOf(drawn, layout),
    marked,
    numbers: new Map(counted.map(({ id }, index) => [id, index + 1])),
    landed: new Set(drawn.flatMap((event) => view.sendOf(event)?.id ?? [])),
    duplicates: duplicatesAmong(drawn),
    count: selected.length,
  };
};

/** The colour of an event. */
export const colourOf = ({ kind }: TraceEvent): Colour => {
  switch (kind) {
    case "deliver":
    case "send":
      return "message";
    case "drop":
    case "crash":
      return "loss";
    case "timer":
    case "pause":
      return "timer";
    case "recover":
      return "return";
    case "fault":
      return "fault";
    default:
      return "call";
  }
};

/** The position of an event's marker. */
export const positionOf = (event: TraceEvent, { layout }: Scene): Point => ({
  x: layout.x(event),
  y: layout.y(event.node ?? 0),
});

/** An event's step number as text, for markers that are too small to contain it. Empty if it has no number. */
export const numberBeside = (event: TraceEvent, at: Point, { numbers }: Scene): readonly Shape[] => {
  const number = numbers.get(event.id);
  return number === undefined ? [] : [text(at, `${number}`, "faint", { "font-size": 10 })];
};
