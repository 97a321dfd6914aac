import { answerAndError, doubtOf } from "./doubts.ts";
import { type ErrorMeaning, errorTextOf, meaningOf } from "./error-texts.ts";
import { flagOf } from "./flags.ts";
import { isQuery, isRead, isTake, standardName } from "./function-names.ts";
import type { HistoryEvent } from "./history-event.ts";
import { ignoreOption } from "./ignored-fields.ts";
import { type Fields, isMap, operationFields, type RecordFields } from "./record-fields.ts";
import type { SourceText } from "./source-text.ts";

/** How a call ended, and with what value. */
export type Completion = Pick<HistoryEvent, "type" | "value" | "error" | "isAbsent" | "isPresent" | "doubt" | "rival">;

/** The function, key and answer (`value`) of a call, which are needed to interpret its outcome. */
interface Call {
  readonly name: string;
  readonly key: unknown;
  readonly value: unknown;
}

/** The key of a call: the record's key field if it has one, or else the first item of an argument that is a pair. */
export const keyOf = (key: unknown, argument: unknown): unknown =>
  key ?? (Array.isArray(argument) && argument.length === 2 ? argument[0] : undefined);

type Stated = "ok" | "fail" | "info";

/**
 * Maps the words that recorders use for outcomes to event types. "error" maps to `info`, because an operation that
 * ended in an error may still have taken effect.
 */
const outcomes: ReadonlyMap<string, Stated> = new Map([
  ...["ok", "success", "succeeded", "committed", "true"].map((word) => [word, "ok"] as const),
  ...["fail", "failed", "aborted"].map((word) => [word, "fail"] as const),
  ...["info", "unknown", "timeout", "error", "pending", "false"].map((word) => [word, "info"] as const),
]);

export const isOutcome = (word: unknown): boolean => outcomes.has(`${word}`.toLowerCase());

/** Whether a value may be the default of an unused field, as in a Go struct. */
export const isZero = (value: unknown): boolean =>
  !value || (Array.isArray(value) ? value.length === 0 : isMap(value) && Object.keys(value).length === 0);

export const isNullPair = (value: unknown): boolean => Array.isArray(value) && value.length === 2 && value[1] === null;

/** Whether a query's value holds an answer. Zero values and `[key, null]` pairs do not count. */
export const isFilled = (value: unknown): boolean => !isZero(value) && !isNullPair(value);

/** The read micro-operations of a transaction. Each has the form `[function, key, value]`. */
export const readsIn = (value: unknown): readonly (readonly unknown[])[] =>
  Array.isArray(value) ? value.filter((part) => Array.isArray(part) && isRead(`${part[0]}`)) : [];

const lookups: ReadonlySet<string> = new Set(["delete", "remove", "contains"]);
const attempts: ReadonlySet<string> = new Set(["cas", "acquire", "release"]);

/** Whether a function returns whether it succeeded, as compare-and-set does. Such functions are called attempts. */
export const isAttempt = (name: string): boolean => attempts.has(standardName(name));

/**
 * Converts an error that is really an answer, such as "key not found" from a read, to that answer. Returns undefined if
 * the error is not an answer of this function.
 */
const answerOf = (name: string, { kind }: ErrorMeaning): Completion | undefined => {
  const isCas = standardName(name) === "cas";
  if (kind === "mismatch") return isCas ? { type: "refused", value: null } : undefined;
  if (kind === "empty") return isTake(name) ? { type: "ok", value: null, isAbsent: true } : undefined;
  if (isRead(name) || isTake(name)) return { type: "ok", value: null, isAbsent: true };
  if (isCas) return { type: "refused", value: null, isAbsent: true };
  return lookups.has(standardName(name)) ? { type: "ok", value: false, isAbsent: true } : undefined;
};

const resemblances: { readonly [Kind in ErrorMeaning["kind"]]: string } = {
  absent: "the key is missing",
  empty: "the queue is empty",
  mismatch: "the comparison failed",
};

const errorDoubt = (kind: ErrorMeaning["kind"]) =>
  doubtOf(`the error may mean that ${resemblances[kind]}, or that the call failed`);

/**
 * Interprets a completion that has an error. `stated` is the outcome that the record states, if any. If the record
 * could mean either an answer or an unknown outcome, the result is the answer, marked with a `doubt`.
 */
