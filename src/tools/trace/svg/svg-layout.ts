/*
 * Lays out a space-time diagram: one lane per node, with time running to the right. Time is not to scale, because a run
 * is mostly idle. The gap between two instants is proportional to their distance, but clamped to a range. Events are
 * placed in trace order, each as far left as possible: after its cause, after the previous event on its lane, and where
 * its label does not overlap an earlier one.
 */
import type { EventId, NodeId, TraceEvent } from "../../../model/index.ts";
import { displayWidth, truncate } from "../text/text-line.ts";
import { eventText } from "../view/event-text.ts";
import { textWithLie } from "../view/lies.ts";
import { LABEL_WIDTH } from "../view/message-text.ts";
import type { TraceView } from "../view/trace-view.ts";

/** All lengths are in pixels. */
const LANE_GAP: number = 124;
export const MARGIN_TOP: number = 76;
const GAP_MIN = 30;
const GAP_MAX = 160;
/** Minimum horizontal extent of an arrow, which leaves room for its label: a base plus an amount per lane crossed. */
const ARROW_WIDTH_MIN = 46;
const ARROW_WIDTH_PER_LANE = 40;
/** How much longer an arrow is than its label, so that the label can move away from where arrows cross. */
const ARROW_SLACK = 170;
/** The arrow of a lost message covers this fraction of the distance to the receiver. */
export const LOST_SHARE = 0.6;
const STEP_GAP = 30;
export const CHARACTER_WIDTH = 6.2;
/** Offsets from a lane to the baselines of its upper and lower labels. */
export const LABEL_ABOVE = -20;
export const LABEL_BELOW = 30;
const LABEL_CHARACTERS_MAX = LABEL_WIDTH;
/** Maximum label length of an event that spans all lanes. */
const BAND_CHARACTERS_MAX = 90;
/** Total width of the gaps between instants before they are clamped. */
const SCALE_WIDTH = 900;

/** The text next to an event. Labels go above or below the lane, so that neighbours do not overlap. */
export interface Label {
  readonly text: string;
  readonly level: "above" | "below";
}

/** The x coordinate at which the events of the instant `at` start. */
export interface Tick {
  readonly at: number;
  readonly x: number;
}

/** The coordinates of all lanes, events and labels. */
export interface SvgLayout {
  readonly x: (event: TraceEvent) => number;
  readonly y: (node: NodeId) => number;
  readonly labels: ReadonlyMap<EventId, Label>;
  readonly ticks: readonly Tick[];
  readonly marginLeft: number;
  readonly end: number;
  readonly height: number;
}

/** Whether an event has a label at its lane. Messages are labelled along their arrows instead. */
const isLabelled = ({ kind }: TraceEvent): boolean => kind !== "send" && kind !== "deliver" && kind !== "drop";

/** Assigns x coordinates to events, in trace order. */
class EventPlacer {
  readonly places = new Map<EventId, number>();
  readonly labels = new Map<EventId, Label>();
  readonly ticks: Tick[] = [];
  readonly #view: TraceView;
  readonly #scale: number;
  readonly #lastOnLane = new Map<NodeId, { x: number; event: TraceEvent }>();
  readonly #labelEnds = new Map<string, number>();
  readonly #fitsLabels: boolean;
  #at: number | undefined;
  #start: number;
  #furthest: number;

  constructor(view: TraceView, drawn: readonly TraceEvent[], marginLeft: number, fitsLabels: boolean) {
    this.#fitsLabels = fitsLabels;
    this.#view = view;
    this.#start = marginLeft;
    this.#furthest = marginLeft;
    const times = drawn.map(({ at }) => at);
    const span =
      times.reduce((most, at) => Math.max(most, at), 0) - times.reduce((least, at) => Math.min(least, at), 0);
    this.#scale = span > 0 ? SCALE_WIDTH / span : 0;
  }

