import { fieldsOf, listOf, optional, type Shape, wholeNumber } from "../../model/index.ts";
import { HistoryFormatError } from "../formats/history-format-error.ts";
import type { CoordinationRecord } from "./records.ts";

const text: Shape = (value) => typeof value === "string";
const flag: Shape = (value) => typeof value === "boolean";
const change = { key: text, value: (value: unknown) => value === null || text(value) };
const interval = { startMs: Number.isFinite, endMs: Number.isFinite };

const fieldsByKind: ReadonlyMap<unknown, Readonly<Record<string, Shape>>> = new Map(
  Object.entries({
    write: { revision: wholeNumber, changes: listOf(fieldsOf(change, "ignored")) },
    watch: { watch: text, prefix: text, fromRevision: wholeNumber },
    events: {
      watch: text,
      revision: wholeNumber,
      events: listOf(fieldsOf({ ...change, revision: wholeNumber }, "ignored")),
    },
    "lease renewed": { lease: wholeNumber, ttlMs: Number.isFinite, ...interval },
    "lease revoked": { lease: wholeNumber, startMs: Number.isFinite },
    "lease seen": { lease: wholeNumber, alive: flag, overdue: optional(flag), ...interval },
    "lock held": { name: text, token: wholeNumber, ...interval },
    "fenced write": { name: text, token: wholeNumber, revision: wholeNumber },
  } satisfies Record<CoordinationRecord["kind"], object>),
);

type Fields = Readonly<Record<string, unknown>> & {
  readonly kind?: unknown;
  readonly startMs?: number;
  readonly endMs?: number;
};

const parsed = (line: string): Fields | null => {
  try {
    return Object(JSON.parse(line));
  } catch {
    return null;
  }
};

const errorOf = (record: Fields | null): string | null => {
  if (record === null) return "this line is not valid JSON: write one record a line";
  const fields = fieldsByKind.get(record.kind);
  if (fields === undefined) return `"kind" must be one of: ${[...fieldsByKind.keys()].join(", ")}`;
  const wrong = Object.keys(fields).find((name) => !fields[name]!(record[name]));
  if (wrong !== undefined) return `"${wrong}" is missing or has the wrong type: see docs/guides/coordination.md`;
  return Number(record.endMs) < Number(record.startMs) ? '"endMs" is before "startMs": take both from one clock' : null;
};

/** Whether a text starts with a coordination record. Register histories have writes too, but without `changes`. */
export const isCoordinationText = (content: string): boolean => {
  const first = parsed(/^\s*(\{.*)/.exec(content)?.[1] ?? "");
  return first !== null && fieldsByKind.has(first.kind) && (first.kind !== "write" || "changes" in first);
};

/** Parses one JSON record per line. Throws `HistoryFormatError` for an invalid record. */
export const readCoordinationRecords = (content: string, file: string): CoordinationRecord[] =>
  content.split("\n").flatMap((line, at) => {
    if (line.trim() === "") return [];
    const record = parsed(line.trim());
    const error = errorOf(record);
    if (error !== null) throw new HistoryFormatError(error, { file, line: at + 1, column: 1 });
    return [record as CoordinationRecord];
  });
