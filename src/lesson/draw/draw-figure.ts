import { type Shape, shape } from "../../trace/svg/markup.ts";
import type { Arrow, Figure, Point } from "../frame.ts";
import { drawLanes, wallsOf } from "./draw-lanes.ts";
import { type Grid, gridOf, type Room } from "./grid.ts";
import type { Palette } from "./palette.ts";
import { along, LabelPlacer, type Segment } from "./place-labels.ts";
import { type Box, type Drawing, rectangle, sizeToFit, text, widthOf, wrapped } from "./shapes.ts";

const contextOpacity = 0.3;

const radiusOf = ({ stamp }: Point, { fontSize }: Grid): number => (stamp === undefined ? 6 : fontSize + 1);

const lengthOf = ({ x1, y1, x2, y2 }: Segment): number => Math.sqrt((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1));

/**
 * If exactly one partition lay between sender and receiver when a message was sent, returns the lane to the left of
 * that partition.
 */
const wallBefore = ({ from, to, sentRow }: Arrow, { cuts }: Figure): number | undefined => {
  const walls = cuts
    .filter(({ fromRow, toRow = Number.POSITIVE_INFINITY }) => fromRow <= sentRow && sentRow < toRow)
    .flatMap(({ afterLane }) => (afterLane >= Math.min(from, to) && afterLane < Math.max(from, to) ? afterLane : []));
  return walls.length === 1 ? walls[0] : undefined;
};

/** A message that does not arrive ends before the receiver's lane. */
const segmentOf = (arrow: Arrow, figure: Figure, grid: Grid): Segment => {
  const [x1, y1, x2, y2] = [grid.xOf(arrow.from), grid.yOf(arrow.sentRow), grid.xOf(arrow.to), grid.yOf(arrow.endRow)];
  const wall = arrow.fate === "delivered" ? undefined : wallBefore(arrow, figure);
  if (wall !== undefined) return { x1, y1, x2: grid.xOf(wall + 0.5) - Math.sign(x2 - x1) * 10, y2 };
  if (arrow.fate !== "delivered") return { x1, y1, x2: x2 - Math.sign(x2 - x1) * 0.2 * grid.lanePitch, y2 };
  const target = figure.points.find(({ row, lane }) => row === arrow.endRow && lane === arrow.to);
  const gap = target === undefined ? 1 : radiusOf(target, grid) + 1;
  const [x, y] = along({ x1, y1, x2, y2 }, 1 - gap / lengthOf({ x1, y1, x2, y2 }));
  return { x1, y1, x2: x, y2: y };
};

const drawArrow = ({ fate, tone, isCurrent }: Arrow, segment: Segment, showsSend: boolean, palette: Palette): Shape => {
  const { x1, y1, x2, y2 } = segment;
  const stroke = palette[tone];
  const [cos, sin] = [(x2 - x1) / lengthOf(segment), (y2 - y1) / lengthOf(segment)];
  const dashes = fate === "in transit" ? { "stroke-dasharray": "6 5" } : {};
  const end =
    fate === "lost"
      ? shape("path", { d: `M${x2 - 7} ${y2 - 7}l14 14m0 -14l-14 14`, stroke: palette.bad, "stroke-width": 3.5 })
      : shape("path", { d: "M0 0l-13 -5.5v11z", fill: stroke, transform: `matrix(${[cos, sin, -sin, cos, x2, y2]})` });
  return shape(
    "g",
    { opacity: isCurrent ? 1 : contextOpacity },
    shape("line", { ...segment, stroke, "stroke-width": 2, ...dashes }),
    ...(showsSend ? [shape("circle", { cx: x1, cy: y1, r: 3.5, fill: stroke })] : []),
    end,
  );
};

const drawDot = (point: Point, grid: Grid, palette: Palette): readonly Shape[] => {
  const { isAtFault, isCurrent, stamp } = point;
  const [cx, cy, r] = [grid.xOf(point.lane), grid.yOf(point.row), radiusOf(point, grid)];
  const colour = palette[isAtFault ? "bad" : point.tone];
  const [fill, ink] = isCurrent || isAtFault ? [colour, palette.surface] : [palette.surface, colour];
  return [
    shape("circle", { cx, cy, r, fill, stroke: colour, "stroke-width": 2 }),
    ...(isAtFault ? [shape("circle", { cx, cy, r: r + 4, fill: "none", stroke: colour, "stroke-width": 2 })] : []),
    ...(stamp === undefined ? [] : [text(stamp, cx, cy, { size: grid.fontSize + 2, fill: ink, isBold: true })]),
  ];
};

