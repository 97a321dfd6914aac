/* The background of a figure: lanes with their names and roles, partitions and times. */

import { type Shape, shape } from "../../trace/svg/markup.ts";
import { widthOf } from "../../trace/svg/text-width.ts";
import { type Band, type Cut, type Figure, laneId } from "../frame.ts";
import { drawCharacter } from "./draw-character.ts";
import type { Grid } from "./grid.ts";
import type { Palette } from "./palette.ts";
import { type Box, rectangle, sizeToFit, text } from "./shapes.ts";

/** The heights of a range of rows, as far as it is in view. */
const heightsOf = ({ fromRow, toRow }: Band | Cut, grid: Grid, topRow: number) => ({
  y1: Math.max(grid.yOf(fromRow), grid.yOf(topRow - 0.5)),
  y2: Math.max(grid.yOf(toRow ?? topRow + grid.rowsInView), grid.yOf(topRow - 0.5)),
});

/** The lane of a process that is down is dotted. */
const drawBand = (band: Band, grid: Grid, topRow: number, palette: Palette): readonly Shape[] => {
  const line = { x1: grid.xOf(band.lane), x2: grid.xOf(band.lane), ...heightsOf(band, grid, topRow) };
  if (band.isDown)
    return [shape("line", { ...line, stroke: palette.surface, "stroke-width": 4, "stroke-dasharray": "7 3" })];
  if (band.tone === undefined) return [];
  return [shape("line", { ...line, stroke: palette[band.tone], "stroke-width": 14, "stroke-opacity": 0.28 })];
};

const drawCharacters = (
  { scenery, bands }: Figure,
  { xOf, characterHeight }: Grid,
  palette: Palette,
): readonly Shape[] =>
  scenery.places.flatMap(({ as }, lane) => {
    if (as === undefined) return [];
    const { isDown, tone } = bands.find((one) => one.lane === lane && one.toRow === undefined) ?? {};
    const look = {
      as,
      mood: isDown ? "crashed" : "glad",
      colour: palette[tone ?? "plain"],
      isSolid: !!tone,
      lines: [],
    } as const;
    const shapes = drawCharacter(look, xOf(lane), characterHeight / 2 + 1, characterHeight * 0.4, palette);
    return shape("g", { "data-id": laneId(lane) }, ...shapes);
  });

const drawNames = ({ lanes, bands }: Figure, grid: Grid, palette: Palette): readonly Shape[] =>
  lanes.flatMap((title, lane) => {
    const { fontSize, linesOf, headHeight } = grid;
    const band = bands.find((one) => one.lane === lane && one.toRow === undefined);
    const name = linesOf(title, fontSize + 1);
    const role = band === undefined ? [] : linesOf(band.text, fontSize - 1);
    const top = grid.hasRoles ? grid.characterHeight + 2 : headHeight - 3 - name.length * (fontSize + 3);
    return [
      ...name.map((line) => ({ line, size: fontSize + 1, fill: palette.text })),
      ...role.map((line) => ({ line, size: fontSize - 1, fill: palette[band?.tone ?? "plain"] })),
    ].map(({ line, ...style }, at) =>
      text(line, grid.xOf(lane), top + (at + 0.5) * (fontSize + 3), {
        ...style,
        size: sizeToFit(line, style.size, grid.lanePitch - 4),
        isBold: true,
      }),
    );
  });

/** The characters, names and present roles of the lanes. */
export const drawHeads = (figure: Figure, grid: Grid, palette: Palette): readonly Shape[] => [
  ...drawCharacters(figure, grid, palette),
  ...drawNames(figure, grid, palette),
];

const wallWord = "partition";

/** The partitions that are in view, each with the box of its label. */
export const wallsOf = (
  { cuts, summaries }: Figure,
  grid: Grid,
  topRow: number,
): readonly { readonly x: number; readonly y1: number; readonly y2: number; readonly label: Box }[] =>
  cuts
    .filter(({ toRow = Number.POSITIVE_INFINITY }) => toRow > topRow)
    .map((cut) => ({ x: grid.xOf(cut.afterLane + 0.5), ...heightsOf(cut, grid, topRow) }))
    .map((wall) => {
      const width = widthOf(wallWord, grid.fontSize) + 10;
      const height = grid.fontSize + 6;
      const top = Math.max(grid.yOf(topRow - 0.5), wall.y1 - height / 2);
      const bar = summaries.find(({ row }) => row >= topRow && Math.abs(grid.yOf(row) - top) < 2 * height);
      const y = bar === undefined ? top : grid.yOf(bar.row) + height * 0.75;
      return { ...wall, label: { x: wall.x - width / 2, y, width, height } };
    });

export const drawLanes = (figure: Figure, grid: Grid, topRow: number, palette: Palette): readonly Shape[] => [
  ...figure.lanes.map((_name, lane) => {
    const x = grid.xOf(lane);
    const y1 = grid.yOf(topRow - 0.5);
    const y2 = grid.yOf(topRow + grid.rowsInView);
    return shape("line", { x1: x, x2: x, y1, y2, stroke: palette.lane, "stroke-width": 2 });
  }),
  ...figure.bands.flatMap((band) => drawBand(band, grid, topRow, palette)),
  ...wallsOf(figure, grid, topRow).flatMap(({ x, y1, y2, label }) => [
    shape("line", { x1: x, x2: x, y1, y2, stroke: palette.plain, "stroke-width": 7, "stroke-dasharray": "9 3" }),
    rectangle(label, { fill: palette.plain }),
    text(wallWord, x, label.y + label.height / 2, { size: grid.fontSize, fill: palette.surface, isBold: true }),
  ]),
  ...figure.times
    .filter(({ row }) => row >= topRow - 0.25)
    .map(({ row, text: content }) =>
      text(content, grid.left - 6, grid.yOf(row), { size: grid.fontSize - 1, fill: palette.plain, anchor: "end" }),
    ),
];
