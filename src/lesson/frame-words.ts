/* The pictures of a step in words, for screen readers. */
import type { Figure } from "./frame.ts";
import type { Cell, StateView } from "./state-views.ts";

export const figureWords = ({ lanes, arrows, points }: Figure): string =>
  [
    ...points.map(({ row, lane, text, stamp, isCurrent }) => ({
      row,
      isCurrent,
      words: `${lanes[lane]}: ${text}${stamp === undefined ? "" : `, stamp ${stamp}`}.`,
    })),
    ...arrows.map(({ endRow, from, to, text, fate, isCurrent }) => ({
      row: endRow - 0.5,
      isCurrent,
      words: `${lanes[from]} to ${lanes[to]}: ${text}, ${fate}.`,
    })),
  ]
    .filter(({ isCurrent }) => isCurrent)
    .sort((one, other) => one.row - other.row)
    .map(({ words }) => words)
    .join(" ");

const listed = (cells: readonly Cell[]): string =>
  cells.map(({ text, detail = "" }) => `${text} ${detail}`.trim()).join(", ") || "empty";

const rowWords = (view: StateView): readonly string[] => {
  switch (view.kind) {
    case "table":
      return view.rows.map(
        ({ name, cells }) => `${name}: ${cells.map(({ text }, at) => `${view.columns[at]} ${text}`).join(", ")}`,
      );
    case "logs":
      return view.rows.map(
        ({ name, role, entries, commitIndex }) =>
          `${name}, ${role.text}: ${listed(entries)}, commit index ${commitIndex}`,
      );
    case "quorums":
      return view.sets.map(({ name, members }) => `${name}: ${members.map((one) => view.members[one]).join(", ")}`);
    case "sequence":
      return [listed(view.items)];
  }
};

export const viewsWords = (views: readonly StateView[]): string =>
  views.map((view) => `${view.title}. ${rowWords(view).join("; ")}.`).join(" ");
