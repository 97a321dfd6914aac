/*
 * Wraps a wide diagram into stacked strips, like lines of text, so that it fits a slide. Each strip is a viewport onto
 * the whole diagram, so an arrow that leaves one strip continues in the next.
 */
import { type Shape, shape } from "./markup.ts";
import { px } from "./svg-shapes.ts";

/** Target width of a strip in pixels. At this width, the text is still readable on a slide. */
const STRIP_WIDTH = 1_900;
/** Distance in pixels between a cut and the next tick. */
export const CUT_OFFSET = 14;

/** The strips, and their combined size. */
export interface Strips {
  readonly width: number;
  readonly height: number;
  readonly parts: readonly Shape[];
}

/** A diagram's size, the width of its lane names (`margin`), and the x coordinates at which it may be cut. */
export interface StripOptions {
  readonly width: number;
  readonly height: number;
  readonly margin: number;
  readonly cutPositions: readonly number[];
  /** Default: the width for a slide. */
  readonly stripWidthMax?: number | undefined;
}

/** Splits a diagram into strips of roughly equal width, and repeats the lane names in each. */
export const splitIntoStrips = (
  content: readonly Shape[],
  names: readonly Shape[],
  { width, height, margin, cutPositions, stripWidthMax = STRIP_WIDTH }: StripOptions,
): Strips => {
  const count = Math.ceil((width - margin) / (stripWidthMax - margin));
  if (count <= 1) return { width, height, parts: content };
  const stripWidth = (width - margin) / count;
  const cuts = Array.from({ length: count - 1 }, (_, at) => {
    const wanted = margin + (at + 1) * stripWidth;
    const nearest = (best: number, x: number): number => (Math.abs(x - wanted) < Math.abs(best - wanted) ? x : best);
    return cutPositions.reduce(nearest, wanted + stripWidth / 4) - CUT_OFFSET;
  });
  const edges = [...new Set([margin, ...cuts, width])];
  const widest = Math.max(...edges.slice(1).map((edge, at) => edge - edges[at]!));
  const parts = edges.slice(1).map((to, at) => {
    const from = edges[at]!;
    const view = { viewBox: `${px(from)} 0 ${px(to - from)} ${height}`, width: px(to - from), height };
    const strip = shape("svg", { x: margin, y: 0, ...view }, ...content);
    return shape("g", { transform: `translate(0 ${at * height})` }, ...names, strip);
  });
  return { width: Math.ceil(margin + widest), height: height * parts.length, parts };
};
