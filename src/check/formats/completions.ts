import { equalContent } from "../content-equality.ts";
import { type ErrorMeaning, errorTextOf, meaningOf } from "./error-texts.ts";
import { flagOf } from "./flags.ts";
import { isQuery, isRead, isTake, standardName } from "./function-names.ts";
import type { HistoryEvent } from "./history-event.ts";
import { type Fields, isMap, type RecordFields, type Vocabulary } from "./record-fields.ts";
import type { SourceText } from "./source-text.ts";

/** How a call ended, and with what value. */
export type Completion = Pick<HistoryEvent, "type" | "value" | "error" | "isAbsent" | "isPresent" | "doubt">;

type Stated = "ok" | "fail" | "info";

/** The words for outcomes. An operation that ended in an error may still have taken effect. */
const outcomes: ReadonlyMap<string, Stated> = new Map([
  ...["ok", "success", "succeeded", "true"].map((word) => [word, "ok"] as const),
  ...["fail", "failed"].map((word) => [word, "fail"] as const),
  ...["info", "unknown", "timeout", "error", "pending", "false"].map((word) => [word, "info"] as const),
]);

export const isOutcome = (word: unknown): boolean => outcomes.has(`${word}`.toLowerCase());

/** Whether a value may be the default of an unused field, as in a Go struct. */
export const isZero = (value: unknown): boolean =>
  !value || (Array.isArray(value) ? value.length === 0 : isMap(value) && Object.keys(value).length === 0);

const isNullPair = (value: unknown): boolean => Array.isArray(value) && value.length === 2 && value[1] === null;

/** Whether a query's value holds an answer. A pair of a key and null does not. */
const isFilled = (value: unknown): boolean => !isZero(value) && !isNullPair(value);

/** The reads of a transaction, each a list of a function, a key and a value. */
export const readsIn = (value: unknown): readonly (readonly unknown[])[] =>
  Array.isArray(value) ? value.filter((part) => Array.isArray(part) && isRead(`${part[0]}`)) : [];

const lookups: ReadonlySet<string> = new Set(["delete", "remove", "contains"]);
const attempts: ReadonlySet<string> = new Set(["cas", "acquire", "release"]);

/** Whether a function answers with its success. */
export const isAttempt = (name: string): boolean => attempts.has(standardName(name));

/** The answer for which an error of this function stands, if any. */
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

/**
 * Interprets a completion that has an error. `stated` is the outcome that the record gives, if it gives one. If the
 * record can be read in two ways, the result is the definite reading, with a `doubt`.
 */
export const withError = (name: string, stated: Stated | undefined, value: unknown, error: string): Completion => {
  const meaning = meaningOf(error);
  const answer = meaning && answerOf(name, meaning);
  const hasValue = isQuery(name) && isFilled(value) && stated !== "fail" && stated !== "info";
  if (meaning !== undefined && answer !== undefined && !hasValue) {
    if (meaning.isCertain) return { ...answer, error };
    return {
      ...answer,
      error,
      doubt: `the error may mean that ${resemblances[meaning.kind]}, or that the call failed`,
    };
  }
  if (meaning?.kind === "absent" && name === "txn" && readsIn(value).length === 1 && (value as unknown[]).length === 1)
    return { type: "ok", value, error, doubt: "the error may mean that the key is missing, or that the call failed" };
  if (stated === "ok" || hasValue) return { type: "ok", value, error, doubt: "it has both an answer and an error" };
  return { type: stated ?? "info", value, error };
};

/** Some recorders put the error of a query in its value, as in `:fail :dequeue :empty`. */
export const errorInValue = (name: string, type: string, value: unknown): string | undefined =>
  (type === "fail" || type === "info") && isQuery(name) && typeof value === "string" && meaningOf(value) !== undefined
    ? value
    : undefined;

/** Throws if two synonyms of `output` hold different answers. A word for an outcome is not an answer. */
export const assertOneAnswer = (source: SourceText, vocabulary: Vocabulary, fields: Fields, offset: number): void => {
  const [first, ...others] = Object.keys(fields).filter(
    (name) =>
      vocabulary.fieldOf(name) === "output" &&
      !isZero(fields[name]) &&
      !isMap(fields[name]) &&
      !isOutcome(fields[name]),
  );
  const rival = others.find((name) => !equalContent(fields[name], fields[first!]));
  if (rival !== undefined)
    throw source.error(
      `"${first}" and "${rival}" hold different answers: rename the one that is not the answer`,
      offset,
    );
};