  get end(): number {
    return [...this.#labelEnds.values()].reduce((end, x) => Math.max(end, x), this.#furthest);
  }

  add(event: TraceEvent): void {
    if (event.at !== this.#at) this.#startInstant(event.at);
    const { node } = event;
    const last = node === undefined ? undefined : this.#lastOnLane.get(node);
    const cause = event.cause === undefined ? undefined : this.places.get(event.cause);
    let x = Math.max(this.#start, cause === undefined ? 0 : cause + this.#distanceFromCause(event));
    // Messages that a node sends at the same instant start from one point.
    const isFan = last?.event.kind === "send" && event.kind === "send" && last.event.at === event.at;
    if (last !== undefined) x = Math.max(x, isFan ? last.x : last.x + STEP_GAP);
    if (isLabelled(event)) x = this.#addLabel(event, x);
    this.places.set(event.id, x);
    if (node !== undefined && event.kind !== "drop") this.#lastOnLane.set(node, { x, event });
    this.#furthest = Math.max(this.#furthest, x);
  }

  /** Minimum horizontal distance between an event and its cause. */
  #distanceFromCause(event: TraceEvent): number {
    const { kind, node, peer } = event;
    if ((kind !== "deliver" && kind !== "drop") || node === peer) return STEP_GAP / 2;
    const lanes = this.#view.header.nodes.map(({ id }) => id);
    const crossed = Math.abs(lanes.indexOf(node ?? 0) - lanes.indexOf(peer ?? 0));
    const width = ARROW_WIDTH_MIN + ARROW_WIDTH_PER_LANE * crossed;
    if (!this.#fitsLabels) return width;
    const length =
      (displayWidth(textWithLie(event, this.#view, LABEL_WIDTH)) * CHARACTER_WIDTH + ARROW_SLACK) /
      (kind === "drop" ? LOST_SHARE : 1);
    const height = crossed * LANE_GAP;
    return Math.max(width, Math.sqrt(Math.max(0, length * length - height * height)));
  }

  #startInstant(at: number): void {
    const gap = this.#at === undefined ? GAP_MIN : Math.abs(at - this.#at) * this.#scale;
    this.#start = this.#furthest + Math.min(GAP_MAX, Math.max(GAP_MIN, gap));
    this.#furthest = this.#start;
    this.#at = at;
    this.ticks.push({ at, x: this.#start });
  }

  /**
   * Places a label above or below the lane. Returns the event's x coordinate, which moves right if both sides are
   * taken.
   */
  #addLabel(event: TraceEvent, x: number): number {
    const most = event.node === undefined ? BAND_CHARACTERS_MAX : LABEL_CHARACTERS_MAX;
    const text = truncate(eventText(event, this.#view, most).replace(/^(?:request|indication) /, ""), most);
    const endOf = (level: Label["level"]): number => this.#labelEnds.get(`${event.node ?? ""} ${level}`) ?? 0;
    const level =
      event.node === undefined || endOf("above") <= x || endOf("above") <= endOf("below") ? "above" : "below";
    const place = Math.max(x, endOf(level));
    this.labels.set(event.id, { text, level });
    this.#labelEnds.set(`${event.node ?? ""} ${level}`, place + (displayWidth(text) + 1) * CHARACTER_WIDTH);
    return place;
  }
}

/** Lays out the given events, which must be in trace order. With `fitsLabels`, each arrow is as long as its label. */
export const layoutSvg = (view: TraceView, drawn: readonly TraceEvent[], fitsLabels = false): SvgLayout => {
  const names = view.header.nodes.map(({ name }) => Math.min(LABEL_CHARACTERS_MAX, displayWidth(name)));
  const marginLeft = 36 + 8 * Math.max(2, ...names);
  const placer = new EventPlacer(view, drawn, marginLeft, fitsLabels);
  for (const event of drawn) placer.add(event);
  const lanes = new Map(view.header.nodes.map(({ id }, lane): [NodeId, number] => [id, MARGIN_TOP + lane * LANE_GAP]));
  return {
    x: ({ id }) => placer.places.get(id) ?? marginLeft,
    y: (node) => lanes.get(node) ?? MARGIN_TOP,
    labels: placer.labels,
    ticks: placer.ticks,
    marginLeft,
    end: placer.end + GAP_MIN,
    height: MARGIN_TOP + Math.max(1, lanes.size) * LANE_GAP,
  };
};
