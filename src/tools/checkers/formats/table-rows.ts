/*
 * Turns the cells of a table into records. Splitting the text into cells is left to the caller, because this folder has
 * no dependencies.
 */

import type { Form } from "./form-scanner.ts";
import { isRead, standardName } from "./function-names.ts";
import { jsonValueOf } from "./json-reader.ts";
import { eventFields, operationFields } from "./record-fields.ts";
import type { SourceText } from "./source-text.ts";

/**
 * The cells of one row. An empty cell is null. A cell is "" only if the table format can distinguish an empty string
 * from an empty cell.
 */
export interface TableRow {
  readonly cells: readonly (string | null)[];
  readonly offset: number;
}

/**
 * Whether a row is the header of a history. It needs a column for the function, and one for the start time or the event
 * type.
 */
export const isHistoryHeader = (cells: readonly string[]): boolean => {
  const fields = new Set(cells.map((cell) => operationFields.fieldOf(cell)));
  return fields.has("start")
    ? fields.has("f") || fields.has("type")
    : fields.has("f") && (fields.has("type") || fields.has("status"));
};

/** Says which columns a header lacks. Returns undefined if the cells name no column of a history. */
export const missingColumns = (cells: readonly string[]): string | undefined => {
  const fields = new Set(cells.map((cell) => operationFields.fieldOf(cell)));
  if (fields.has("f"))
    return 'the header has no column "start" or "type": give each operation a "start" and an "end" (its start plus its duration), or each event a "type"';
  return fields.has("start") || fields.has("type")
    ? 'the header has no column for the function: name it "op"'
    : undefined;
};

const nulls: ReadonlySet<string> = new Set(["NULL", "\\N", "null"]);

const cellValueOf = (cell: string): unknown => {
  if (/^(?:true|false)$/i.test(cell)) return cell.toLowerCase() === "true";
  return /^(?:[[{"]|-?\d[\d.eE+-]*$)/.test(cell) ? (jsonValueOf(cell) ?? cell) : cell;
};

/**
 * Whether the history appends to strings. Cells must then be read as text and not as numbers, so that appending "2" to
 * "1" gives "12".
 */
const appendsText = (
  names: readonly string[],
  rows: readonly TableRow[],
  functions: { readonly [code: string]: string },
): boolean => {
  const column = names.findIndex((name) => operationFields.fieldOf(name) === "f");
  const nameOf = ({ cells }: TableRow): string => {
    const recorded = cells[column] ?? "";
    return Object.hasOwn(functions, recorded) ? functions[recorded]! : recorded;
  };
  const hasList = ({ cells }: TableRow): boolean => cells.some((cell) => cell?.startsWith("[") === true);
  return (
    rows.some((row) => standardName(nameOf(row)) === "append") &&
    !rows.some((row) => isRead(nameOf(row)) && hasList(row))
  );
};

const valueFields: ReadonlySet<unknown> = new Set(["value", "input", "output"]);

/** Notices different cells that are read as the same value, such as 1.10 and 1.1. */
class Spellings {
  readonly #cells = new Map<unknown, string>();
  notes: readonly string[] = [];

  add(cell: string, value: unknown): void {
    if (typeof value === "object" || this.notes.length > 0) return;
    const first = this.#cells.getOrInsert(value, cell);
    if (first !== cell)
      this.notes = [`the cells ${first} and ${cell} are read as the same value: to compare them as text, use JSON`];
  }
}

/**
 * Converts the rows below a header. A cell that is valid JSON is read as JSON, and any other as text. Empty cells are
 * left out, so that they mean the same as a missing field.
 */
export const recordsOfTable = (
  source: SourceText,
  [header, ...rest]: readonly TableRow[],
  functions: { readonly [code: string]: string } = {},
): { readonly records: readonly Form[]; readonly notes: readonly string[] } => {
  const names = header!.cells.map((name, at) => name?.trim() || `column ${at + 1}`);
  const twice = names.find((name, at) => names.indexOf(name) !== at);
  if (twice !== undefined) throw source.error(`the column ${JSON.stringify(twice)} appears twice`, header!.offset);
  // Tables that were joined end to end repeat their header.
  const rows = rest.filter(
    ({ cells }) => cells.some((cell) => cell?.trim()) && cells.some((cell, at) => cell !== header!.cells[at]),
  );
  const holdsValue = names.map((name) => valueFields.has(eventFields.fieldOf(name)));
  const holdsData = names.map((name, at) => holdsValue[at] === true || eventFields.fieldOf(name) === "key");
  const spellings = new Spellings();
  const isText = appendsText(names, rows, functions);
  const columnsMin = header!.cells.findLastIndex(Boolean) + 1;
  const records = rows.map(({ cells, offset }) => {
    if (cells.length < columnsMin || cells.slice(names.length).some(Boolean)) {
      throw source.error(
        `expected ${columnsMin} cells, as in the header, found ${cells.length}: give every row all columns, and quote a cell that contains the separator`,
        offset,
      );
    }
    const entries = names.flatMap((name, at) => {
      const cell = (holdsData[at] === true ? cells[at] : cells[at]?.trim()) ?? null;
      if (cell === null || nulls.has(cell)) return holdsValue[at] === true && cell !== null ? [[name, null]] : [];
      const isPlain = isText && holdsValue[at] === true && !/^(?:\[|true$|false$)/i.test(cell);
      const value = isPlain ? cell : cellValueOf(cell);
      if (holdsData[at] === true) spellings.add(cell, value);
      return [[name, value]];
    });
    return { value: Object.fromEntries(entries), offset };
  });
  const hasNulls = rows.some(({ cells }) => cells.some((cell) => cell !== null && cell !== "null" && nulls.has(cell)));
  return { records, notes: [...(hasNulls ? ["cells with NULL or \\N are read as null"] : []), ...spellings.notes] };
};
