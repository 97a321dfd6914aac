import type { KnownOptions } from "../../model/arguments/unknown-options.ts";
import { nearest } from "../../model/text/nearest.ts";
import { UsageError } from "../simulator/index.ts";

/** The type of each field. A question mark makes it optional. */
export type Shape<Of> = { readonly [Name in keyof KnownOptions<Of>]: string };

const typeOf = (value: unknown): string => (Array.isArray(value) ? "array" : value === null ? "null" : typeof value);

/** The error for a mistake in a lesson. Its field `place` is where its message says that the mistake is. */
export const placedError = (place: string, sentence: string): UsageError =>
  Object.assign(new UsageError(`${place}: ${sentence}`), { place });

export const refuseUnless = (isRight: boolean, place: string, sentence: string): void => {
  if (!isRight) throw placedError(place, sentence);
};

/** A scenario has the field `labels`, so authors expect it in a picture too. */
const meantBy = (name: string, names: readonly string[]): string =>
  name === "labels" && names.includes("message")
    ? "message and event, the functions that label messages and events"
    : (nearest(name, names) ?? names.join(", "));

/** Throws `UsageError` if a field is missing, unknown or of another type. */
export const checkShape = (value: unknown, shape: { readonly [name: string]: string }, place: string): void => {
  refuseUnless(typeOf(value) === "object", place, `it must be an object, not ${typeOf(value)}`);
  const fields = value as { readonly [name: string]: unknown };
  const names = Object.keys(shape);
  for (const name of Object.keys(fields).filter((one) => !names.includes(one)))
    refuseUnless(false, place, `the field "${name}" is unknown. Use ${meantBy(name, names)}`);
  for (const [name, type] of Object.entries(shape)) {
    const wanted = type.replace("?", "");
    const actual = typeOf(fields[name]);
    const isRight = actual === wanted || (actual === "undefined" && type.endsWith("?"));
    refuseUnless(isRight, place, `the field "${name}" must be of the type ${wanted}, not ${actual}`);
  }
};

export const checkOneOf = (value: string | undefined, allowed: readonly string[], name: string, place: string): void =>
  refuseUnless(value === undefined || allowed.includes(value), place, `${name} must be one of ${allowed.join(", ")}`);
