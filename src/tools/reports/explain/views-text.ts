// The state views of a scenario as text.

import type { ListsView, StateView } from "../../simulator/index.ts";
import { displayWidth, wrap } from "../../trace/text/text-line.ts";
import { oneLine } from "../../trace/view/event-text.ts";
import { numberText } from "../../trace/view/scalar-text.ts";
import { cellText } from "./view-changes.ts";

const rowsMax = 12;
const linesOfRowMax = 4;

const listText = (texts: readonly string[]): string => (texts.length === 0 ? "none" : texts.join(", "));

/** A list that is longer than this is not repeated, so that the one that differs stands out. */
const repeatedWidthMax = 50;

/** A longer list loses its first items, since the last ones are usually the latest. */
const listWidthMax = 240;

const lastItemsText = (texts: readonly string[]): string => {
  const from = texts.findIndex((_, at) => at === texts.length - 1 || texts.slice(at).join(", ").length <= listWidthMax);
  return listText(from > 0 ? ["…", ...texts.slice(from)] : texts);
};

const listRows = ({ rows }: ListsView): readonly (readonly string[])[] => {
  const texts = rows.map(({ items }) => lastItemsText(items.map(cellText)));
  return texts.map((text, at) => {
    const first = texts.indexOf(text);
    return [rows[at]!.name, first < at && text.length > repeatedWidthMax ? `the same as ${rows[first]!.name}` : text];
  });
};

/** A view as rows of cells. */
const rowsOf = (view: StateView): readonly (readonly string[])[] => {
  switch (view.kind) {
    case "table":
      return [["", ...view.columns], ...view.rows.map(({ name, cells }) => [name, ...cells.map(cellText)])];
    case "logs":
      return view.rows.map(({ name, role, entries, commitIndex }) => [
        name,
        cellText(role),
        `${commitIndex} committed`,
        entries.map((entry) => `[${cellText(entry)}]`).join(" ") || "empty",
      ]);
    case "quorums":
      return [
        ...view.sets.map(({ name, members }) => [name, listText(members.map((member) => view.members[member] ?? "?"))]),
        ...(view.note === undefined ? [] : [[cellText(view.note)]]),
      ];
    case "sequence":
      return [[view.items.map(cellText).join(" < ")]];
    case "lists":
      return listRows(view);
    case "bars":
      return [[view.rows.map((row) => `${row.name}: ${cellText(row)}`).join("; ")]];
    case "lines":
      return view.lines.map((line) => [cellText(line)]);
    case "intervals":
      return view.rows.map(({ name, intervals }) => [
        name,
        listText(
          intervals.map(
            (one) =>
              `${cellText(one)} from ${numberText(one.from)} ${one.to === undefined ? "on" : `to ${numberText(one.to)}`}`,
          ),
        ),
      ]);
    case "ring":
      return (["nodes", "items"] as const).map((part) => [
        part,
        listText(view[part].map((one) => `${cellText(one)} at ${one.at}`)),
      ]);
    case "graph":
      return view.lines.flatMap(({ text, points }) => {
        const [x, y] = points.at(-1) ?? [];
        if (text === "" || x === undefined) return [];
        return [[text, `${view.y.text} ${numberText(y!)} at ${view.x.text} ${numberText(x)}`]];
      });
  }
};

/** Aligns rows in columns. A row that is too wide continues on further lines. */
const aligned = (rows: readonly (readonly string[])[], width: number, ellipsis: string): readonly string[] => {
  const widthOf = (column: number): number =>
    Math.max(...rows.map((row) => (column < row.length - 1 ? displayWidth(row[column]!) : 0)));
  return rows.flatMap((row) => {
    const padded = row.map((cell, column) => cell + " ".repeat(Math.max(0, widthOf(column) - displayWidth(cell))));
    const [first = "", ...rest] = wrap(padded.join("  ").trimEnd(), width - 4, linesOfRowMax, ellipsis);
    return [`  ${first}`, ...rest.map((line) => `    ${line}`)];
  });
};

/** The lines of a view; none if it is empty. */
export const viewLines = (
  view: StateView,
  width: number,
  transliterate: (text: string) => string,
): readonly string[] => {
  const printable = (text: string): string => transliterate(oneLine(text));
  const all = rowsOf(view).filter((row) => row.some((cell) => cell !== ""));
  if (all.length === 0) return [];
  const rows = [...all.slice(0, rowsMax), ...(all.length > rowsMax ? [[`and ${all.length - rowsMax} more rows`]] : [])];
  const ellipsis = transliterate("…");
  const axis = view.kind === "intervals" && view.axis !== undefined ? ` (numbers give the ${view.axis})` : "";
  return [
    ...wrap(printable(`${view.title}, at the end${axis}:`), width, linesOfRowMax, ellipsis),
    ...aligned(
      rows.map((row) => row.map(printable)),
      width,
      ellipsis,
    ),
  ];
};
