import { readHistoryFile } from "../../../../tools/checkers/formats/recorded-history.ts";
import {
  type HistoryFormat,
  type ReadHistoryOptions,
  type RecordedHistory,
  readHistoryFiles,
  type SourceFile,
} from "../../../../tools/checkers/index.ts";
import { type TableFormat, tableFormats, withTable } from "./read-table.ts";

const isTableFormat = (format: unknown): format is TableFormat => tableFormats.includes(format as TableFormat);

/** Parses the files of a history, which may be tables. `format` is the name to report. */
export const parseHistory = (
  texts: readonly SourceFile[],
  {
    format,
    order,
    functions,
    ignoreFields,
  }: Omit<ReadHistoryOptions, "format"> & { readonly format?: HistoryFormat | TableFormat },
): { readonly history: RecordedHistory; readonly format: string } => {
  const files: readonly ReturnType<typeof withTable>[] =
    format === undefined || isTableFormat(format) ? texts.map((file) => withTable(file, { format, functions })) : texts;
  const options = { format: isTableFormat(format) ? undefined : format, order, functions, ignoreFields };
  const history = files.length === 1 ? readHistoryFile(files[0]!, options) : readHistoryFiles(files, options);
  return { history, format: files[0]!.table ?? history.format };
};