interface Label {
  readonly text: string;
  readonly colour: string;
  readonly look: "solid" | "outlined" | "context";
  readonly box: Box;
}

const drawLabel = ({ text: content, colour, look, box }: Label, size: number, palette: Palette): Shape => {
  const fill = { solid: palette.surface, outlined: colour, context: palette.plain }[look];
  const stroke = look === "context" ? palette.shade : colour;
  return shape(
    "g",
    { class: "label" },
    rectangle(box, { fill: look === "solid" ? colour : palette.surface, stroke }),
    ...content.split("\n").map((line, at) =>
      text(line, box.x + box.width / 2, box.y + 2.5 + (at + 0.5) * (size + 2), {
        size,
        fill,
        isBold: look !== "context",
      }),
    ),
  );
};

const boxAround = (x: number, y: number, width: number, height: number): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

const sizeOf = (content: string, { fontSize }: Grid): readonly [number, number] => [
  Math.max(...content.split("\n").map((line) => widthOf(line, fontSize))) + 10,
  content.split("\n").length * (fontSize + 2) + 5,
];

/** No label is wider than half of the figure. It breaks at a comma or a colon if it can. */
const folded = (content: string, { width, fontSize }: Grid): string => {
  const columns = width / 2 / widthOf("x", fontSize);
  const linesOf = (line: string): readonly string[] => {
    const halves = /^(.{6,}[,:]) (.{4,})$/.exec(line)?.slice(1) ?? [line];
    return line.length > columns && halves.every(({ length }) => length <= columns) ? halves : wrapped(line, columns);
  };
  return content.split("\n").flatMap(linesOf).join("\n");
};

const pointLabel = (point: Point, grid: Grid, placer: LabelPlacer, palette: Palette): Label => {
  const content = folded(point.detail === undefined ? point.text : `${point.text}\n${point.detail}`, grid);
  const [width, height] = sizeOf(content, grid);
  const [x, y, r] = [grid.xOf(point.lane), grid.yOf(point.row), radiusOf(point, grid) + 6];
  const sides = x <= grid.width / 2 ? [-1, 1] : [1, -1];
  const beside = [0, -height, height].flatMap((by) =>
    sides.map((side) => boxAround(x + side * (r + width / 2), y + by, width, height)),
  );
  const stacked = [1, -1].map((side) => boxAround(x, y + side * (r + height / 2 - 2), width, height));
  const look = point.isCurrent || point.isAtFault ? "solid" : "context";
  const colour = palette[point.isAtFault ? "bad" : point.tone];
  return { text: content, colour, look, box: placer.place([...beside.slice(0, 2), ...stacked, ...beside.slice(2)]) };
};

const shares = [0.55, 0.65, 0.45, 0.75, 0.35, 0.85, 0.25, 0.15];

/** Arrows that meet in one event can be told apart only near their senders. */
const sharesOfConverging = [0.3, 0.2, 0.4, 0.12, 0.5, 0.6];

/** Different messages from one event can be told apart only near their receivers. */
const sharesOfDiverging = [0.75, 0.82, 0.65, 0.55, 0.45, 0.35];

const arrowLabel = (
  arrow: Arrow,
  all: readonly Arrow[],
  segment: Segment,
  grid: Grid,
  placer: LabelPlacer,
  palette: Palette,
): Label => {
  const content = folded(arrow.text, grid);
  const [width, height] = sizeOf(content, grid);
  const converges = all.some((other) => other !== arrow && other.to === arrow.to && other.endRow === arrow.endRow);
  const diverges = all.some(
    (other) => other.text !== arrow.text && other.from === arrow.from && other.sentRow === arrow.sentRow,
  );
  const boxes = [0, -0.6, 0.6, -1.1, 1.1].flatMap((by) =>
    (diverges ? sharesOfDiverging : converges ? sharesOfConverging : shares).map((share) => {
      const [x, y] = along(segment, share);
      return boxAround(x, y + by * height, width, height);
    }),
  );
  // A label would hide all of a short arrow, so try the other side of the sender's lane.
  const behind = boxAround(
    segment.x1 - Math.sign(segment.x2 - segment.x1) * (width / 2 + 12),
    segment.y2,
    width,
    height,
  );
  const wanted = arrow.fate === "lost" && lengthOf(segment) < width + 20 ? [behind, ...boxes] : boxes;
  const look = arrow.isCurrent ? "outlined" : "context";
  return { text: content, colour: palette[arrow.tone], look, box: placer.place(wanted, segment) };
};

