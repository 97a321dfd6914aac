/*
 * JSON whose numbers survive unchanged. `JSON.parse` rounds 64-bit integers and turns 1.0 into 1, so such a number is
 * kept as a string with a marker, which no node can guess.
 */
import { randomBytes } from "node:crypto";

const marker = `#${randomBytes(8).toString("hex")}#`;
const markedNumbers = new RegExp(`"${marker}([^"]+)"`, "g");
const mayBeInexact = /\d{16}|\d[.eE]/;
const stringsAndNumbers = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const integer = /^-?\d+$/;

/** The fields of a JSON object. */
export interface Fields {
  readonly [name: string]: unknown;
}

export const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const marked = (token: string): string =>
  token.startsWith('"') || (integer.test(token) && Number.isSafeInteger(Number(token))) ? token : `"${marker}${token}"`;

/** Parses text that is known to be valid JSON. */
export const parseExact = (text: string): unknown =>
  JSON.parse(mayBeInexact.test(text) ? text.replace(stringsAndNumbers, marked) : text);

export const exactText = (value: unknown): string => JSON.stringify(value).replace(markedNumbers, "$1");

const digitsOf = (value: unknown): string | undefined =>
  typeof value === "string" && value.startsWith(marker) ? value.slice(marker.length) : undefined;

export const isInteger = (value: unknown): boolean => Number.isInteger(value) || integer.test(digitsOf(value) ?? "");

/** Converts a value for which `isInteger` is true to a bigint. */
export const toBigInt = (value: unknown): bigint => BigInt(digitsOf(value) ?? (value as number));

export const fromBigInt = (value: bigint): unknown => parseExact(`${value}`);

/** Parses valid JSON for display: a large integer becomes a `bigint`. */
export const parseWithBigInts = (text: string): unknown => {
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text.replace(stringsAndNumbers, marked), (_name, value: unknown) => {
    const digits = digitsOf(value);
    return digits === undefined ? value : integer.test(digits) ? BigInt(digits) : Number(digits);
  });
};
