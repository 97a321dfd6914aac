import { type ReadHistoryOptions, readHistory } from "../formats/recorded-history.ts";
import { guessModel } from "../models/guess-model.ts";
import { historyModels } from "../models/history-models.ts";
import { checkRecorded } from "../recorded/check-recorded.ts";
import { checkRecordedTransactions } from "../recorded/check-transactions.ts";
import type { RecordedVerdict } from "../recorded/recorded-verdict.ts";

/** Records as objects, or as text if they have numbers that JavaScript would round. */
export type Lines = readonly (object | string | Lines)[];

export const textOf = (lines: Lines): string =>
  lines
    .map((line) => (Array.isArray(line) ? textOf(line) : typeof line === "string" ? line : JSON.stringify(line)))
    .join("\n");

/** An invocation and its completion. `more` overrides fields of the completion. */
export const call = (process: number, f: string, value: unknown, result: unknown = value, more: object = {}): Lines => [
  { process, type: "invoke", f, value },
  { process, type: "ok", f, value: result, ...more },
];

export const timedOut = (process: number, f: string, value: unknown): Lines =>
  call(process, f, value, value, { type: "info" });

export const failed = (process: number, f: string, value: unknown, error?: unknown): Lines =>
  call(process, f, value, value, { type: "fail", error });

export interface Claim extends ReadHistoryOptions {
  readonly model?: string;
  readonly consistency?: string;
  readonly initial?: unknown;
}

/** Checks records as `quorate check` does. */
export const checked = (lines: Lines, { model, consistency, initial, ...reading }: Claim = {}): RecordedVerdict => {
  const history = readHistory(textOf(lines), undefined, reading);
  const name = model ?? guessModel(history);
  if (name === "rw-register" || name === "list-append") {
    return checkRecordedTransactions(history, name, (consistency ?? "strict-serializable") as never, { initial });
  }
  const object = historyModels.find((one) => one.name === name)!;
  return checkRecorded(history, object, {
    consistency: (consistency ?? object.usual ?? "linearizable") as never,
    initial,
  });
};

export const verdictOf = (lines: Lines, claim?: Claim): string => checked(lines, claim).verdict;