export const withError = ({ name, key, value }: Call, stated: Stated | undefined, error: string): Completion => {
  const meaning = meaningOf(error, key);
  const answer = meaning && answerOf(name, meaning);
  const hasValue = isQuery(name) && isFilled(value) && stated !== "fail" && stated !== "info";
  if (meaning !== undefined && answer !== undefined && !hasValue) {
    if (meaning.isCertain) return { ...answer, error };
    return {
      ...answer,
      error,
      doubt: errorDoubt(meaning.kind),
    };
  }
  if (meaning?.kind === "absent" && name === "txn" && readsIn(value).length === 1 && (value as unknown[]).length === 1)
    return { type: "ok", value, error, doubt: errorDoubt("absent") };
  if (stated === "ok" || hasValue) return { type: "ok", value, error, doubt: answerAndError };
  return { type: stated ?? "info", value, error };
};

/** Finds the error of a query in its value, where some recorders put it: `:fail :dequeue :empty`. */
export const errorInValue = (name: string, type: string, value: unknown): string | undefined =>
  (type === "fail" || type === "info") && isQuery(name) && typeof value === "string" && meaningOf(value) !== undefined
    ? value
    : undefined;

interface Status {
  readonly stated?: Stated;
  readonly error?: string;
}

/**
 * Parses a status field as an outcome or, failing that, as an error. Returns undefined if the status is not understood.
 */
const statusOf = (status: unknown): Status | undefined => {
  if (status === undefined || status === null || status === "") return {};
  const stated = outcomes.get(`${status}`.toLowerCase());
  if (stated !== undefined) return { stated };
  // HTTP's 202 says that the request has not been executed yet.
  if (/^2\d\d\b/.test(`${status}`)) return `${status}`.startsWith("202") ? { error: `${status}` } : { stated: "ok" };
  const error = errorTextOf(status);
  // A status that says "no error" means success. The exception is 0, which means success in some systems and false in
  // others.
  if (error === undefined) return `${status}` === "0" ? undefined : { stated: "ok" };
  return meaningOf(error) !== undefined || /^[45]\d\d\b/.test(error) ? { error } : undefined;
};

/** Whether `completionOf` understands a status. */
export const isStatus = (value: unknown): boolean => statusOf(value) !== undefined;

/** The outcome that a status names, if it names one. */
export const statedBy = (status: unknown): Stated | undefined => statusOf(status)?.stated;

/** Interprets `ok: false` without an error. */
const withoutSuccess = (name: string, value: unknown): Completion => {
  if (isAttempt(name) || (lookups.has(standardName(name)) && value !== true)) {
    const doubt = doubtOf("ok: false may mean that it was refused, or that the call failed");
    return { type: "refused", value: null, doubt };
  }
  if (!isRead(name) && !isTake(name)) return { type: "info", value, error: "ok: false" };
  const doubt = doubtOf("ok: false may mean that nothing was found, or that the call failed");
  return isZero(value) ? { type: "ok", value: null, isAbsent: true, doubt } : { type: "ok", value, doubt };
};

/**
 * Interprets a successful call that has a `found` flag (`exists`). Calls `refuse` if the flag contradicts the value.
 */
const withExistence = (name: string, value: unknown, exists: boolean, refuse: (what: string) => never): Completion => {
  if (standardName(name) === "contains") return { type: "ok", value: exists };
  if (!isRead(name) && !isTake(name)) return { type: "ok", value };
  if (!exists) {
    if (!isFilled(value)) return { type: "ok", value: null, isAbsent: true };
    return refuse(`found nothing, but has the value ${JSON.stringify(value)}`);
  }
  if (value !== null && !isNullPair(value)) return { type: "ok", value, isPresent: true };
  return refuse("found a value, but has none: null stands for a missing one, so record the value that was found");
};

/**
 * Statuses that explain why a call has no answer. With these statuses, as with an error, the record's other fields hold
 * only zero values.
 */
const unanswered = /^(?:timeout|pending|unknown)$/i;

/** Interprets a call that is said to have failed or timed out, but has no error. */
const withoutError = ({ name, value }: Call, stated: Stated, { exists, status }: RecordFields): Completion => {
  if (flagOf(exists) !== false || !usesExistence(name) || unanswered.test(`${status}`)) return { type: stated, value };
  const doubt = doubtOf(
    "found: false may mean that nothing was found, or that the call failed",
    'record a missing key as "ok", and a failure with its error',
  );
  return { type: "ok", ...(isQuery(name) ? { value: null, isAbsent: true } : { value: false }), doubt };
};

