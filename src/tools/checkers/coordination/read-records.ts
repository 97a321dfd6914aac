import { HistoryFormatError } from "../formats/history-format-error.ts";
import { jsonValueOf } from "../formats/json-reader.ts";
import { Reading } from "../formats/reading.ts";
import { type Fields, isMap } from "../formats/record-fields.ts";
import type { CoordinationRecord } from "./records.ts";

/**
 * Converts the value of a field, or returns `invalid` if the value does not fit. The names of nested fields that it
 * does not read are added to `unread`.
 */
type Convert = (value: unknown, unread: Set<string>) => unknown;
type Shape = Readonly<Record<string, Convert>>;

const invalid = Symbol("invalid");

const only =
  (fits: (value: unknown) => boolean): Convert =>
  (value) =>
    fits(value) ? value : invalid;

const text = only((value) => typeof value === "string");
const flag = only((value) => typeof value === "boolean");
const id = only((value) => typeof value === "string" || typeof value === "number");
/** Converts a timestamp. Rounding it to a double is harmless, because a double is far more precise than a clock. */
const time: Convert = (value) =>
  typeof value === "number" ? value : typeof value === "string" && /^-?\d+\.\d+$/.test(value) ? Number(value) : invalid;

/**
 * Converts an integer. It accepts text too, because the JSON parser and etcd both represent 64-bit integers as strings.
 */
const count: Convert = (value) => {
  if (typeof value === "number") return Number.isSafeInteger(value) && value >= 0 ? value : invalid;
  if (typeof value !== "string" || !/^\d+$/.test(value)) return invalid;
  return Number.isSafeInteger(Number(value)) ? Number(value) : BigInt(value);
};

/** The converted fields, or the name of the first one that does not fit. */
const converted = (fields: Fields, shape: Shape, unread: Set<string>): Fields | string => {
  for (const name of Object.keys(fields)) if (!Object.hasOwn(shape, name)) unread.add(name);
  const entries = Object.entries(shape).map(([name, convert]) => [name, convert(fields[name], unread)] as const);
  return (
    entries.find(([, value]) => value === invalid)?.[0] ??
    Object.fromEntries(entries.filter(([, value]) => value !== undefined))
  );
};

const listOf =
  (shape: Shape): Convert =>
  (value, unread) => {
    if (!Array.isArray(value) || !value.every(isMap)) return invalid;
    const items = value.map((item) => converted(item, shape, unread));
    return items.some((item) => typeof item === "string") ? invalid : items;
  };

const change = { key: text, value: only((value) => value === null || typeof value === "string") };
const interval = { startMs: time, endMs: time };

const shapes: ReadonlyMap<unknown, Shape> = new Map(
  Object.entries({
    write: { revision: count, changes: listOf(change) },
    watch: { watch: text, prefix: text, fromRevision: count },
    events: { watch: text, revision: count, events: listOf({ ...change, revision: count }) },
    "lease renewed": { lease: id, ttlMs: time, ...interval },
    "lease revoked": { lease: id, startMs: time },
    "lease seen": { lease: id, alive: flag, overdue: only((value = false) => typeof value === "boolean"), ...interval },
    "lock held": { name: text, token: count, ...interval },
    "fenced write": { name: text, token: count, revision: count },
  } satisfies Record<CoordinationRecord["kind"], Shape>).map(([kind, shape]) => [kind, { kind: text, ...shape }]),
);

/** The record on a line, or what is wrong with it. */
const recordOf = (line: string, reading: Reading): Fields | string => {
  const fields = jsonValueOf(line);
  if (!isMap(fields)) return "this line is not a valid JSON object: write one record a line";
  const shape = shapes.get(fields["kind"]);
  if (shape === undefined) return `"kind" must be one of: ${[...shapes.keys()].join(", ")}`;
  const unread = new Set<string>();
  const record = converted(fields, shape, unread);
  if (typeof record === "string") return `"${record}" is missing or has the wrong type: see docs/store/coordination.md`;
  reading.countUnread([...unread]);
  return Number(record["endMs"]) < Number(record["startMs"])
    ? '"endMs" is before "startMs": take both from one clock'
    : record;
};

/**
 * Whether a text starts with a coordination record. A write counts only if it has `changes`, because register histories
 * contain writes too.
 */
export const isCoordinationText = (content: string): boolean => {
  const first = jsonValueOf(/^\s*(\{.*)/.exec(content)?.[1] ?? "");
  return isMap(first) && shapes.has(first["kind"]) && (first["kind"] !== "write" || "changes" in first);
};

/** Parses one JSON record per line. Throws `HistoryFormatError` for an invalid record. */
export const readCoordinationRecords = (
  content: string,
  file: string,
  reading: Reading = new Reading(),
): CoordinationRecord[] =>
  content.split("\n").flatMap((line, at) => {
    if (line.trim() === "") return [];
    const record = recordOf(line.trim(), reading);
    if (typeof record === "string") throw new HistoryFormatError(record, { file, line: at + 1, column: 1 });
    return [record as CoordinationRecord];
  });
