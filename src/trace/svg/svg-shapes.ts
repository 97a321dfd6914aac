/*
 * SVG primitives and colours. Each kind of event has its own marker shape, so colour is never the only cue. The light
 * and the dark palette each include a background, so that text has enough contrast on any page.
 */

import { cutTo, displayWidth } from "../text/text-line.ts";
import { alongText, type Room } from "./svg-room.ts";

/** The colour roles. Each has a CSS class for fills (`f-`) and one for strokes (`s-`). */
export type Ink = "paper" | "lane" | "text" | "faint" | "message" | "loss" | "timer" | "return" | "fault" | "call";

export const light: { readonly [Name in Ink]: string } = {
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
    .map(([ink, colour]) => `.quorate .f-${ink}{fill:${colour}}.quorate .s-${ink}{stroke:${colour}}`)
    .join("");

/** The style sheet. Its rules are scoped to the diagram, so that they do not affect a page that embeds it. */
export const style: string = `<style>${rules(light)}@media (prefers-color-scheme:dark){${rules(dark)}}</style>`;

/** Escapes text for XML. `oneLine` has already escaped the characters that XML forbids, except U+FFFE and U+FFFF. */
export const xml = (text: string): string =>
  text
    .replace(/[\ufffe\uffff]/g, "\ufffd")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");

/** Formats a coordinate with one decimal, which keeps the output small and identical across platforms. */
export const px = (value: number): string => `${Math.round(value * 10) / 10}`;

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A text element. `attributes` must be empty or start with a space. */
export const text = (at: Point, words: string, ink: Ink, more = ""): string =>
  `<text x="${px(at.x)}" y="${px(at.y)}" class="f-${ink}"${more}>${xml(words)}</text>`;

/** A path that starts at a point and continues with the SVG path commands in `steps`. */
export const path = (at: Point, steps: string, more: string): string =>
  `<path d="M${px(at.x)} ${px(at.y)}${steps}" ${more}/>`;

export const line = (from: Point, to: Point, ink: Ink, more = ""): string =>
  `<line x1="${px(from.x)}" y1="${px(from.y)}" x2="${px(to.x)}" y2="${px(to.y)}" class="s-${ink}"${more}/>`;

/** The marker of a lost message or a crash. */
export const cross = (at: Point, size: number, ink: Ink): string =>
  path(
    at,
    `m${-size} ${-size}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}`,
    `class="s-${ink}" stroke-width="3" fill="none"`,
  );

/** A hatched box, which stays recognizable without colour. */
export const hatch = (x: number, y: number, width: number, height: number, ink: Ink): string => {
  let strokes = "";
  for (let at = 0; at + height <= width; at += 9) strokes += `M${px(x + at)} ${px(y + height)}l${height} ${-height}`;
  return `<rect x="${px(x)}" y="${px(y)}" width="${px(width)}" height="${height}" class="f-${ink}" fill-opacity="0.13"/><path d="${strokes}" class="s-${ink}" stroke-width="1" stroke-opacity="0.75"/>`;
};

/** The unit vector from one point to another, and their distance. */
const direction = (from: Point, to: Point): { readonly cos: number; readonly sin: number; readonly length: number } => {
  const length = Math.max(1, Math.sqrt((to.x - from.x) * (to.x - from.x) + (to.y - from.y) * (to.y - from.y)));
  return { cos: (to.x - from.x) / length, sin: (to.y - from.y) / length, length };
};

/** The point on the line from `from` to `to` that lies `distance` before `to`. */
export const before = (from: Point, to: Point, distance: number): Point => {
  const { cos, sin } = direction(from, to);
  return { x: to.x - distance * cos, y: to.y - distance * sin };
};

/** A filled arrow head whose tip is at `to`. */
export const arrowHead = (from: Point, to: Point, ink: Ink): string => {
  const { cos, sin } = direction(from, to);
  const back = { x: to.x - 10 * cos, y: to.y - 10 * sin };
  const side = (by: number): string => `L${px(back.x - by * sin)} ${px(back.y + by * cos)}`;
  return `<path d="M${px(to.x)} ${px(to.y)}${side(4.5)}${side(-4.5)}Z" class="f-${ink}"/>`;
};

/** A label's text and its background, which hides the lines behind it. They are drawn in separate layers. */
export interface Words {
  readonly patch: string;
  readonly text: string;
}

/** A label whose baseline starts at, or is centred on, a point. */
export const patched = (at: Point, words: string, size: number, ink: Ink, anchor: "start" | "middle"): Words => {
  const width = displayWidth(words) * size * 0.54;
  const left = anchor === "start" ? at.x : at.x - width / 2;
  const patch = `<rect x="${px(left - 1)}" y="${px(at.y - 0.8 * size)}" width="${px(width + 2)}" height="${px(size)}" class="f-paper" fill-opacity="0.8"/>`;
  return {
    patch,
    text: text(at, words, ink, ` font-size="${size}"${anchor === "middle" ? ' text-anchor="middle"' : ""}`),
  };
};

const countOf = (text: string, characters: RegExp): number => text.match(characters)?.length ?? 0;

/** Whether a prefix of a message's text has balanced brackets, that is, ends outside any nested value. */
const isWholeFields = (head: string): boolean => countOf(head, /[[{]/g) === countOf(head, /[\]}]/g);

/** Ever shorter forms of a message's text: `accept(ballot 4, value "a")`, `accept(ballot 4, …)`, `accept`. */
export const shorterTexts = (words: string): readonly string[] => {
  const open = words.indexOf("(");
  const heads = [...words.matchAll(/, /g)]
    .map(({ index }) => words.slice(0, index))
    .filter((head) => head.length > open && isWholeFields(head))
    .slice(0, SHORTER_MAX)
    .reverse();
  const name = open > 0 ? words.slice(0, open) : cutTo(words, SHORTEST);
  return [words, ...heads.map((head) => `${head}, …${open > 0 ? ")" : ""}`), name];
};

const SHORTER_MAX = 8;
const SHORTEST = 12;
/** Font size and average character width of arrow labels. */
const ARROW_FONT = 11;
const ARROW_CHARACTER = 5.9;
/** Baseline offsets of a label above and below its arrow. */
const SIDES = [-5, 13];
/** Candidate positions of a label's centre, as fractions of the arrow's length, best first. */
const PLACES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78];

