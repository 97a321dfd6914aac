import { oldPage, separateGets, separatePuts, sharedPuts, uncached } from "./calls.ts";
import { footprint } from "./footprint.ts";
import type { Row } from "./row.ts";
import { large, memory, start } from "./stores.ts";
import { watches } from "./watches.ts";

const rows: ReadonlyMap<string, Row> = new Map([
  ["separate-puts", separatePuts],
  ["shared-puts", sharedPuts],
  ["separate-gets", separateGets],
  ["uncached", uncached],
  ["footprint", footprint],
  ["memory", memory],
  ["start", start],
  ["old-page", oldPage],
  ["watches", watches],
  ["large", large],
]);

export interface ChosenRow {
  readonly name: string;
  readonly row: Row;
  readonly size: number;
}

/** Parses `all` or `NAME[=SIZE],…`. Returns a sentence if the text is invalid. */
export const chooseRows = (text: string): readonly ChosenRow[] | string => {
  const chosen: ChosenRow[] = [];
  for (const part of text === "all" ? rows.keys() : text.split(",")) {
    const [name = "", ...sizes] = part.split("=");
    const row = rows.get(name);
    if (row === undefined) return `there is no row "${name}": name all, or some of ${[...rows.keys()].join(", ")}.`;
    const size = sizes.length === 0 ? row.size : Number(sizes.join("="));
    if (!Number.isSafeInteger(size) || size < row.sizeMin)
      return `the size of ${name} counts ${row.unit}: give a whole number from ${row.sizeMin}, as in ${name}=${row.size}.`;
    chosen.push({ name, row, size });
  }
  return chosen;
};
