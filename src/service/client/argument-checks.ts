import { type KnownOptions, warnOfUnknownOptions } from "../../model/arguments/unknown-options.ts";
import { clone, type NodeId, PlainDataError, refusalOf } from "../../model/index.ts";
import { addressOf, memberMax } from "../wire/configuration-fields.ts";
import type { CallOptions, CloseOptions } from "./client-options.ts";
import { ArgumentError } from "./service-errors.ts";

const textShownMax = 40;

/** Formats a value for an error message, without calling any of its code: a getter may throw. */
export const shownValue = (value: unknown): string => {
  if (typeof value === "string")
    return JSON.stringify(value.length > textShownMax ? `${value.slice(0, textShownMax)}…` : value);
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null) return String(value);
  return Array.isArray(value) ? "an array" : "an object";
};

/** Turns a thrown error into a rejected promise. */
export const attempt = <T>(call: () => Promise<T>): Promise<T> => {
  try {
    return call();
  } catch (error) {
    return Promise.reject(error);
  }
};

/** @throws ArgumentError if `isRight` is false. */
export const check = (isRight: boolean, argument: string, expected: string, value: unknown): void => {
  if (!isRight) throw new ArgumentError(argument, expected, shownValue(value));
};

/** Validates an options object. */
export const checkOptions = (options: unknown, argument = "options"): void =>
  check(typeof options === "object" && options !== null, argument, "an object", options);

/**
 * Validates a signal by its methods and not with `instanceof`, since a signal from another realm has a different class.
 */
const checkSignal = (signal: unknown): void => {
  const { aborted, addEventListener } = Object(signal) as Partial<AbortSignal>;
  check(typeof aborted === "boolean" && typeof addEventListener === "function", "signal", "an AbortSignal", signal);
};

const callOptions: KnownOptions<CallOptions> = { signal: true };
const closeOptions: KnownOptions<CloseOptions> = { drainMs: true };

/** The signal in the options of a call. Warns of options that are not `known`. */
export const signalOf = (
  call: string,
  options: CallOptions | undefined,
  known: KnownOptions<CallOptions> = callOptions,
): AbortSignal | undefined => {
  if (options === undefined) return undefined;
  checkOptions(options);
  warnOfUnknownOptions(call, options, known);
  const { signal } = options;
  if (signal !== undefined) checkSignal(signal);
  return signal;
};

/** Validates the consistency of a query. */
export const checkConsistency = (consistency: unknown): void => {
  if (consistency === "linearizable" || consistency === "serializable") return;
  const hint = typeof consistency === "object" && consistency !== null ? " (options are the next argument)" : "";
  check(false, "consistency", `"linearizable" or "serializable"${hint}`, consistency);
};

/** Validates a count or a duration. */
export const checkWholeNumber = (value: unknown, argument: string): void =>
  check(Number.isSafeInteger(value) && (value as number) >= 0, argument, "a whole number of at least 0", value);

/** Validates a revision of the store. */
export const checkRevision = (value: unknown, argument: string): void =>
  check(
    Number.isSafeInteger(value) && (value as number) >= 1,
    argument,
    "a revision, a whole number of at least 1",
    value,
  );

/** Validates an optional flag. */
export const checkFlag = (value: unknown, argument: string): void =>
  check(value === undefined || typeof value === "boolean", argument, "true or false", value);

/**
 * Reads `drainMs` from the options of `close`. `options` may be a string: if `close` is used as a signal handler, Node
 * passes it the name of the signal.
 */
export const drainMsOf = (options: unknown): number => {
  warnOfUnknownOptions("close", options, closeOptions);
  const { drainMs = 0 } = Object(options) as { readonly drainMs?: number };
  check(typeof drainMs === "number" && drainMs >= 0, "drainMs", "a number of at least 0", drainMs);
  return drainMs;
};

const isMember = (value: unknown): boolean =>
  Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= memberMax;

/** Validates the id of a replica. */
export const checkMember = (value: unknown, argument: string): void =>
  check(isMember(value), argument, `the id of a replica, 0 to ${memberMax}`, value);

/** Validates the address of a replica. */
export const checkAddress = (value: unknown, argument: string): void =>
  check(typeof value === "string" && addressOf(value) !== undefined, argument, "an address, host:port", value);

/** Validates a list of replica ids. */
export const checkMembers = (value: unknown, argument: string): void => {
  check(Array.isArray(value), argument, "an array of replica ids", value);
  for (const [at, id] of (value as readonly NodeId[]).entries()) checkMember(id, `${argument}[${at}]`);
};

/** The levels that a message wraps around a command or query. They count towards the limit of plain data. */
const envelopeDepth = 2;

/**
 * A copy of a command or query, since the caller may change the original before a retry.
 *
 * @throws PlainDataError if it is not plain data.
 */
export const plainCopy = <T>(value: T, name: string): T => {
  const refusal = refusalOf(value, name, envelopeDepth);
  if (refusal !== undefined) throw new PlainDataError(refusal);
  if (typeof value !== "object" || value === null) return value;
  const copy = clone(value);
  // Check the copy too, since a Proxy may return different values each time it is read.
  const changed = refusalOf(copy, name, envelopeDepth);
  if (changed !== undefined) throw new PlainDataError(changed);
  return copy;
};
