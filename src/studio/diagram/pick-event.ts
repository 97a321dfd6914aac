import type { NodeId } from "../../model/index.ts";
import {
  arrowOf,
  type Picture,
  type Segment,
  visibleMessages,
  visiblePoints,
} from "../../tools/trace/diagram/picture.ts";
import { xOf } from "../../tools/trace/diagram/viewport.ts";
import { outcomes } from "../../tools/trace/scene/scene.ts";
import type { EditablePicture } from "./draw-frame.ts";
import { type Entry, messageEntry, pointEntry } from "./entries.ts";

const far = Number.POSITIVE_INFINITY;

/** The nearest item that is less than `reach` pixels away. */
const nearest = (items: Iterable<number>, reach: number, distanceOf: (item: number) => number): number | null => {
  let best: number | null = null;
  let least = reach;
  for (const item of items) {
    const distance = distanceOf(item);
    if (distance < least) {
      best = item;
      least = distance;
    }
  }
  return best;
};

const distanceTo = (segment: Segment | null, x: number, y: number): number => {
  if (segment === null) return far;
  const [fromX, fromY, toX, toY] = segment;
  const width = toX - fromX;
  const height = toY - fromY;
  const share = Math.min(1, Math.max(0, ((x - fromX) * width + (y - fromY) * height) / (width ** 2 + height ** 2)));
  return Math.hypot(fromX + share * width - x, fromY + share * height - y);
};

/** What is drawn closest to a point, or null. Symbols come before arrows. */
export const pickEvent = (picture: Picture, x: number, y: number): Entry | null => {
  const { scene, lanes, viewport } = picture;
  const { at, node } = scene.points;
  const point = nearest(visiblePoints(picture), 9, (row) =>
    Math.hypot(xOf(viewport, at[row]!) - x, (lanes.processes.get(node[row]!) ?? far) - y),
  );
  if (point !== null) return pointEntry(scene, point);
  const message = nearest(visibleMessages(picture) ?? [], 14, (row) => distanceTo(arrowOf(picture, row), x, y));
  return message === null ? null : messageEntry(scene, message);
};

/** The delivered message whose arrow head is at a point, as its row; null if there is none. */
export const pickHead = (picture: Picture, x: number, y: number): number | null =>
  nearest(visibleMessages(picture) ?? [], 11, (row) => {
    const arrow = picture.scene.messages.outcome[row] === outcomes.delivered ? arrowOf(picture, row) : null;
    return arrow === null ? far : Math.hypot(arrow[2] - x, arrow[3] - y);
  });

/** The process on whose lane the cut passes near a point; null if there is none. */
export const pickCut = (
  { lanes: { processes }, viewport, cut }: EditablePicture,
  x: number,
  y: number,
): NodeId | null =>
  nearest(processes.keys(), 16, (node) =>
    Math.hypot(xOf(viewport, cut?.get(node) ?? far) - x, processes.get(node)! - y),
  );

/** The process whose lane is at a height; null if there is none. */
export const pickLane = ({ lanes: { processes } }: Picture, y: number): NodeId | null =>
  nearest(processes.keys(), 26, (node) => Math.abs(processes.get(node)! - y));
