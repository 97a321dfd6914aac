/*
 * Go programs record an operation's input and output as structs, such as `{Op, Key, Value}` and `{Value, Ok, Err}`.
 * Every struct has all fields, and those that the function does not use hold zero values.
 */

import { isAttempt, isZero, usesExistence } from "./completions.ts";
import { errorTextOf } from "./error-texts.ts";
import { standardName } from "./function-names.ts";
import { answerFields, callFields, isMap, leaveUnread, type RecordFields } from "./record-fields.ts";

/** Moves the function, key and value of a nested input into the record. */
export const unpackInput = (record: RecordFields): void => {
  const field = isMap(record.input) ? "input" : "value";
  const nested = record[field];
  if (!isMap(nested)) return;
  const call = callFields.read(nested, `${field}.`);
  // If the record names its function, only an input with the key is a struct. Any other map is the argument.
  const hasKey = field === "input" && record.key === undefined && call.key !== undefined && call.unread === undefined;
  if (record.f !== undefined && !hasKey) return;
  record.f ??= call.f ?? call.type;
  record.key ??= call.key;
  if (field === "input" && record.output === undefined) record.output = record.value;
  record.input = undefined;
  record.value = call.value;
  leaveUnread(record, ...(call.unread ?? []));
};

const structOf = ({ output }: RecordFields): RecordFields | undefined => {
  if (!isMap(output)) return undefined;
  const answer = answerFields.read(output, "output.");
  const hasOutcome = (answer.error ?? answer.exists ?? answer.success) !== undefined;
  return answer.unread === undefined || (answer.value !== undefined && hasOutcome) ? answer : undefined;
};

const counts: ReadonlySet<string> = new Set(["add", "fetchadd"]);
const updates: ReadonlySet<string> = new Set(["put", "write", "append", "delete", "enqueue", ...counts]);

const structFields = ["value", "success", "exists", "error", "status", "unknown"] as const;

type StructField = (typeof structFields)[number];

/** Whether any call of a function sets a field. If none does, the field's zero value means nothing. */
type IsSet = (field: "success" | "value" | "exists") => boolean;

/** The field of a struct that holds the answer of a function, if it has one. */
const answerFieldOf = (name: string, struct: RecordFields, isSet: IsSet): StructField | undefined => {
  const firstOf = (...fields: readonly StructField[]) => fields.find((field) => (struct[field] ?? null) !== null);
  if (isAttempt(name)) return firstOf("success", "value");
  if (name === "contains") return isSet("exists") ? "exists" : firstOf("value", "success", "exists");
  return !updates.has(name) || (counts.has(name) && isSet("value")) ? "value" : undefined;
};

/** Moves the fields of a struct into its record. Any field that holds something and is not moved counts as unread. */
const unpackOutput = (record: RecordFields, struct: RecordFields, isSet: IsSet, hasAttempts: boolean): void => {
  const name = standardName(record.f as string);
  const answer = answerFieldOf(name, struct, isSet);
  record.output = answer && (struct[answer] ?? null);
  leaveUnread(record, ...(struct.unread ?? []));
  for (const field of structFields) {
    const held = struct[field] ?? null;
    if (field === answer || held === null) continue;
    const isMeant =
      field === "success" || field === "exists"
        ? isSet(field) || (field === "exists" && usesExistence(name) && isZero(struct.value))
        : !isZero(held);
    const isFree = field === "error" ? errorTextOf(record.error) === undefined : (record[field] ?? held) === held;
    const applies = field !== "value" && (field !== "exists" || usesExistence(name));
    if (isMeant && applies && isFree) record[field] = held;
    else if (isMeant) leaveUnread(record, `output.${field === "success" ? "ok" : field}`);
    else if (field === "success" && isZero(record.output) && !hasAttempts)
      record.doubt = "ok is never true, which may mean that it is unused, or that the calls failed";
    else if (field === "success" && answer === undefined) leaveUnread(record, "output.ok");
  }
};

/** Moves the fields of nested outputs into their records. Each record's `f` must be a name. */
export const unpackOutputs = (records: readonly RecordFields[]): void => {
  // If clients write maps as values, a map in a result is such a value.
  if (records.some(({ value }) => isMap(value))) return;
  const structs = records.map(structOf);
  const usersOf = (field: StructField): ReadonlySet<unknown> =>
    new Set(records.filter((_record, at) => !isZero(structs[at]?.[field])).map(({ f }) => f));
  const users = { success: usersOf("success"), value: usersOf("value"), exists: usersOf("exists") };
  // A struct that serves a compare-and-set has `Ok` for that purpose.
  const hasAttempts = records.some(({ f }) => isAttempt(f as string));
  for (const [at, record] of records.entries()) {
    const struct = structs[at];
    if (struct !== undefined) unpackOutput(record, struct, (field) => users[field].has(record.f), hasAttempts);
  }
};
