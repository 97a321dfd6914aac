import type { Column, MeasuredTable } from "../../../../course/lab/measure/measurement.ts";
import { grouped } from "../../../../model/text/numbers.ts";
import { type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";

const plotHeight = 10;
const barWidth = 30;

const cellText = (value: number | string, { format }: Column): string => {
  if (typeof value === "string") return value;
  if (format === "share") return `${(100 * value).toFixed(2)} %`;
  if (format === "probability") return value > 0 && value < 0.001 ? value.toExponential(1) : value.toFixed(4);
  return Number.isInteger(value) ? grouped(value) : value.toFixed(2);
};

const numberLines = ({ columns, rows }: MeasuredTable, { ascii }: Terminal): readonly string[] => {
  const cells = [
    columns.map(({ name }) => name),
    ...rows.map((row) => row.map((cell, at) => cellText(cell, columns[at]!))),
  ];
  const widths = columns.map((_, at) => Math.max(...cells.map((row) => row[at]!.length)));
  const barsAt = columns.findIndex(({ hasBars }) => hasBars === true);
  const lengths = [0, ...rows.map((row) => Number(row[barsAt] ?? 0))];
  const longest = Math.max(...lengths, Number.MIN_VALUE);
  return cells.map((row, line) => {
    const bar = (ascii ? "#" : "█").repeat(Math.ceil((barWidth * lengths[line]!) / longest));
    return ["", ...row.map((cell, at) => cell.padStart(widths[at]!)), bar].join("  ").trimEnd();
  });
};

/** A vertical axis with the levels 0 … `height`. */
interface Axis {
  readonly height: number;
  readonly levelOf: (value: number) => number;
  readonly valueAt: (level: number) => number;
}

const linearAxis = (top: number): Axis => ({
  height: plotHeight,
  levelOf: (value) => Math.round((plotHeight * value) / top),
  valueAt: (level) => (top * level) / plotHeight,
});

/**
 * Every second level is a power of ten, or a power of √10 if the values span few decades. Zero lies below all levels.
 */
const logarithmicAxis = (values: readonly number[]): Axis => {
  const exponents = values.filter((value) => value > 0).map(Math.log10);
  const top = Math.ceil(Math.max(0, ...exponents));
  const decades = top - Math.floor(Math.min(-1, ...exponents));
  const step = decades <= 3 ? 0.25 : Math.ceil(decades / 8) / 2;
  const height = 2 * Math.ceil(decades / step / 2);
  return {
    height,
    levelOf: (value) => height + Math.round((Math.log10(value) - top) / step),
    valueAt: (level) => 10 ** (top + (level - height) * step),
  };
};

/** Rows are equally spaced along the horizontal axis. If they don't fit, only every second, third … one is drawn. */
const plotLines = ({ columns, rows, scale }: MeasuredTable, { ascii, width }: Terminal): readonly string[] => {
  const series = columns.flatMap((column, at) =>
    column.mark === undefined ? [] : [{ ...column, mark: column.mark, at }],
  );
  if (series.length === 0) return [];
  const values = series.flatMap(({ at }) => rows.map((row) => Number(row[at])));
  const axis = scale === "logarithmic" ? logarithmicAxis(values) : linearAxis(Math.max(1, ...values));
  const margin = 10;
  const room = Math.max(1, width - margin - 2);
  const shown = rows.filter((_, at) => at % Math.ceil(rows.length / room) === 0);
  const spacing = Math.min(5, Math.floor(room / shown.length));
  const [upright, corner, across] = ascii ? "|+-" : "│└─";
  const lines = [""];
  for (let level = axis.height; level >= 0; level--) {
    const label = level % 2 === 0 ? cellText(axis.valueAt(level), series[0]!) : "";
    const marks = shown.map((row) => series.findLast(({ at }) => axis.levelOf(Number(row[at])) === level)?.mark ?? "");
    lines.push(`${label.padStart(margin)} ${upright}${marks.map((mark) => mark.padStart(spacing)).join("")}`.trimEnd());
  }
  const ticks = shown.map((row) => cellText(row[0]!, columns[0]!));
  const every = Math.ceil((Math.max(...ticks.map(({ length }) => length)) + 1) / spacing);
  const labels = ticks.filter((_, at) => (at + 1) % every === 0).map((tick) => tick.padStart(spacing * every));
  const indent = " ".repeat(margin + 1);
  const legend = series.map(({ mark, name }) => `${mark} ${name}`).join(", ");
  return [
    ...lines,
    `${indent}${corner}${across!.repeat(spacing * shown.length)}`,
    `${columns[0]!.name.padStart(margin)}  ${labels.join("")}`,
    wrapText(legend, width, `${indent} `),
  ];
};

/** A table for a terminal: numbers, plot and note. */
export const tableText = (table: MeasuredTable, terminal: Terminal): string =>
  [
    terminal.paint(wrapText(table.title, terminal.width), "bold"),
    "",
    ...numberLines(table, terminal),
    ...plotLines(table, terminal),
    "",
    wrapText(table.note, terminal.width),
  ].join("\n");
