import { checkCoordination } from "../../../../check/coordination/index.ts";
import { readCoordinationRecords } from "../../../../check/coordination/read-records.ts";
import { type SourceFile, worst } from "../../../../check/index.ts";
import { counted } from "../../../../model/text/numbers.ts";
import { exitCodeOf } from "../../../../runners/exit-code.ts";
import { wrapText } from "../../../../search/text/terminal-text.ts";
import { markOf } from "../../../../search/text/verdict-text.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";

const familyOf = (id: string): string => id.slice(0, -1);

/** Checks records of watches, leases and locks, and prints the verdicts on those of the three that occur. */
export const checkCoordinationFiles = (title: string, files: readonly SourceFile[], json: boolean): number => {
  const records = files.flatMap(({ name, text }) => readCoordinationRecords(text, name));
  const all = checkCoordination(records);
  const families = new Set([
    ...all.filter(({ checked }) => checked > 0).map(({ id }) => familyOf(id)),
    ...records.map(({ kind }) => (kind === "fenced write" ? "LOCK" : kind.split(" ")[0]!.toUpperCase())),
  ]);
  const occurring = all.filter(({ id }) => families.has(familyOf(id)));
  const verdicts = occurring.length > 0 ? occurring : all;
  const verdict = worst(verdicts.map(({ kind }) => kind));
  const terminal = terminalOf();
  const lines = verdicts.map(
    ({ id, title: text, kind, checked, why = `${counted(checked, "case")} checked` }) =>
      `  ${markOf(kind, terminal)} ${text} (${id})\n${wrapText(`${kind}: ${why}`, terminal.width, "    ")}`,
  );
  const head = `${terminal.paint(title, "bold")}\n${counted(records.length, "record")} of watches, leases and locks`;
  if (json) printJson({ verdict, records: records.length, verdicts });
  else print(`${head}\n\n${lines.join("\n")}\n`);
  return exitCodeOf(verdict);
};
