import { standardName } from "./function-names.ts";
import type { HistoryEvent } from "./history-event.ts";
import type { Fields } from "./map-events.ts";

/**
 * Generates the accepted names of a time field, in lower case without separators. They match `start`, `started_at`,
 * `startTimeNs` and so on.
 */
const timeNames = (...stems: readonly string[]): readonly string[] =>
  ["at", "time", "timestamp", "ts", ""].flatMap((noun) =>
    ["ns", "nanos", "us", "ms", ""].flatMap((unit) => stems.map((stem) => stem + noun + unit)),
  );

type Field =
  | "client"
  | "f"
  | "start"
  | "end"
  | "key"
  | "input"
  | "value"
  | "output"
  | "type"
  | "outcome"
  | "error"
  | "exists"
  | "unknown";

/** The accepted names of each field. If a record has several of them, the one listed first wins. */
const names: { readonly [Name in Field]: readonly string[] } = {
  client: ["client", "process", "clientid", "worker", "workerid", "thread", "session", "pid"],
  f: ["f", "op", "operation", "function", "method", "action", "command", "cmd", "kind", "name"],
  start: timeNames("start", "started", "call", "called", "invoke", "invoked", "begin"),
  end: timeNames("end", "ended", "return", "returned", "complete", "completed", "finish", "finished"),
  key: ["key"],
  input: ["input", "args", "arg", "argument", "request"],
  value: ["value", "val"],
  output: ["output", "result", "response", "answer"],
  type: ["type"],
  outcome: ["status", "outcome", "ok", "success"],
  error: ["error", "err"],
  exists: ["exists", "found"],
  unknown: ["unknown"],
};

/** The fields of a record, under their canonical names. */
export type OperationFields = { -readonly [Name in Field]?: unknown };

const known: ReadonlyMap<string, { readonly field: Field; readonly rank: number }> = new Map(
  Object.entries(names).flatMap(([field, all]) => all.map((name, rank) => [name, { field: field as Field, rank }])),
);

const lookUp = (name: string) => known.get(name) ?? known.get(name.replace(/[_\s-]/g, "").toLowerCase());

/** Whether a field holds the time of an invocation. */
export const isStartField = (name: string): boolean => lookUp(name)?.field === "start";

/**
 * Maps the words that histories use for outcomes to event types. An operation that ended in an error may still have
 * taken effect.
 */
export const outcomes: ReadonlyMap<string, HistoryEvent["type"]> = new Map([
  ...["ok", "success", "succeeded", "true"].map((word) => [word, "ok"] as const),
  ...["fail", "failed"].map((word) => [word, "fail"] as const),
  ...["info", "unknown", "timeout", "error", "pending", "false"].map((word) => [word, "info"] as const),
]);

export const isMap = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const renamed = (fields: Fields): OperationFields => {
  const operation: OperationFields = {};
  const ranks: { [Name in Field]?: number } = {};
  for (const [name, value] of Object.entries(fields)) {
    const found = lookUp(name);
    if (found === undefined || found.rank >= (ranks[found.field] ?? Number.POSITIVE_INFINITY)) continue;
    operation[found.field] = value;
    ranks[found.field] = found.rank;
  }
  return operation;
};

/** Normalizes a record, so that its function is in `f` and its argument in `value`. */
export const operationOf = (fields: Fields): OperationFields => {
  const operation = renamed(fields);
  const { type, input } = operation;
  // Some recorders put the function in `type`.
  if (operation.f === undefined && typeof type === "string" && !outcomes.has(type.toLowerCase())) operation.f = type;
  else operation.outcome ??= type;
  if (input !== undefined && input !== null) {
    if (operation.output === undefined) operation.output = operation.value;
    operation.value = input;
  }
  if (operation.f !== undefined || !isMap(operation.value)) return operation;
  // Porcupine nests the function, key and value inside the input.
  const { f, key, value = null } = operationOf(operation.value);
  return { ...operation, f, key: operation.key ?? key, value };
};

const resultFields: ReadonlySet<Field | undefined> = new Set(["value", "outcome", "error", "exists", "unknown"]);
const updates: ReadonlySet<string> = new Set(["put", "write", "append", "delete", "add", "enqueue"]);
const attempts: ReadonlySet<string> = new Set(["cas", "acquire", "release"]);

/**
 * Extracts the result from a Go struct such as `{Value, Ok, Exists, Unknown}`, whose unused fields hold zero values.
 */
export const withPlainOutput = (operation: OperationFields): OperationFields => {
  const { f, output } = operation;
  if (!isMap(output) || !Object.keys(output).every((name) => resultFields.has(lookUp(name)?.field))) return operation;
  const { value, outcome, error = operation.error, exists, unknown } = renamed(output);
  if (unknown === true) return { ...operation, outcome: "unknown" };
  const name = standardName(String(f));
  if (attempts.has(name)) return { ...operation, error, output: outcome ?? value };
  if (updates.has(name)) return { ...operation, error, output: undefined };
  return { ...operation, error, output: exists === false ? null : (value ?? null) };
};
