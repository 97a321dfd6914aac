/*
 * SVG primitives and colours. Each kind of event has its own marker shape, so colour is never the only cue. The light
 * and the dark palette each include a background, so that text has enough contrast on any page.
 */

import { displayWidth } from "../text/text-line.ts";
import { type Attributes, type Shape, shape } from "./markup.ts";

/** The colour roles. Each has a CSS class for fills (`f-`) and one for strokes (`s-`). */
export type Colour = "paper" | "lane" | "text" | "faint" | "message" | "loss" | "timer" | "return" | "fault" | "call";

export const light: { readonly [Name in Colour]: string } = {
  paper: "#ffffff",
  lane: "#8c95a3",
  text: "#1b2430",
  faint: "#5c6675",
  message: "#1f5fbf",
  loss: "#c0262d",
  timer: "#8a5a00",
  return: "#1a7f37",
  fault: "#7a3fd0",
  call: "#1b2430",
};

export const dark: typeof light = {
  paper: "#14181f",
  lane: "#7d8899",
  text: "#e6ebf2",
  faint: "#a3adbb",
  message: "#79b0ff",
  loss: "#ff8086",
  timer: "#e3b341",
  return: "#56d364",
  fault: "#c79bff",
  call: "#e6ebf2",
};

const rules = (colours: typeof light): string =>
  Object.entries(colours)
    .map(([role, colour]) => `.quorate .f-${role}{fill:${colour}}.quorate .s-${role}{stroke:${colour}}`)
    .join("");

/** The style sheet. Its rules are scoped to the diagram, so that they do not affect a page that embeds it. */
export const style: Shape = shape("style", {}, `${rules(light)}@media (prefers-color-scheme:dark){${rules(dark)}}`);

/** Formats a coordinate with one decimal, which keeps the output small and identical across platforms. */
export const px = (value: number): string => `${Math.round(value * 10) / 10}`;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export const text = (at: Point, content: string, role: Colour, more: Attributes): Shape =>
  shape("text", { x: px(at.x), y: px(at.y), class: `f-${role}`, ...more }, content);

/** A path that starts at a point and continues with the SVG path commands in `steps`. */
export const path = (at: Point, steps: string, more: Attributes): Shape =>
  shape("path", { d: `M${px(at.x)} ${px(at.y)}${steps}`, ...more });

export const line = (from: Point, to: Point, role: Colour, more: Attributes = {}): Shape =>
  shape("line", { x1: px(from.x), y1: px(from.y), x2: px(to.x), y2: px(to.y), class: `s-${role}`, ...more });

export const circle = (at: Point, r: number, more: Attributes): Shape =>
  shape("circle", { cx: px(at.x), cy: px(at.y), r, ...more });

export const patch = (at: Point, width: number, height: number, role: Colour, opacity: number): Shape =>
  shape("rect", {
    x: px(at.x),
    y: px(at.y),
    width: px(width),
    height: px(height),
    class: `f-${role}`,
    "fill-opacity": opacity,
  });

/** The marker of a lost message or a crash. */
export const cross = (at: Point, size: number, role: Colour): Shape =>
  path(at, `m${-size} ${-size}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}`, {
    class: `s-${role}`,
    "stroke-width": 3,
    fill: "none",
  });

/** A hatched box, which stays recognizable without colour. */
export const hatch = (x: number, y: number, width: number, height: number, role: Colour): readonly Shape[] => {
  let strokes = "";
  for (let at = 0; at + height <= width; at += 9) strokes += `M${px(x + at)} ${px(y + height)}l${height} ${-height}`;
  const paint = { class: `s-${role}`, "stroke-width": 1, "stroke-opacity": 0.75 };
  return [patch({ x, y }, width, height, role, 0.13), shape("path", { d: strokes, ...paint })];
};

/** The unit vector from one point to another, and their distance. */
export const direction = (
  from: Point,
  to: Point,
): { readonly cos: number; readonly sin: number; readonly length: number } => {
  const length = Math.max(1, Math.sqrt((to.x - from.x) * (to.x - from.x) + (to.y - from.y) * (to.y - from.y)));
  return { cos: (to.x - from.x) / length, sin: (to.y - from.y) / length, length };
};

/** The point on the line from `from` to `to` that lies `distance` before `to`. */
export const pointBefore = (from: Point, to: Point, distance: number): Point => {
  const { cos, sin } = direction(from, to);
  return { x: to.x - distance * cos, y: to.y - distance * sin };
};

/** A filled arrow head whose tip is at `to`. */
export const arrowHead = (from: Point, to: Point, role: Colour): Shape => {
  const { cos, sin } = direction(from, to);
  const back = { x: to.x - 10 * cos, y: to.y - 10 * sin };
  const side = (by: number): string => `L${px(back.x - by * sin)} ${px(back.y + by * cos)}`;
  return shape("path", { d: `M${px(to.x)} ${px(to.y)}${side(4.5)}${side(-4.5)}Z`, class: `f-${role}` });
};

/** A label's text and its background, which hides the lines behind it. They are drawn in separate layers. */
export interface LabelParts {
  readonly background: Shape;
  readonly text: Shape;
}

/** A label whose baseline starts at, or is centred on, a point. */
export const labelWithBackground = (
  at: Point,
  content: string,
  size: number,
  role: Colour,
  anchor: "start" | "middle",
): LabelParts => {
  const width = displayWidth(content) * size * 0.54;
  const left = anchor === "start" ? at.x : at.x - width / 2;
  return {
    background: patch({ x: left - 1, y: at.y - 0.8 * size }, width + 2, size, "paper", 0.8),
    text: text(at, content, role, { "font-size": size, ...(anchor === "middle" && { "text-anchor": anchor }) }),
  };
};
