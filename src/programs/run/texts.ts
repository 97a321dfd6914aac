// Values and errors of programs, in few words.
import { inspect } from "node:util";
import { placeOf } from "../modules/stack-traces.ts";
import { shortened } from "../shortened.ts";

const errorLengthMax = 400;

export const valueText = (value: unknown): string => {
  if (Object(value)[Symbol.toStringTag] === "Response") return `status ${(value as Response).status}`;
  if (typeof value === "string") return shortened(JSON.stringify(value));
  return shortened(inspect(value, { depth: 2, breakLength: Number.POSITIVE_INFINITY, compact: true }));
};

const messageOf = (error: unknown): string => {
  const { message, name } = Object(error);
  return typeof message === "string" ? message || String(name) : valueText(error);
};

/** The message, and that of the cause: `fetch failed` alone says nothing. */
export const errorText = (error: unknown): string => {
  const { cause } = Object(error);
  const text = cause === undefined ? messageOf(error) : `${messageOf(error)}: ${messageOf(cause)}`;
  return shortened(text.replace(/\s+/g, " ").trim(), errorLengthMax);
};

/** Appends the place of an error's stack to a text. */
export const withPlace = (text: string, error: unknown): string => {
  const place = placeOf(error);
  return place === "" ? text : `${text}, at ${place}`;
};
