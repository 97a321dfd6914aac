import { equal } from "../../model/index.ts";
import type { QuorumsView, TableView } from "../../simulate/index.ts";
import { caption, drawCell, heightOfCell, namesWidth, type Pen, rowName } from "./draw-cells.ts";
import { type Box, type Drawing, rectangle, type Shape, sizeToFit, text } from "./shapes.ts";

type BoxOf = (row: number, column: number) => Box;

/** The boxes of a table whose first column has the names of the rows. */
const gridOf = (columns: number, rows: readonly { readonly name: string }[], height: number, pen: Pen): BoxOf => {
  const left = namesWidth(rows, pen);
  const pitch = (pen.width - left) / columns;
  return (row, column) => ({
    x: left + column * pitch + 3,
    y: pen.size * 1.8 + row * (height + 6),
    width: pitch - 6,
    height,
  });
};

const heads = (names: readonly string[], boxOf: BoxOf, pen: Pen): readonly Shape[] =>
  names.map((name, column) => {
    const { x, width } = boxOf(0, column);
    return caption(name, x + width / 2, pen.size * 0.8, { ...pen, size: sizeToFit(name, pen.size - 1, width + 4) + 1 });
  });

/** Cells that the step changed are filled. */
export const drawTable = ({ columns, rows }: TableView, before: TableView | undefined, pen: Pen): Drawing => {
  const hasDetails = rows.some(({ cells }) => cells.some(({ detail }) => detail !== undefined));
  const boxOf = gridOf(columns.length, rows, hasDetails ? pen.size * 3 : heightOfCell(pen), pen);
  const shapes = rows.flatMap(({ name, cells }, row) => [
    ...rowName(name, boxOf(row, 0).y + boxOf(row, 0).height / 2, pen),
    ...cells.flatMap((cell, column) =>
      drawCell(cell, boxOf(row, column), before !== undefined && !equal(cell, before.rows[row]?.cells[column]), pen),
    ),
  ]);
  return { width: pen.width, height: boxOf(rows.length, 0).y - 4, shapes: [...heads(columns, boxOf, pen), ...shapes] };
};

export const drawQuorums = ({ members, sets }: QuorumsView, pen: Pen): Drawing => {
  const { palette, size } = pen;
  const boxOf = gridOf(members.length, sets, heightOfCell(pen), pen);
  const bottom = boxOf(sets.length, 0).y;
  const shared = [...members.keys()].filter((one) => sets.length > 1 && sets.every((set) => set.members.includes(one)));
  const shapes = [
    ...heads(members, boxOf, pen),
    ...sets.flatMap((set, row) => [
      ...rowName(set.name, boxOf(row, 0).y + heightOfCell(pen) / 2, pen),
      ...members.flatMap((_, one) =>
        set.members.includes(one)
          ? drawCell({ text: "✔", tone: set.tone }, boxOf(row, one), true, pen)
          : drawCell({ text: "" }, boxOf(row, one), false, pen),
      ),
    ]),
    ...shared.flatMap((one) => {
      const { x, y, width } = boxOf(0, one);
      const frame = { x: x - 3, y: y - 3, width: width + 6, height: bottom - y + size * 1.6 };
      return [
        rectangle(frame, { fill: "none", stroke: palette.text, "stroke-width": 2.5 }),
        text(sets.length > 2 ? "in all" : "in both", x + width / 2, bottom + size * 0.5, {
          size,
          fill: palette.text,
          isBold: true,
        }),
      ];
    }),
  ];
  const isDisjoint = sets.length > 1 && shared.length === 0 && sets.every((set) => set.members.length > 0);
  const note = isDisjoint
    ? [caption(sets.length > 2 ? "none is in all" : "no overlap", pen.width / 2, bottom + size * 0.5, pen)]
    : [];
  const height = bottom + (shared.length > 0 || isDisjoint ? size * 1.6 : -4);
  return { width: pen.width, height, shapes: [...shapes, ...note] };
};