interface Status {
  readonly stated?: Stated;
  readonly error?: string;
}

/** The outcome that a status names, or else the error that it names. Undefined if it is not understood. */
const statusOf = (status: unknown): Status | undefined => {
  if (status === undefined || status === null || status === "") return {};
  const stated = outcomes.get(`${status}`.toLowerCase());
  if (stated !== undefined) return { stated };
  // HTTP's 202 says that the request has not been executed yet.
  if (/^2\d\d\b/.test(`${status}`)) return `${status}`.startsWith("202") ? { error: `${status}` } : { stated: "ok" };
  const error = errorTextOf(status);
  // A status of 0 is success in some systems, and false in others.
  if (error === undefined) return `${status}` === "0" ? undefined : { stated: "ok" };
  return meaningOf(error) !== undefined || /^[45]\d\d\b/.test(error) ? { error } : undefined;
};

/** Whether `completionOf` understands a status. */
export const isStatus = (value: unknown): boolean => statusOf(value) !== undefined;

/** Interprets `ok: false` without an error. */
const withoutSuccess = (name: string, value: unknown): Completion => {
  if (isAttempt(name) || (lookups.has(standardName(name)) && value !== true)) {
    return { type: "refused", value: null, doubt: "ok: false may mean that it was refused, or that the call failed" };
  }
  if (!isRead(name) && !isTake(name)) return { type: "info", value, error: "ok: false" };
  const doubt = "ok: false may mean that nothing was found, or that the call failed";
  return isZero(value) ? { type: "ok", value: null, isAbsent: true, doubt } : { type: "ok", value, doubt };
};

/** Interprets the answer of a call that ended well, together with its `found` flag. */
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

/** Combines all fields of a record that say how the call ended. `value` is its answer. */
export const completionOf = (
  source: SourceText,
  record: RecordFields,
  { name, value, offset }: { readonly name: string; readonly value: unknown; readonly offset: number },
): Completion => {
  const success = flagOf(record.success) ?? record.success;
  const words = [record.type, record.status, success].filter((word) => word !== false);
  const said = words.map((word) => {
    const status = statusOf(word);
    if (status !== undefined) return status;
    throw source.error(`expected the outcome to be ok, fail or info, found ${JSON.stringify(word)}`, offset);
  });
  const error = errorTextOf(record.error) ?? said.find((one) => one.error !== undefined)?.error;
  // If the fields disagree, a failure or a timeout says more than "ok", which may only mean that the call returned.
  const stated = (["info", "fail", "ok"] as const).find((type) => said.some((one) => one.stated === type));
  const isDenied = success === false || record.status === false;
  const isUnknown = flagOf(record.unknown) === true;
  const errors = error === undefined ? {} : { error };
  // Only the type of an event settles that its value is not an answer.
  const isWithheld = record.type === "info" || record.type === "fail";
  if ((isUnknown || stated === "info") && !isWithheld && isQuery(name) && isFilled(value))
    return { type: "ok", value, ...errors, doubt: "it has both an answer and an error" };
  if (isUnknown) return { type: "info", value, ...errors };
  if (error !== undefined) return withError(name, isDenied && stated === "ok" ? undefined : stated, value, error);
  if (stated === "info" || stated === "fail") return { type: stated, value };
  const exists = flagOf(record.exists);
  if (isDenied && !(exists === false && isQuery(name))) return withoutSuccess(name, value);
  const refuse = (what: string): never => {
    throw source.error(`this ${name} ${what}`, offset);
  };
  if (standardName(name) === "contains" && value === !exists && exists !== undefined)
    refuse(`has the answer ${value}, but its flag says ${exists}`);
  const completion = exists === undefined ? { type: "ok" as const, value } : withExistence(name, value, exists, refuse);
  const isErrorEmpty = isMap(record.error) && isZero(record.error) && !(isQuery(name) && isFilled(value));
  const doubt = isErrorEmpty ? "the error {} may be none, or an exception that lost its text in JSON" : record.doubt;
  return doubt === undefined ? completion : { ...completion, doubt };
};

/** Whether `completionOf` reads the `found` flag of a function. */
export const usesExistence = (name: string): boolean =>
  isRead(name) || isTake(name) || standardName(name) === "contains";