/**
 * Adds a doubt to a completion that was read as "not found", if another field of the record says that a value was
 * found.
 */
const unlessFound = (completion: Completion, name: string, { exists, output }: RecordFields): Completion => {
  const hasOutput = isQuery(name) && isFilled(output) && !isMap(output) && output !== completion.error;
  const isFound = usesExistence(name) && (flagOf(exists) === true || (hasOutput && !isOutcome(output)));
  return completion.isAbsent === true && isFound ? { doubt: answerAndError, ...completion } : completion;
};

const unknownOutcome = (word: unknown, fields: Fields): string => {
  const nameIn = (struct: unknown): string | undefined =>
    Object.entries(isMap(struct) ? struct : {}).find(
      ([name, held]) => held === word && ["type", "status", "success"].includes(operationFields.fieldOf(name) ?? ""),
    )?.[0];
  const field = nameIn(fields) ?? `output.${Object.values(fields).map(nameIn).find(Boolean)}`;
  const remedy = `replace it with one of these; if "${field}" never marks a failure or a timeout, give ${ignoreOption(field)}`;
  return `expected the outcome to be ok, fail or info, found ${JSON.stringify(word)}: ${remedy}`;
};

/** Combines all fields of a record that say how the call ended. */
export const completionOf = (
  source: SourceText,
  record: RecordFields,
  call: Call & { readonly offset: number; readonly fields: Fields },
): Completion => {
  const { name, value, offset } = call;
  const success = flagOf(record.success) ?? record.success;
  const words = [record.type, record.status, success].filter((word) => word !== false);
  const said = words.map((word) => {
    const status = statusOf(word);
    if (status !== undefined) return status;
    throw source.error(unknownOutcome(word, call.fields), offset);
  });
  const error = errorTextOf(record.error) ?? said.find((one) => one.error !== undefined)?.error;
  // If the fields disagree, a timeout or a failure overrides "ok", because "ok" may only mean that the call returned.
  const stated = (["info", "fail", "ok"] as const).find((type) => said.some((one) => one.stated === type));
  const isDenied = success === false || record.status === false;
  const isUnknown = flagOf(record.unknown) === true;
  const errors = error === undefined ? {} : { error };
  // A query with an unknown outcome may still carry a value. That value is read as a doubtful answer, unless the
  // event's own `type` is `info` or `fail`.
  const isWithheld = record.type === "info" || record.type === "fail";
  if ((isUnknown || stated === "info") && !isWithheld && isQuery(name) && isFilled(value))
    return { type: "ok", value, ...errors, doubt: answerAndError };
  if (isUnknown) return { type: "info", value, ...errors };
  if (error !== undefined)
    return unlessFound(withError(call, isDenied && stated === "ok" ? undefined : stated, error), name, record);
  if (stated === "info" || stated === "fail") return withoutError(call, stated, record);
  const exists = flagOf(record.exists);
  if (isDenied && !(exists === false && isQuery(name))) return withoutSuccess(name, value);
  const refuse = (what: string): never => {
    throw source.error(`this ${name} ${what}`, offset);
  };
  const isDisputed = value === !exists || (!exists && flagOf(record.output) === true);
  if (standardName(name) === "contains" && isDisputed && exists !== undefined)
    refuse(`has the answer ${value}, but its flag says ${exists}`);
  const completion = exists === undefined ? { type: "ok" as const, value } : withExistence(name, value, exists, refuse);
  const isErrorEmpty = isMap(record.error) && isZero(record.error) && !(isQuery(name) && isFilled(value));
  const { rival } = record;
  const doubt = isErrorEmpty ? emptyError : record.doubt;
  return { ...completion, ...(doubt && { doubt }), ...(rival && { rival }) };
};

const emptyError = doubtOf("the error {} may be none, or an exception that lost its text in JSON");

/**
 * Whether a record has a `found` flag that was not used for its completion, and so must be reported as unread. `found:
 * false` on a failed call does not count, because false is just the field's default.
 */
export const ignoresExistence = (name: string, { exists }: RecordFields, { type }: Completion): boolean =>
  flagOf(exists) !== undefined && (!usesExistence(name) || (type !== "ok" && flagOf(exists) === true));

/** Whether `completionOf` reads the `found` flag of a function. */
export const usesExistence = (name: string): boolean =>
  isRead(name) || isTake(name) || standardName(name) === "contains";
