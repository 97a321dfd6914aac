import type { Figure } from "../frame.ts";
import { widthOf, wrapped } from "./shapes.ts";

/** The space available for a figure. The figure exceeds this height only if its step needs more rows than fit. */
export interface Room {
  readonly width: number;
  readonly height: number;
}

/** Where the lanes and rows of a figure lie. */
export interface Grid extends Room {
  readonly isNarrow: boolean;
  /** The width of the column of times. */
  readonly left: number;
  readonly headHeight: number;
  readonly fontSize: number;
  readonly firstRow: number;
  readonly lanePitch: number;
  /** The lines of each lane's name, and of its present role. */
  readonly heads: readonly { readonly name: readonly string[]; readonly role: readonly string[] }[];
  xOf(lane: number): number;
  yOf(row: number): number;
}

const narrowWidth = 520;
const contextRowsMax = 5;

export const gridOf = (figure: Figure, { width, height }: Room): Grid => {
  const { lanes, rows, points, summaries, bands, times } = figure;
  const isNarrow = width < narrowWidth;
  const fontSize = isNarrow ? 11 : 14;
  const left = Math.max(0, ...times.map(({ text }) => widthOf(text, fontSize - 1) + 6));
  const lanePitch = (width - left) / lanes.length;
  const heads = lanes.map((name, lane) => {
    const role = bands.find((band) => band.lane === lane && band.toRow === undefined)?.text;
    const linesOf = (content: string, size: number) => wrapped(content, (lanePitch - 6) / widthOf("x", size));
    return { name: linesOf(name, fontSize + 1), role: role === undefined ? [] : linesOf(role, fontSize - 1) };
  });
  const headHeight = Math.max(2, ...heads.map(({ name, role }) => name.length + role.length)) * (fontSize + 3) + 6;
  const pitchMin = fontSize * (isNarrow || points.some(({ stamp }) => stamp !== undefined) ? 3 : 2.4);
  // Earlier rows are drawn only while they leave this step ample room, and only back to the last summary.
  const isBusy = figure.arrows.filter(({ isCurrent }) => isCurrent).length > 6;
  const fitting = rows - Math.floor((height - headHeight) / (fontSize * (isBusy ? 4.8 : 3.2)));
  // The start of a message that ends in this step stays in view, unless it is far away.
  const starts = figure.arrows.flatMap(({ isCurrent, sentRow }) =>
    isCurrent && sentRow >= figure.firstRow - 3 && rows - sentRow <= 8 ? sentRow : [],
  );
  const firstRow = Math.min(
    figure.firstRow,
    ...starts,
    Math.max(0, fitting, figure.firstRow - contextRowsMax, ...summaries.map(({ row }) => row)),
  );
  const rowPitch = Math.max(pitchMin, Math.min(2.1 * pitchMin, (height - headHeight) / (rows - firstRow + 0.3)));
  return {
    width,
    height: Math.max(height, headHeight + (rows - firstRow + 0.3) * rowPitch),
    isNarrow,
    left,
    headHeight,
    fontSize,
    firstRow,
    lanePitch,
    heads,
    xOf: (lane) => left + (lane + 0.5) * lanePitch,
    yOf: (row) => headHeight + Math.max(0, row - firstRow + 0.5) * rowPitch,
  };
};