/**
 * Places a label along an arrow, greedily. It tries the forms of the text from longest to shortest, each at several
 * positions on both sides, and takes the first that overlaps nothing. If none fits, the arrow gets no label.
 */
export const alongArrow = (from: Point, to: Point, words: string, ink: Ink, room: Room): Words => {
  const { cos, sin, length } = direction(from, to);
  // Keep the text running left to right, whichever way the arrow points.
  const turn = cos < 0 ? -1 : 1;
  const [right, down] = [cos * turn, sin * turn];
  for (const shown of shorterTexts(words)) {
    const half = (displayWidth(shown) * ARROW_CHARACTER) / 2;
    for (const place of PLACES) {
      if (half > length * Math.min(place, 1 - place) - RADIUS_CLEAR) continue;
      for (const side of SIDES) {
        const middle = { x: from.x + cos * length * place, y: from.y + sin * length * place };
        const centre = side - ARROW_FONT / 3;
        const end = (by: number): Point => ({
          x: middle.x + right * by - down * centre,
          y: middle.y + down * by + right * centre,
        });
        const points = alongText(end(-half), end(half));
        if (!room.isFree(points)) continue;
        room.take(points);
        const matrix = [right, down, -down, right].map((value) => `${Math.round(value * 1000) / 1000}`).join(" ");
        const turned = (part: string): string =>
          `<g transform="matrix(${matrix} ${px(middle.x)} ${px(middle.y)})">${part}</g>`;
        const level = patched({ x: 0, y: side }, shown, ARROW_FONT, ink, "middle");
        return { patch: turned(level.patch), text: turned(level.text) };
      }
    }
  }
  return { patch: "", text: "" };
};

/** Minimum distance between a label and the ends of its arrow. */
const RADIUS_CLEAR = 10;
