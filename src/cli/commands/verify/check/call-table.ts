import { counted, grouped } from "../../../../model/text/numbers.ts";
import type { RecordedHistory } from "../../../../tools/checkers/index.ts";
import { callCountsOf, errorCountsOf, unreadText } from "../../../../tools/checkers/recorded/call-counts.ts";
import { escapeControls, type Terminal, wrapText } from "../../../../tools/reports/text/terminal-text.ts";

const functionsShownMax = 20;
const errorsShownMax = 8;
const nameLengthMax = 32;

/** A table with a head. Its first column is text, and the others are numbers. */
export const rowsText = (rows: readonly (readonly string[])[], { paint }: Terminal): string => {
  const widths = rows[0]!.map((_head, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const lines = rows.map((row) =>
    row.map((cell, column) => `  ${column === 0 ? cell.padEnd(widths[0]!) : cell.padStart(widths[column]!)}`).join(""),
  );
  return [paint(lines[0]!, "dim"), ...lines.slice(1)].join("\n");
};

/** The errors of a history, one sentence each. */
export const errorSentences = (history: RecordedHistory): readonly string[] => {
  const errors = errorCountsOf(history);
  const shown = errors.slice(0, errorsShownMax).map(({ function: name, text, outcome, count }) => {
    const meaning = outcome === "ok" ? "read as an answer" : `counted as ${outcome}`;
    return `Error ${JSON.stringify(text)} in ${counted(count, "call")} of ${name}: ${meaning}.`;
  });
  return errors.length > shown.length
    ? [...shown, `${counted(errors.length - shown.length, "other error")}: --json lists all.`]
    : shown;
};

/** How the calls of each function ended, their errors, and the fields that were not read. */
export const callTable = (history: RecordedHistory, terminal: Terminal): string => {
  const counts = callCountsOf(history);
  const rows = counts
    .slice(0, functionsShownMax)
    .map(({ function: name, ok, failed, unknown }) => [
      escapeControls(name).slice(0, nameLengthMax),
      ...[ok, failed, unknown].map(grouped),
    ]);
  const more =
    counts.length > rows.length ? [`${counted(counts.length - rows.length, "other function")}: --json lists all.`] : [];
  const sentences = [...more, ...errorSentences(history), unreadText(history.unreadFields)];
  const below = sentences.map((text) => wrapText(escapeControls(text), terminal.width, "  ").trimStart());
  return `${rowsText([["function", "ok", "failed", "unknown"], ...rows], terminal)}\n\n${below.join("\n")}`;
};
