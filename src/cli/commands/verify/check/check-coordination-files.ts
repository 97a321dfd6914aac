import { counted, grouped } from "../../../../model/text/numbers.ts";
import { guarantees } from "../../../../tools/checkers/coordination/guarantees.ts";
import {
  type CoordinationRecord,
  checkCoordination,
  type GuaranteeId,
} from "../../../../tools/checkers/coordination/index.ts";
import { readCoordinationRecords } from "../../../../tools/checkers/coordination/read-records.ts";
import { Reading } from "../../../../tools/checkers/formats/reading.ts";
import { type SourceFile, worst } from "../../../../tools/checkers/index.ts";
import { unreadText } from "../../../../tools/checkers/recorded/call-counts.ts";
import { exitCodeOf } from "../../../../tools/errors/exit-code.ts";
import { escapeControls, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { markOf } from "../../../../tools/reports/text/verdict-text.ts";
import { writeJunit } from "../../../terminal/junit.ts";
import type { OutputFlags } from "../../../terminal/presentation.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";

export const guaranteeIds = Object.keys(guarantees) as readonly GuaranteeId[];

/**
 * Whether a record is of the kind that a guarantee is about, which shows that the test meant to check that guarantee.
 */
const concerns = (record: CoordinationRecord, id: GuaranteeId): boolean => {
  if (id === "LOCK3") return record.kind === "fenced write";
  if (id === "LEASE3") return record.kind === "lease seen" && record.overdue === true;
  if (id.startsWith("WATCH")) return record.kind === "watch";
  return record.kind.startsWith(id.startsWith("LOCK") ? "lock" : "lease");
};

/** Checks records of watches, leases and locks. By default it reports the guarantees that the records concern. */
export const checkCoordinationFiles = (
  title: string,
  files: readonly SourceFile[],
  flags: OutputFlags & { readonly guarantees?: readonly GuaranteeId[] },
): number => {
  const reading = new Reading();
  const records = files.flatMap(({ name, text }) => readCoordinationRecords(text, name, reading));
  const all = checkCoordination(records);
  const chosen = all.filter(
    ({ id, checked }) =>
      flags.guarantees?.includes(id) ?? (checked > 0 || records.some((record) => concerns(record, id))),
  );
  const verdicts = chosen.length > 0 ? chosen : all;
  const notChecked = all.filter((one) => !verdicts.includes(one)).map(({ id }) => id);
  const verdict = worst(verdicts.map(({ kind }) => kind));
  const kinds: { [kind: string]: number } = {};
  for (const { kind } of records) kinds[kind] = (kinds[kind] ?? 0) + 1;
  const messages = verdicts.map(
    ({ checked, note, why = `${counted(checked, "case")} checked` }) =>
      `${why}${note === undefined ? "" : `; ${note}`}`,
  );
  const { unreadFields } = reading;
  const terminal = terminalOf();
  const lines = verdicts.map(
    ({ id, title: text, kind }, at) =>
      `  ${markOf(kind, terminal)} ${text} (${id})\n${wrapText(`${kind}: ${messages[at]}`, terminal.width, "    ")}`,
  );
  const facts = [
    `${counted(records.length, "record")}: ${Object.entries(kinds)
      .map(([kind, count]) => `${grouped(count)} ${kind}`)
      .join(", ")}.`,
    escapeControls(unreadText(unreadFields)),
    ...(notChecked.length === 0 ? [] : [`Not checked: ${notChecked.join(", ")}.`]),
  ];
  const head = [terminal.paint(title, "bold"), ...facts.map((text) => wrapText(text, terminal.width))].join("\n");
  if (flags.json === true) printJson({ verdict, records: records.length, kinds, unreadFields, notChecked, verdicts });
  else print(`${head}\n\n${lines.join("\n")}\n`);
  if (flags.junit !== undefined) {
    const cases = verdicts.map(({ id, title: text, kind }, at) => ({
      suite: title,
      name: `${text} (${id})`,
      outcome: kind,
      message: messages[at]!,
    }));
    writeJunit(flags.junit, cases);
  }
  return exitCodeOf(verdict);
};
