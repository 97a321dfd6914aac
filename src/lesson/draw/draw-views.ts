import { equal } from "../../model/index.ts";
import type { Cell, LogsView, QuorumsView, SequenceView, StateView, TableView } from "../state-views.ts";
import type { Palette } from "./palette.ts";
import { type Box, type Drawing, rectangle, type Shape, shape, stacked, text, widthOf, wrapped } from "./shapes.ts";

interface Pen {
  readonly width: number;
  readonly size: number;
  readonly palette: Palette;
}

const heightOfCell = ({ size }: Pen): number => size * 2.4;

/** A cell is filled if `isMarked`, and outlined otherwise. */
const drawCell = (cell: Cell, box: Box, isMarked: boolean, { size, palette }: Pen): readonly Shape[] => {
  const colour = palette[cell.tone ?? "plain"];
  const lines = cell.detail === undefined ? [cell.text] : [cell.text, cell.detail];
  const style = { size, fill: isMarked ? palette.surface : colour, isBold: true };
  return [
    rectangle(box, {
      fill: colour,
      "fill-opacity": isMarked ? 1 : 0.07,
      stroke: cell.tone === undefined ? palette.lane : colour,
    }),
    ...lines.map((line, at) =>
      text(line, box.x + box.width / 2, box.y + box.height / 2 + (at - (lines.length - 1) / 2) * size * 1.25, style),
    ),
  ];
};

const caption = (content: string, x: number, y: number, { size, palette }: Pen): Shape =>
  text(content, x, y, { size: size - 1, fill: palette.plain });

const rowName = (name: string, y: number, { size, palette }: Pen): readonly Shape[] =>
  wrapped(name, nameColumns).map((line, at, { length }) =>
    text(line, 0, y + (at - (length - 1) / 2) * (size + 1), { size, fill: palette.text, anchor: "start" }),
  );

const nameColumns = 9;

/** The boxes of a table whose first column has the names of the rows. */
const gridOf = (columns: number, pen: Pen): ((row: number, column: number) => Box) => {
  const left = widthOf("x", pen.size) * nameColumns + 4;
  const [pitch, height] = [(pen.width - left) / columns, heightOfCell(pen)];
  return (row, column) => ({
    x: left + column * pitch + 3,
    y: pen.size * 1.8 + row * (height + 6),
    width: pitch - 6,
    height,
  });
};

const heads = (names: readonly string[], pen: Pen): readonly Shape[] =>
  names.map((name, column) => {
    const { x, width } = gridOf(names.length, pen)(0, column);
    return caption(name, x + width / 2, pen.size * 0.8, pen);
  });

/** Cells that the step changed are filled. */
const drawTable = ({ columns, rows }: TableView, before: TableView | undefined, pen: Pen): Drawing => {
  const boxOf = gridOf(columns.length, pen);
  const shapes = rows.flatMap(({ name, cells }, row) => [
    ...rowName(name, boxOf(row, 0).y + heightOfCell(pen) / 2, pen),
    ...cells.flatMap((cell, column) =>
      drawCell(cell, boxOf(row, column), before !== undefined && !equal(cell, before.rows[row]?.cells[column]), pen),
    ),
  ]);
  return { width: pen.width, height: boxOf(rows.length, 0).y - 4, shapes: [...heads(columns, pen), ...shapes] };
};

