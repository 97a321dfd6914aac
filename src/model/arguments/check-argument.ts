import { isMap } from "../plain/realm.ts";
import { ArgumentError } from "./argument-error.ts";

/** The expected value of an argument: its description for errors, and the test. */
export interface Expected {
  readonly words: string;
  readonly accepts: (value: unknown) => boolean;
}

export const isExpected = (entry: unknown): entry is Expected =>
  typeof (entry as Partial<Expected> | undefined)?.accepts === "function";

/** Whether a value is an object other than an array. */
export const isObject = (value: unknown): value is { readonly [name: string]: unknown } =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const textLengthMax = 60;

/** A value as shown in an error: short, on one line. */
const shown = (value: unknown): string => {
  if (value === undefined) return "undefined";
  if (typeof value === "string" && value.length <= textLengthMax) return JSON.stringify(value);
  if (typeof value === "number" || typeof value === "boolean" || value === null) return String(value);
  if (Array.isArray(value)) return "an array";
  if (typeof value === "string") return "a long text";
  return typeof value === "object" ? "an object" : `a ${typeof value}`;
};

/** Common types of options. */
export const aText: Expected = {
  words: "a non-empty string",
  accepts: (value) => typeof value === "string" && value !== "",
};
export const aPath: Expected = { ...aText, words: "the path of a file" };
export const aDirectory: Expected = { ...aText, words: "the path of a directory" };
export const aFunction: Expected = { words: "a function", accepts: (value) => typeof value === "function" };
export const anObject: Expected = { words: "an object", accepts: isObject };
export const aList: Expected = { words: "an array", accepts: Array.isArray };
export const aBoolean: Expected = { words: "true or false", accepts: (value) => typeof value === "boolean" };
export const aMap: Expected = { words: "a Map", accepts: (value) => isMap(value) };
export const milliseconds: Expected = {
  words: "a number of milliseconds above 0",
  accepts: (value) => typeof value === "number" && value > 0,
};
/** An integer within bounds. */
export const wholeNumber = (min: number, max: number = Number.MAX_SAFE_INTEGER): Expected => ({
  words: max === Number.MAX_SAFE_INTEGER ? `a whole number from ${min}` : `a whole number from ${min} to ${max}`,
  accepts: (value) => Number.isInteger(value) && (value as number) >= min && (value as number) <= max,
});
/** Accepts signals of other realms and polyfills too. */
export const anAbortSignal: Expected = {
  words: "an AbortSignal",
  accepts: (value) => isObject(value) && typeof value["aborted"] === "boolean",
};
/** Accepts a value that any of these accepts. */
export const oneOf = (...accepted: readonly Expected[]): Expected => ({
  words: accepted.map(({ words }) => words).join(", or "),
  accepts: (value) => accepted.some(({ accepts }) => accepts(value)),
});
/** Accepts the expected value, or an omitted one. */
export const optional = ({ words, accepts }: Expected): Expected => ({
  words,
  accepts: (value) => value === undefined || accepts(value),
});

/**
 * Validates an argument for callers in JavaScript; TypeScript checks it at compile time. `fields` says what is
 * `Expected` of each field, and may be a `KnownOptions`. `example` shows a correct value.
 *
 * @throws ArgumentError.
 */
export const checkFields = (call: string, value: unknown, fields: object, example: string): void => {
  checkValue(call, value, anObject, example);
  for (const [name, expected] of Object.entries(fields)) {
    const field = (value as { readonly [name: string]: unknown })[name];
    if (isExpected(expected) && !expected.accepts(field))
      throw new ArgumentError(name, expected.words, shown(field), call, example);
  }
};

/** Validates an argument of any kind. @throws ArgumentError, as `checkFields`. */
export const checkValue = (call: string, value: unknown, { words, accepts }: Expected, example: string): void => {
  if (!accepts(value)) throw new ArgumentError("the argument", words, shown(value), call, example);
};