/**
 * Whether an arrow gets a label. Equal messages from one event share a label, which goes on the longest arrow that is
 * not lost. Three or more equal messages to one event share a label in the same way.
 */
const hasLabel = (arrow: Arrow, arrows: readonly Arrow[]): boolean => {
  const alike = arrows.filter(({ text, isCurrent }) => text === arrow.text && isCurrent === arrow.isCurrent);
  // If every process sends to every other, a label for each sender would hide the arrows.
  const wave = alike.filter(
    ({ sentRow, endRow, fate }) => sentRow === arrow.sentRow && endRow === arrow.endRow && fate !== "lost",
  );
  const isAllToAll = new Set(wave.map(({ from }) => from)).size > 1 && new Set(wave.map(({ to }) => to)).size > 1;
  if (isAllToAll && wave.length > 3) return arrow === wave.at(-1);
  const fanIn = alike.filter(({ to, endRow }) => to === arrow.to && endRow === arrow.endRow);
  const fanOut = alike.filter(({ from, sentRow }) => from === arrow.from && sentRow === arrow.sentRow);
  const lanesOf = ({ from, to, fate }: Arrow): number => (fate === "lost" ? 0 : Math.abs(to - from));
  // If equally long arrows point in different directions, each of them gets a label.
  const yieldsTo = (other: Arrow): boolean =>
    lanesOf(other) > lanesOf(arrow) ||
    (lanesOf(other) === 0 &&
      lanesOf(arrow) === 0 &&
      other.to > other.from === arrow.to > arrow.from &&
      other.to > arrow.to);
  return ![...fanOut, ...(fanIn.length > 2 ? fanIn : [])].some(yieldsTo);
};

const summaryBox = (row: number, grid: Grid): Box =>
  boxAround(grid.width / 2, grid.yOf(row), grid.width - 4, grid.fontSize + 10);

/** Draws the current rows of a figure, and as many earlier ones as fit. */
export const drawFigure = (figure: Figure, room: Room, palette: Palette): Drawing => {
  const grid = gridOf(figure, room);
  const { width, height, headHeight, fontSize, firstRow } = grid;
  const points = figure.points.filter(({ row }) => row >= firstRow);
  const summaries = figure.summaries.filter(({ row }) => row >= firstRow);
  const arrows = figure.arrows
    .filter(
      ({ endRow, sentRow, isCurrent, fate }) => (isCurrent || fate === "in transit" ? endRow : sentRow) >= firstRow,
    )
    .toSorted((one, other) => Number(one.isCurrent) - Number(other.isCurrent));
  const segments = arrows.map((arrow) => segmentOf(arrow, figure, grid));
  const area = { x: grid.left + 1, y: headHeight, width: width - grid.left - 2, height: height - headHeight };
  const placer = new LabelPlacer(area, segments, [
    ...points.map((one) =>
      boxAround(grid.xOf(one.lane), grid.yOf(one.row), 2 * radiusOf(one, grid), 2 * radiusOf(one, grid)),
    ),
    ...segments.map(({ x2, y2 }) => boxAround(x2, y2, 18, 14)),
    ...summaries.map(({ row }) => summaryBox(row, grid)),
    ...wallsOf(figure, grid).map(({ label }) => label),
  ]);
  // In a crowded figure, messages that ended in earlier steps get no labels, which leaves room for the labels of this
  // step.
  const isCrowded = arrows.length > (grid.isNarrow ? 6 : 14);
  const labels = [
    ...points.map((point) => pointLabel(point, grid, placer, palette)),
    ...arrows
      .map((arrow, at) => ({ arrow, segment: segments[at]! }))
      .filter(({ arrow }) => hasLabel(arrow, arrows) && (arrow.isCurrent || arrow.fate === "in transit" || !isCrowded))
      .toReversed()
      .map(({ arrow, segment }) => arrowLabel(arrow, arrows, segment, grid, placer, palette)),
  ];
  const shapes = [
    ...drawLanes(figure, grid, palette),
    ...arrows.map((arrow, at) => drawArrow(arrow, segments[at]!, arrow.sentRow >= firstRow, palette)),
    ...summaries.flatMap(({ row, text: content }) => [
      rectangle(summaryBox(row, grid), { fill: palette.shade }),
      text(content, width / 2, grid.yOf(row), { size: sizeToFit(content, fontSize, width - 12), fill: palette.text }),
    ]),
    ...points.flatMap((point) => drawDot(point, grid, palette)),
    ...labels.map((label) => drawLabel(label, fontSize, palette)),
  ];
  return { width, height, shapes };
};
