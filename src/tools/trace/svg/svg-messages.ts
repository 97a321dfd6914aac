import type { TraceEvent } from "../../../model/index.ts";
import { displayWidth } from "../text/text-line.ts";
import { eventText } from "../view/event-text.ts";
import { isLie, textWithLie } from "../view/lies.ts";
import { LABEL_WIDTH } from "../view/message-text.ts";
import { shorterLabels } from "../view/shorter-labels.ts";
import { arrowLabel } from "./arrow-labels.ts";
import type { Shape } from "./markup.ts";
import { samplePoints } from "./occupancy-grid.ts";
import { CHARACTER_WIDTH, LOST_SHARE } from "./svg-layout.ts";
import { numberBeside, positionOf, RADIUS, type Scene, TEXT_LENGTH_MAX } from "./svg-scene.ts";
import {
  arrowHead,
  cross,
  type LabelParts,
  labelWithBackground,
  line,
  type Point,
  path,
  pointBefore,
  px,
} from "./svg-shapes.ts";

/** A message's arrow and its label. */
export interface Arrow {
  readonly lines: readonly Shape[];
  readonly label: LabelParts | null;
}

/** A message from a node to itself: a shallow arc below the lane, clear of the labels. */
const selfArrow = (from: Point, to: Point): Shape =>
  path(from, `Q${px((from.x + to.x) / 2)} ${px(from.y + 26)} ${px(to.x - 4)} ${px(to.y + 7)}`, {
    class: "s-message",
    fill: "none",
    "stroke-width": 1.4,
  });

/** The arrow of a lost message ends with a cross, partway to the receiver. */
const lostArrow = (event: TraceEvent, from: Point, to: Point, scene: Scene): Arrow => {
  const end = { x: from.x + LOST_SHARE * (to.x - from.x), y: from.y + LOST_SHARE * (to.y - from.y) };
  const number = numberBeside(event, { x: end.x + 10, y: end.y + 4 }, scene);
  return {
    lines: [line(from, end, "loss", { "stroke-width": 1.6 }), cross(end, 6, "loss"), ...number],
    label: arrowLabel(from, end, eventText(event, scene.view, TEXT_LENGTH_MAX), "loss", scene.occupied),
  };
};

/** The arrow is dashed if the message is forged or its send is unknown, and double if it is a duplicate. */
const arrowLines = (from: Point, to: Point, isSent: boolean, isCopy: boolean): readonly Shape[] => {
  const tip = pointBefore(from, to, RADIUS + 1);
  const back = pointBefore(from, to, RADIUS + 8);
  const dashes = isSent ? {} : { "stroke-dasharray": "5 4" };
  const outer = line(from, back, "message", { "stroke-width": isCopy ? 4.5 : 1.6, ...dashes });
  return [
    outer,
    ...(isCopy ? [line(from, back, "paper", { "stroke-width": 1.5 })] : []),
    arrowHead(from, tip, "message"),
  ];
};

/** The arrow of a delivery or a drop. It is empty if the trace does not name the sender. */
export const messageArrow = (event: TraceEvent, scene: Scene): Arrow => {
  const { view, layout, duplicates } = scene;
  const send = view.sendOf(event);
  const sender = send?.node ?? event.peer;
  if (sender === undefined || event.node === undefined) return { lines: [], label: null };
  const to = positionOf(event, scene);
  const isSent = send?.kind === "send";
  const from = { x: send === undefined ? to.x - 40 : layout.x(send), y: layout.y(sender) };
  if (event.kind === "drop") return lostArrow(event, from, to, scene);
  if (sender === event.node) return { lines: isSent ? [selfArrow(from, to)] : [], label: null };
  const isCopy = duplicates.has(event.id);
  const origin = send === undefined ? "of unknown origin: " : isSent ? "" : "forged: ";
  const label = `${origin}${isCopy ? "copy: " : ""}${textWithLie(event, view, TEXT_LENGTH_MAX)}`;
  const colour = isLie(event, view) ? "loss" : "message";
  return { lines: arrowLines(from, to, isSent, isCopy), label: arrowLabel(from, to, label, colour, scene.occupied) };
};

/** A dashed stub for a message whose delivery or loss is not in the diagram. */
export const unlandedArrow = (event: TraceEvent, scene: Scene): Arrow => {
  const { node, peer } = event;
  if (node === undefined || peer === undefined || node === peer) return { lines: [], label: null };
  const from = positionOf(event, scene);
  const to = { x: from.x + 30, y: from.y + (scene.layout.y(peer) > from.y ? 44 : -44) };
  const lines = [line(from, to, "message", { "stroke-width": 1.6, "stroke-dasharray": "3 3" })];
  for (const form of shorterLabels(textWithLie(event, scene.view, LABEL_WIDTH))) {
    const width = displayWidth(form) * CHARACTER_WIDTH;
    const beyond = to.y + (to.y > from.y ? 14 : -14);
    const starts = [
      { x: to.x + 3, y: to.y },
      { x: to.x - width / 2, y: beyond },
      { x: to.x - 12 - width, y: to.y },
    ];
    for (const start of starts) {
      const points = samplePoints(start, { x: start.x + width, y: start.y });
      const isInside = start.x >= scene.layout.marginLeft && start.x + width <= scene.layout.end + 24;
      if (!isInside || !scene.occupied.isFree(points)) continue;
      scene.occupied.occupy(points);
      return { lines, label: labelWithBackground({ x: start.x, y: start.y + 4 }, form, 11, "faint", "start") };
    }
  }
  return { lines, label: null };
};
