import { CsvError, type Info, parse } from "csv-parse/sync";
import { counted } from "../../../../model/text/numbers.ts";
import type { ParsedFile } from "../../../../tools/checkers/formats/recorded-history.ts";
import { SourceText } from "../../../../tools/checkers/formats/source-text.ts";
import {
  isHistoryHeader,
  missingColumns,
  recordsOfTable,
  type TableRow,
} from "../../../../tools/checkers/formats/table-rows.ts";
import type { SourceFile } from "../../../../tools/checkers/index.ts";

/** The formats of tables. They are parsed here, because the checkers have no dependencies. */
export const tableFormats = ["csv", "tsv"] as const;

export type TableFormat = (typeof tableFormats)[number];

const delimiters: readonly string[] = ["\t", ",", ";", "|"];

/** A title or a comment may precede the header. */
const linesAboveMax = 20;
const headLength = 20_000;

const dialect = { relax_column_count: true, trim: true, record_delimiter: ["\r\n", "\n", "\r"] };

const cellsOf = (line: string, delimiter: string): readonly string[] => {
  try {
    return parse(line, { ...dialect, delimiter })[0] ?? [];
  } catch (thrown) {
    if (thrown instanceof CsvError) return [];
    throw thrown;
  }
};

interface Header {
  readonly offset: number;
  readonly delimiter: string;
  /** The number of non-blank lines before the header. */
  readonly skipped: number;
}

const headerOf = (text: string, candidates: readonly string[]): Header | undefined => {
  const lines = [...text.slice(0, headLength).matchAll(/^.*\S.*$/gm)].slice(0, linesAboveMax);
  for (const [skipped, { 0: line, index: offset }] of lines.entries()) {
    const delimiter = candidates.find((one) => isHistoryHeader(cellsOf(line, one)));
    if (delimiter !== undefined) return { offset, delimiter, skipped };
  }
  return undefined;
};

/**
 * Whether a table has an unquoted empty cell. PostgreSQL writes null that way, and the empty text as "", whereas
 * programs that quote every cell write "" for both. Blank lines and a separator at the end of each row don't count,
 * since both kinds of table may have them.
 */
const hasBareEmptyCell = ([header, ...rows]: readonly TableRow[]): boolean =>
  rows.some(
    ({ cells }) => cells.some(Boolean) && cells.some((cell, at) => cell === null && Boolean(header!.cells[at])),
  );

const rowsOf = (source: SourceText, { offset: start, delimiter }: Header): readonly TableRow[] => {
  const bytes = Buffer.from(source.text.slice(start));
  const rows: TableRow[] = [];
  let offset = start;
  let bytesRead = 0;
  const hasEmptyQuotes = bytes.includes('""');
  const add = (cells: (string | null)[], { bytes: end }: Info): null => {
    rows.push({ cells, offset });
    offset += bytes.toString("utf8", bytesRead, end).length;
    bytesRead = end;
    return null;
  };
  try {
    parse(bytes, {
      ...dialect,
      delimiter,
      // Programs never pad the cells of a tab-separated file, so spaces in such a file are data.
      trim: delimiter !== "\t",
      // Tab-separated files usually have no quoting, so a JSON cell has bare quotes.
      relax_quotes: delimiter === "\t",
      ...(hasEmptyQuotes ? { cast: (cell, { quoting }) => (cell === "" && !quoting ? null : cell) } : {}),
      on_record: add,
    });
  } catch (thrown) {
    if (!(thrown instanceof CsvError)) throw thrown;
    const what = thrown.code === "CSV_QUOTE_NOT_CLOSED" ? "a quote is not closed" : "a quote is inside a cell";
    throw source.error(`${what}: put the whole cell in quotes, and double each quote in it`, offset);
  }
  if (hasEmptyQuotes && hasBareEmptyCell(rows)) return rows;
  return rows.map((row) => ({ ...row, cells: row.cells.map((cell) => cell || null) }));
};

/** Whether a cell begins or ends with a space outside quotes, which the parser removes. */
const hasPadding = (text: string, { offset, delimiter }: Header): boolean =>
  delimiter !== "\t" &&
  new RegExp(`(?:^|[${delimiter}])[ \t]|[ \t](?:$|[${delimiter}])`, "m").test(
    text.slice(offset).replace(/"[^"]*"/g, '""'),
  );

/**
 * Notes on cells that span lines. Two stray quotes turn all rows between them into one cell, and in a tab-separated
 * file that is far more likely than intended quoting.
 */
const spanningNotes = (source: SourceText, rows: readonly TableRow[], delimiter: string): readonly string[] => {
  const spanning = rows.filter(({ cells }) => cells.some((cell) => cell?.includes(delimiter) && /[\r\n]/.test(cell)));
  const [first] = spanning;
  if (first === undefined) return [];
  if (delimiter === "\t")
    throw source.error(
      "a quote begins a cell that contains other rows: remove it, or quote the cell and double it",
      first.offset,
    );
  return [
    `quotes join several lines into one cell in ${counted(spanning.length, "row")}, first in ${source.place(first.offset)}`,
  ];
};

/**
 * Parses a file if it is a table, which is recognized by its header. Any other file is returned as it is, unless
 * `format` says that it must be a table.
 */
export const withTable = (
  file: SourceFile,
  {
    format,
    functions,
  }: {
    readonly format?: TableFormat | undefined;
    readonly functions?: { readonly [code: string]: string } | undefined;
  },
): ParsedFile & { readonly table?: TableFormat } => {
  const source = new SourceText(file.text, file.name);
  if (format === undefined && /^\s*[[{(]/.test(source.text)) return file;
  const header = headerOf(source.text, format === "tsv" ? ["\t"] : delimiters);
  if (header === undefined) {
    if (format === undefined && !/\.[ct]sv(?:\.gz)?$/i.test(file.name)) return file;
    const [line = ""] = source.text.slice(0, headLength).split(/[\r\n]/, 1);
    const missing = delimiters.map((one) => missingColumns(cellsOf(line, one))).find(Boolean);
    if (missing !== undefined) throw source.error(missing, 0);
    throw source.expected("a header such as client,op,key,value,start,end or process,type,f,value", 0);
  }
  const rows = rowsOf(source, header);
  const spanning = spanningNotes(source, rows, header.delimiter);
  const { records, notes } = recordsOfTable(source, rows, functions);
  const above = header.skipped === 0 ? [] : [`${counted(header.skipped, "line")} above the header skipped`];
  const padding = hasPadding(source.text, header) ? ["spaces around cells are removed: quote a cell to keep them"] : [];
  return {
    ...file,
    table: header.delimiter === "\t" ? "tsv" : "csv",
    parsed: { records, notes: [...above, ...padding, ...spanning, ...notes] },
  };
};
