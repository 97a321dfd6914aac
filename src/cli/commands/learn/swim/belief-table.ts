import type { Belief } from "../../../../course/textbook/membership/swim-types.ts";

/** The list of one member; null if the member does not reply. */
export interface MemberList {
  readonly member: number;
  readonly list: readonly Belief[] | null;
}

const cellWidth = 11;

const cellOf = (list: readonly Belief[], member: number): string => {
  const [, status = "-", incarnation = 0] = list.find(([node]) => node === member) ?? [];
  return incarnation === 0 ? status : `${status} ${incarnation}`;
};

/** Who believes what: a row for each list, a column for each member. A table wider than `width` is split. */
export const beliefTable = (lists: readonly MemberList[], width: number): string => {
  const columnsMax = Math.max(1, Math.floor(width / cellWidth) - 1);
  const line = (cells: readonly (string | number)[]): string =>
    cells
      .map((cell) => `${cell} `.padEnd(cellWidth))
      .join("")
      .trimEnd();
  const parts: string[] = [];
  for (let at = 0; at < lists.length; at += columnsMax) {
    const columns = lists.slice(at, at + columnsMax).map(({ member }) => member);
    const rows = lists.map(({ member, list }) =>
      line([member, ...(list === null ? ["(silent)"] : columns.map((other) => cellOf(list, other)))]),
    );
    parts.push([line(["list of", ...columns]), ...rows].join("\n"));
  }
  return parts.join("\n\n");
};
