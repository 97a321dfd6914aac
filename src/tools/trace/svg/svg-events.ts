import type { TraceEvent } from "../../../model/index.ts";
import { eventText, oneLine } from "../view/event-text.ts";
import { isForgery } from "../view/trace-view.ts";
import { type Shape, shape } from "./markup.ts";
import { LABEL_ABOVE, LABEL_BELOW, MARGIN_TOP } from "./svg-layout.ts";
import { colourOf, numberBeside, positionOf, RADIUS, type Scene, TEXT_LENGTH_MAX } from "./svg-scene.ts";
import {
  type Colour,
  circle,
  cross,
  type LabelParts,
  labelWithBackground,
  line,
  type Point,
  path,
  text,
} from "./svg-shapes.ts";

const polygon = (at: Point, corners: string, role: Colour, hollow = false): Shape =>
  path(at, `${corners}z`, hollow ? { class: `f-paper s-${role}`, "stroke-width": 1.8 } : { class: `f-${role}` });

/** The marker of an event on its lane, with its step number, if any, inside or beside it. */
const marker = (event: TraceEvent, scene: Scene): readonly Shape[] => {
  const at = positionOf(event, scene);
  const beside = numberBeside(event, { x: at.x + 9, y: at.y + 15 }, scene);
  const number = scene.numbers.get(event.id);
  const font = { "text-anchor": "middle", "font-size": 9.5, "font-weight": 600 };
  const inside = number === undefined ? [] : [text({ x: at.x, y: at.y + 3.5 }, `${number}`, "paper", font)];
  switch (event.kind) {
    case "send":
      return [circle(at, 3, { class: "f-message" })];
    case "deliver":
      return [circle(at, RADIUS, { class: "f-message" }), ...inside];
    case "drop":
      return [];
    case "timer":
      return [polygon({ x: at.x, y: at.y - 11 }, "l11 11l-11 11l-11 -11", "timer"), ...inside];
    case "call":
      return [polygon({ x: at.x - 8, y: at.y - 8 }, "h16v16h-16", "call"), ...inside];
    case "answer":
      return [polygon({ x: at.x - 7, y: at.y - 7 }, "h14v14h-14", "call", true)];
    case "crash":
      return [cross(at, 8, "loss"), ...beside];
    case "recover":
      return [polygon({ x: at.x, y: at.y - 11 }, "l11 18h-22", "return"), ...beside];
    case "pause":
      return [path({ x: at.x - 3, y: at.y - 9 }, "v18m6 -18v18", { class: "s-timer", "stroke-width": 3 }), ...beside];
    case "fault":
      return [polygon({ x: at.x, y: at.y + 10 }, "l-10 -17h20", "fault"), ...beside];
    default:
      return [circle(at, 4, { class: "f-paper s-call", "stroke-width": 1.5 })];
  }
};

/** The label next to an event. */
export const eventLabel = (event: TraceEvent, scene: Scene): LabelParts | null => {
  const label = isLandedForgery(event, scene) ? undefined : scene.layout.labels.get(event.id);
  if (label === undefined) return null;
  const { x } = positionOf(event, scene);
  const number = scene.numbers.get(event.id);
  if (event.node === undefined) {
    const caption = number === undefined ? label.text : `(${number}) ${label.text}`;
    return labelWithBackground({ x: x + 4, y: MARGIN_TOP - 32 }, caption, 11, "fault", "start");
  }
  const y = scene.layout.y(event.node) + (label.level === "above" ? LABEL_ABOVE : LABEL_BELOW);
  return labelWithBackground({ x: x - 6, y }, label.text, 11, colourOf(event), "start");
};

/** A forged message that arrives is drawn only as an arrow, since the apparent sender took no step. */
const isLandedForgery = (event: TraceEvent, { landed }: Scene): boolean => isForgery(event) && landed.has(event.id);

const titleOf = (event: TraceEvent, { view }: Scene): Shape => {
  const where = event.node === undefined ? "" : `${oneLine(view.nameOf(event.node))}: `;
  const what = `${event.kind} ${eventText(event, view, TEXT_LENGTH_MAX)} (event ${event.id}, ${event.at} ms)`;
  return shape("title", {}, where + what);
};

/** The marker of an event, with a tooltip, and with a ring if the event is marked. */
export const eventShape = (event: TraceEvent, scene: Scene): readonly Shape[] => {
  const { layout, marked } = scene;
  if (isLandedForgery(event, scene)) return [];
  const x = layout.x(event);
  if (event.node === undefined) {
    const bar = line({ x, y: MARGIN_TOP - 26 }, { x, y: layout.height - 66 }, "fault", { "stroke-dasharray": "6 4" });
    return [shape("g", {}, titleOf(event, scene), bar)];
  }
  const at = positionOf(event, scene);
  const ring = circle(at, 15, { class: "s-loss", fill: "none", "stroke-width": 2 });
  return [shape("g", {}, titleOf(event, scene), ...(marked.has(event.id) ? [ring] : []), ...marker(event, scene))];
};
