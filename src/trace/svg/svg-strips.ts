/*
 * A long picture as strips one below the other, like the lines of a page, so that it fits a slide. Each strip is a window
 * on the whole picture: what crosses its edge goes on in the next one.
 */
import { px } from "./svg-shapes.ts";

/** Pixels; a slide of this width has text that can be read. */
const STRIP_WIDTH = 1_900;
/** How far before a moment a strip ends. */
export const BEFORE_MOMENT = 14;

/** The size of the whole, and its parts. */
export interface Strips {
  readonly width: number;
  readonly height: number;
  readonly parts: readonly string[];
}

/** Where a picture may be cut, and where its lanes begin: left of that are their names, which each strip repeats. */
export interface Cutting {
  readonly width: number;
  readonly height: number;
  readonly margin: number;
  readonly moments: readonly number[];
}

/** Cuts a picture of one height between its moments. */
export const inStrips = (content: string, names: string, { width, height, margin, moments }: Cutting): Strips => {
  const count = Math.ceil((width - margin) / (STRIP_WIDTH - margin));
  if (count <= 1) return { width, height, parts: [content] };
  const room = (width - margin) / count;
  const cuts = Array.from({ length: count - 1 }, (_, at) => {
    const wanted = margin + (at + 1) * room;
    const nearest = (best: number, x: number): number => (Math.abs(x - wanted) < Math.abs(best - wanted) ? x : best);
    return moments.reduce(nearest, wanted + room / 4) - BEFORE_MOMENT;
  });
  const edges = [...new Set([margin, ...cuts, width])];
  const widest = Math.max(...edges.slice(1).map((edge, at) => edge - edges[at]!));
  const parts = edges.slice(1).map((to, at) => {
    const from = edges[at]!;
    const view = `viewBox="${px(from)} 0 ${px(to - from)} ${height}" width="${px(to - from)}" height="${height}"`;
    return `<g transform="translate(0 ${at * height})">${names}<svg x="${margin}" y="0" ${view}>${content}</svg></g>`;
  });
  return { width: Math.ceil(margin + widest), height: height * parts.length, parts };
};
