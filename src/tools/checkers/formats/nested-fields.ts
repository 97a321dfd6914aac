/*
 * Go programs record an operation's input and output as structs, such as `{Op, Key, Value}` and `{Value, Ok, Err}`.
 * Every struct has all fields, and those that the function does not use hold zero values.
 */

import { equalContent } from "../content-equality.ts";
import { isAttempt, isZero, usesExistence } from "./completions.ts";
import { doubtOf, type Rival } from "./doubts.ts";
import { errorTextOf } from "./error-texts.ts";
import { flagOf } from "./flags.ts";
import { isQuery, standardName } from "./function-names.ts";
import { answerFields, callFields, isMap, leaveUnread, type RecordFields } from "./record-fields.ts";
import type { SourceText } from "./source-text.ts";

/** Moves the function, key and value of a nested input into the record. */
export const unpackInput = (source: SourceText, record: RecordFields, offset: number): void => {
  const field = isMap(record.input) ? "input" : "value";
  const nested = record[field];
  if (!isMap(nested)) return;
  const call = callFields.read(nested, `${field}.`);
  // If the record already names its function, a map is treated as a struct only if it is in `input` and supplies the
  // key. Any other map is the call's argument.
  const hasKey = field === "input" && record.key === undefined && call.key !== undefined && call.unread === undefined;
  if (record.f !== undefined && !hasKey) return;
  if (!isZero(call.key) && !equalContent(record.key ?? call.key, call.key))
    throw source.error(`"key" and "${field}.key" differ: rename the one that is not the key`, offset);
  record.f ??= call.f ?? call.type;
  for (const [name, held] of Object.entries({ op: call.f, type: call.type }))
    if (!isZero(held) && held !== record.f) leaveUnread(record, `${field}.${name}`);
  record.key ??= call.key;
  if (field === "input" && record.output === undefined) record.output = record.value;
  else if (field === "input" && !isZero(record.value) && record.value !== call.value) leaveUnread(record, "value");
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

/** Updates that may answer with a sum or a flag, or not at all. */
const mayAnswer: ReadonlySet<string> = new Set(["add", "remove", "broadcast"]);
const updates: ReadonlySet<string> = new Set(["put", "write", "append", "delete", "enqueue"]);

const structFields = ["value", "success", "exists", "error", "status", "unknown"] as const;

type StructField = (typeof structFields)[number];

const labelOf = (field: StructField): string => `output.${field === "success" ? "ok" : field}`;

/** How the calls of one function use the fields of their output struct, over the whole history. */
interface Usage {
  /** The fields that are nonzero in at least one call. All other fields may simply be unused. */
  readonly set: Set<StructField>;
  /** Whether some call has `Ok: false` without an error. */
  isDenied: boolean;
}

/** Facts about the whole history that help to interpret any of its structs. */
interface Context {
  /**
   * Whether the history has a call that returns whether it succeeded, such as a compare-and-set. If so, `Ok` may exist
   * only for those calls, and be unused in the others.
   */
  readonly hasAttempts: boolean;
  /** The zero values, such as 0 or "", that some client writes. */
  readonly writtenZeros: ReadonlySet<unknown>;
}

/** The field of a struct that is taken as the answer, if any, and an alternative answer if the struct is ambiguous. */
interface Answer {
  readonly field?: StructField | undefined;
  readonly rival?: Rival;
}

const unusedRemedy = "leave out the fields that a function does not use";

const rivalOf = (cause: string, result: unknown): Rival => ({ cause, remedy: unusedRemedy, result });

/** Chooses the answer of a function that returns true or false. The answer may be in `Ok`, `Value` or `Exists`. */
const flagAnswerOf = (name: string, struct: RecordFields, { set, isDenied }: Usage): Answer => {
  const isFlag = (field: StructField): boolean =>
    // If a compare-and-set returns a number, that is the value it saw, and not a flag.
    field === "value" && isAttempt(name) ? typeof struct.value === "boolean" : flagOf(struct[field]) !== undefined;
  const order = isAttempt(name) ? (["success", "value"] as const) : (["exists", "value", "success"] as const);
  const flags = order.filter(isFlag);
  const field = flags.find((one) => set.has(one)) ?? flags.find((one) => one !== "exists") ?? flags[0];
  if (field === undefined) return { field: (struct.value ?? null) === null ? undefined : "value" };
  // Whether the field `one` could be the answer instead of the chosen field. It could if some call sets it. It also
  // could if the chosen field is `Ok`, and `Ok` may only mean that the call returned: this is so if `Ok` is never false
  // without an error, or if `one` is a boolean too.
  const mayAnswerToo = (one: StructField): boolean =>
    set.has(one) || (field === "success" && (!isDenied || typeof struct[one] === "boolean"));
  const other = flags.find(
    (one) => one !== "success" && flagOf(struct[one]) !== flagOf(struct[field]) && mayAnswerToo(one),
  );
  if (other === undefined) return { field };
  const cause = `its answer may be in ${labelOf(field)} or in ${labelOf(other)}`;
  return { field, rival: rivalOf(cause, flagOf(struct[other])) };
};

const answerOf = (name: string, struct: RecordFields, usage: Usage): Answer => {
  if (isAttempt(name) || name === "contains") return flagAnswerOf(name, struct, usage);
  if (updates.has(name)) return {};
  if (usage.set.has("value")) return { field: "value" };
  // `Value` is zero in every call, so it may be unused. It is still the likely answer if it is 0 from `fetchadd`, or
  // false from `remove` or `broadcast`. For other updates it is unlikely to be the answer, because then none of the
  // calls would have changed anything.
  const isLikely =
    name === "fetchadd" ? struct.value === 0 : mayAnswer.has(name) && name !== "add" && struct.value === false;
  if (isLikely) return { field: "value", rival: rivalOf("output.value is never set, and may be unused", null) };
  return mayAnswer.has(name) || name === "fetchadd" ? {} : { field: "value" };
};

/** Interprets an `Ok` or an `Exists` that is false in every call of the function, and so may be unused. */
const readUnsetFlag = (record: RecordFields, field: "success" | "exists", usage: Usage, context: Context): void => {
  const name = standardName(record.f as string);
  if (field === "success") {
    if (isZero(record.output) && !context.hasAttempts)
      record.doubt = doubtOf(
        "ok is never true, which may mean that it is unused, or that the calls failed",
        unusedRemedy,
      );
    else leaveUnread(record, labelOf(field));
  } else if (isQuery(name) && usesExistence(name) && isZero(record.output)) {
    const cause = "exists is never true, so it may be unused and the zero may be a value";
    record.exists ??= false;
    // If clients also write this zero value, it may be a real value in some reads and a missing key in others.
    if (context.writtenZeros.has(record.output)) record.doubt ??= doubtOf(cause, unusedRemedy);
    // Other calls return a value although their flag is false too, so the flag looks unused. But the program may still
    // record a missing key as zero, so check both readings.
    else if (usage.set.has("value")) record.rival = rivalOf(cause, record.output);
  } else if (usesExistence(name)) leaveUnread(record, labelOf(field));
};

/**
 * Moves the fields of an output struct into its record. A field that may carry information but is not moved is marked
 * as unread.
 */
const unpackOutput = (record: RecordFields, struct: RecordFields, usage: Usage, context: Context): void => {
  const name = standardName(record.f as string);
  const { field: answer, rival } = answerOf(name, struct, usage);
  record.output = answer && (struct[answer] ?? null);
  if (rival !== undefined) record.rival = rival;
  leaveUnread(record, ...(struct.unread ?? []));
  for (const field of structFields) {
    const held = struct[field] ?? null;
    if (field === answer || held === null) continue;
    const isFlag = field === "success" || field === "exists";
    const isMeant = isFlag ? usage.set.has(field) : !isZero(held);
    const isFree = field === "error" ? errorTextOf(record.error) === undefined : (record[field] ?? held) === held;
    const applies = field !== "value" && (field !== "exists" || usesExistence(name));
    if (isMeant && applies && isFree) record[field] = held;
    else if (isMeant || (field === "value" && (name === "contains" || mayAnswer.has(name)) && flagOf(held) === false))
      leaveUnread(record, labelOf(field));
    else if (isFlag) readUnsetFlag(record, field, usage, context);
  }
};

const usagesOf = (
  records: readonly RecordFields[],
  structs: readonly (RecordFields | undefined)[],
): ReadonlyMap<unknown, Usage> => {
  const usages = new Map<unknown, Usage>();
  for (const [at, struct] of structs.entries()) {
    if (struct === undefined) continue;
    const { f, error, end } = records[at]!;
    const usage = usages.getOrInsertComputed(f, () => ({ set: new Set(), isDenied: false }));
    for (const field of structFields) if (!isZero(struct[field])) usage.set.add(field);
    const hasFailed = isZero(end) || !isZero(struct.unknown) || errorTextOf([error, struct.error]) !== undefined;
    usage.isDenied ||= struct.success === false && !hasFailed;
  }
  return usages;
};

/** Moves the fields of nested outputs into their records. Each record's `f` must be a name. */
export const unpackOutputs = (records: readonly RecordFields[]): void => {
  // If clients write maps as values, a map in an output is a stored value and not a struct.
  if (records.some(({ value }) => isMap(value))) return;
  const structs = records.map(structOf);
  const usages = usagesOf(records, structs);
  if (usages.size === 0) return;
  const writers = records.filter(({ f }) => !isQuery(f as string) && standardName(f as string) !== "delete");
  const context = {
    hasAttempts: records.some(({ f }) => isAttempt(f as string)),
    writtenZeros: new Set(writers.flatMap(({ value }) => [value].flat().filter((part) => part !== null && !part))),
  };
  for (const [at, record] of records.entries()) {
    const struct = structs[at];
    if (struct !== undefined) unpackOutput(record, struct, usages.get(record.f)!, context);
  }
};