const drawQuorums = ({ members, sets }: QuorumsView, pen: Pen): Drawing => {
  const { palette, size } = pen;
  const boxOf = gridOf(members.length, pen);
  const bottom = boxOf(sets.length, 0).y;
  const shared = [...members.keys()].filter((one) => sets.length > 1 && sets.every((set) => set.members.includes(one)));
  const shapes = [
    ...heads(members, pen),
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
  return { width: pen.width, height: bottom + (shared.length > 0 ? size * 1.6 : -4), shapes };
};

const slotsMin = 3;

/** The positions at which two logs have different entries. */
const conflictsOf = (rows: LogsView["rows"]): readonly number[] => [
  ...new Set(
    rows.flatMap(({ entries }) =>
      [...entries.keys()].filter((at) => rows.some((other) => !equal(other.entries[at] ?? entries[at], entries[at]))),
    ),
  ),
];

const replacedNote = (entry: Cell, old: Cell | undefined, { x, y, width, height }: Box, pen: Pen): readonly Shape[] =>
  old === undefined || equal(old, entry)
    ? []
    : [
        text(`was ${old.text}`, x + width / 2, y + height + 9, {
          size: pen.size - 1,
          fill: pen.palette.bad,
          isBold: true,
        }),
      ];

/** Committed entries are filled, and a bar stands at the commit index. */
const drawLogs = ({ rows }: LogsView, before: LogsView | undefined, pen: Pen): Drawing => {
  const { size, palette, width } = pen;
  const slots = Math.max(slotsMin, ...rows.map(({ entries }) => entries.length));
  const left = widthOf("★ follower, term 1", size);
  const [pitch, height] = [(width - left - 2) / slots, size * 3];
  const boxOf = (row: number, at: number): Box => ({
    x: left + at * pitch + 3,
    y: size * 1.8 + row * (height + 20),
    width: pitch - 6,
    height,
  });
  const shapes = rows.flatMap(({ name, role, entries, commitIndex }, row) => {
    const { x, y } = boxOf(row, commitIndex);
    const style = { size, anchor: "start", isBold: true } as const;
    return [
      text(name, 0, y + height * 0.25, { ...style, size: size + 2, fill: palette.text }),
      text(role.text, 0, y + height * 0.75, { ...style, size: size - 1, fill: palette[role.tone ?? "plain"] }),
      ...Array.from({ length: slots - entries.length }, (_, at) =>
        rectangle(boxOf(row, entries.length + at), { fill: "none", stroke: palette.shade }),
      ),
      ...entries.flatMap((entry, at) => [
        ...drawCell(entry, boxOf(row, at), at < commitIndex, pen),
        ...replacedNote(entry, before?.rows[row]?.entries[at], boxOf(row, at), pen),
      ]),
      shape("line", { x1: x - 3, x2: x - 3, y1: y - 4, y2: y + height + 4, stroke: palette.text, "stroke-width": 3 }),
    ];
  });
  const indexes = Array.from({ length: slots }, (_, at) =>
    caption(`${at + 1}`, left + (at + 0.5) * pitch, size * 0.7, pen),
  );
  const faint = { size: size - 1, fill: palette.plain } as const;
  const bottom = boxOf(rows.length, 0).y;
  const conflicts = conflictsOf(rows).flatMap((at) => {
    const { x, y, width: inner } = boxOf(0, at);
    return [
      rectangle(
        { x: x - 3, y: y - 8, width: inner + 6, height: bottom - y + size * 1.6 },
        { fill: palette.bad, "fill-opacity": 0.16 },
      ),
      text("differ", x + inner / 2, bottom + size * 0.2, { size, fill: palette.bad, isBold: true }),
    ];
  });
  const keyY = bottom + (conflicts.length > 0 ? size * 2.2 : 4);
  const key = [
    text("index", left - 6, size * 0.7, { ...faint, anchor: "end" }),
    text("filled: committed   ┃ commit index", width, keyY, { ...faint, anchor: "end" }),
  ];
  return { width, height: keyY + size * 0.7, shapes: [...indexes, ...key, ...conflicts, ...shapes] };
};

/** Items that the step added are filled. */
const drawSequence = ({ items }: SequenceView, before: SequenceView | undefined, pen: Pen): Drawing => {
  const [height, gap] = [pen.size * 2, pen.size * 1.4];
  let [x, y] = [1, 2];
  const shapes = items.flatMap((item, at) => {
    const width = widthOf(item.text, pen.size) + 14;
    if (x > 1 && x + width + gap > pen.width) [x, y] = [1, y + height + 6];
    const box = { x, y, width, height };
    x += width + gap;
    const isNew = before !== undefined && !before.items.some((other) => equal(item, other));
    const next = at + 1 < items.length ? [caption("<", x - gap / 2, y + height / 2, pen)] : [];
    return [...drawCell(item, box, isNew || item.tone === "bad", pen), ...next];
  });
  return { width: pen.width, height: y + height + 2, shapes };
};

const drawView = (view: StateView, before: StateView | undefined, pen: Pen): Drawing => {
  switch (view.kind) {
    case "table":
      return drawTable(view, before?.kind === "table" ? before : undefined, pen);
    case "sequence":
      return drawSequence(view, before?.kind === "sequence" ? before : undefined, pen);
    case "quorums":
      return drawQuorums(view, pen);
    case "logs":
      return drawLogs(view, before?.kind === "logs" ? before : undefined, pen);
  }
};

/** Draws views below each other, each under its title. */
export const drawViews = (
  views: readonly StateView[],
  viewsBefore: readonly StateView[],
  width: number,
  palette: Palette,
): Drawing => {
  const pen = { width, size: width < 420 ? 12 : 14, palette };
  const titled = views.map((view) => {
    const title = text(view.title, 0, pen.size * 0.7, {
      size: pen.size,
      fill: palette.text,
      anchor: "start",
      isBold: true,
    });
    const before = viewsBefore.find((other) => other.title === view.title);
    return stacked([{ width, height: pen.size * 1.4, shapes: [title] }, drawView(view, before, pen)], 6);
  });
  return stacked(titled, 20);
};
