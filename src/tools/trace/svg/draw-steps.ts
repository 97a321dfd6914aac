// What a file adds to the studio's picture, in which a click would show it: step numbers, tooltips, and the events
// that belong to no process.
import type { EventId, TraceEvent } from "../../../model/index.ts";
import { abridged } from "../diagram/abridged.ts";
import { axisHeight } from "../diagram/lanes.ts";
import type { Font } from "../diagram/pen.ts";
import { arrowOf, type Picture } from "../diagram/picture.ts";
import { xOf } from "../diagram/viewport.ts";
import { outcomes } from "../scene/scene.ts";
import { countedAs } from "../view/counted-events.ts";
import { eventText, oneLine } from "../view/event-text.ts";
import type { SelectedScene } from "./lay-out-selection.ts";
import type { SvgPen } from "./svg-pen.ts";

type Point = readonly [x: number, y: number];

const numberFont: Font = { sizePixels: 9.5, weight: 600 };
/** In pixels: from an event to its number, which lies outside the ring of a violation. */
const numberDistance = 12;
const tooltipRadius = 9;
const tooltipValueLengthMax = 200;
const dividerLengthMax = 90;

/** The number of each event that counts towards the length of a counterexample. */
const stepNumbersOf = (events: readonly TraceEvent[]): ReadonlyMap<EventId, number> =>
  new Map(events.filter((event) => countedAs(event) !== undefined).map(({ id }, at) => [id, at + 1]));

/** Where the arrows of lost messages end. */
const crossesOf = (picture: Picture): ReadonlyMap<EventId, Point> => {
  const { end, outcome } = picture.scene.messages;
  const crosses = new Map<EventId, Point>();
  for (const [row, id] of end.entries()) {
    const arrow = outcome[row] === outcomes.dropped ? arrowOf(picture, row) : null;
    if (arrow !== null) crosses.set(id, [arrow[2], arrow[3]]);
  }
  return crosses;
};

const pointOf = (event: TraceEvent, { viewport, lanes }: Picture, { positionOf }: SelectedScene): Point => {
  const at = positionOf(event.id);
  if (event.node !== undefined) return [xOf(viewport, at), lanes.processes.get(event.node)!];
  // A note of a summary stands for events that have no column.
  return [xOf(viewport, event.kind === "note" ? at + 0.4 : at), axisHeight + tooltipRadius];
};

/** The numbers beside one place. Several messages may be lost at the same place. */
interface NumberTag {
  readonly x: number;
  readonly y: number;
  readonly numbers: readonly number[];
}

const drawNumbers = (pen: SvgPen, { x, y, numbers }: NumberTag): void => {
  const text = numbers.join(", ");
  const width = pen.widthOf(text, numberFont) + 6;
  const left = x + numberDistance;
  pen.ink(pen.palette.shade).bar(left, left + width, y, 13);
  pen.ink(pen.palette.text).text(text, left + 3, y, numberFont);
  pen.keepClear(left + width / 2, y, width);
};

/** Draws an event that belongs to no process as a line across all lanes. */
const drawDivider = (pen: SvgPen, { lanes }: Picture, x: number, text: string): void => {
  const colour = pen.palette.faint;
  pen.ink(colour, 1, 0.7).line([x, axisHeight, x, lanes.historyTop], [2, 4]);
  const rows = [axisHeight + 8, lanes.historyTop - 10, axisHeight + 24, lanes.historyTop - 26];
  pen.label({
    texts: [dividerLengthMax, dividerLengthMax / 3].map((length) => abridged(text, length)),
    places: rows.map((y) => [x, y]),
    colour,
    rank: 2,
    style: "italic",
    isLeft: true,
  });
};

const tooltipOf = (event: TraceEvent, { view }: SelectedScene): string => {
  const where = event.node === undefined ? "" : `${oneLine(view.nameOf(event.node))}: `;
  return `${where}${event.kind} ${eventText(event, view, tooltipValueLengthMax)} (event ${event.id}, ${event.at} ms)`;
};

const visibleEvents = (picture: Picture, selected: SelectedScene): readonly (readonly [TraceEvent, Point])[] => {
  const { namesWidth, width } = picture.viewport;
  const crosses = crossesOf(picture);
  return selected.events
    .map((event) => [event, crosses.get(event.id) ?? pointOf(event, picture, selected)] as const)
    .filter(([, [x]]) => x >= namesWidth && x < width);
};

export const drawSteps = (pen: SvgPen, picture: Picture, selected: SelectedScene): void => {
  const numbers = stepNumbersOf(selected.events);
  const tags = new Map<string, NumberTag>();
  for (const [event, [x, y]] of visibleEvents(picture, selected)) {
    const number = numbers.get(event.id);
    if (event.node === undefined) {
      const text = eventText(event, selected.view, dividerLengthMax);
      drawDivider(pen, picture, x, number === undefined ? text : `(${number}) ${text}`);
    } else if (number !== undefined) {
      const place = `${selected.positionOf(event.id)} ${y}`;
      const before = tags.get(place);
      tags.set(place, { x: Math.max(x, before?.x ?? x), y, numbers: [...(before?.numbers ?? []), number] });
    }
  }
  for (const tag of tags.values()) drawNumbers(pen, tag);
};

/** A step and the messages that it sends share a point, so the step's tooltip is drawn last, on top of theirs. */
export const drawTooltips = (pen: SvgPen, picture: Picture, selected: SelectedScene): void => {
  for (const [event, [x, y]] of visibleEvents(picture, selected).toReversed())
    pen.tooltip(x, y, tooltipRadius, tooltipOf(event, selected));
};
