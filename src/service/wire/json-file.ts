import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { decodeText } from "../../model/plain/text-encoding.ts";
import { ConfigurationError } from "./configuration-error.ts";

type Parser = typeof import("jsonc-parser");

/** Line and column of an offset, from 1 as in editors. */
const placeOf = (text: string, offset: number): string => {
  const lines = text.slice(0, offset).split(/\r\n|\r|\n/);
  return `line ${lines.length}, column ${lines.at(-1)!.length + 1}`;
};

const decode = (file: string, bytes: Uint8Array): string => {
  try {
    return decodeText(bytes);
  } catch (cause) {
    throw new ConfigurationError(`${file} cannot be read: ${(cause as Error).message}.`, { cause });
  }
};

/**
 * A message for each of the parser's error codes. A more precise one is used if the characters at the error allow it.
 */
const reasons: Readonly<Record<string, string>> = {
  CloseBraceExpected: "a } or a comma is missing",
  CloseBracketExpected: "a ] or a comma is missing",
  ColonExpected: "a colon is missing",
  CommaExpected: "a comma is missing",
  EndOfFileExpected: "there is text after the end of the JSON value",
  InvalidCommentToken: "comments are not allowed in JSON. Remove the comment",
  InvalidEscapeCharacter: "a backslash in this text is not valid JSON. Write / or \\\\ in paths",
  PropertyNameExpected: "a field name in double quotes is missing",
  UnexpectedEndOfComment: "comments are not allowed in JSON. Remove the comment",
  UnexpectedEndOfString: 'the closing " of this text is missing',
  ValueExpected: "a value is missing",
};

const quotes = /^['`´‘’‚“”„«»]/;

const reasonOf = (code: string, found: string, rest: string): string => {
  if (rest.startsWith("```")) return "``` marks code in Markdown and is not JSON. Remove that line";
  if (code !== "UnexpectedEndOfString" && code !== "InvalidEscapeCharacter" && quotes.test(found))
    return `${found[0]} is not a JSON quote. Use straight double quotes (")`;
  if (code === "InvalidSymbol" && /^\s/.test(rest)) return "this space is not a JSON space. Type it again";
  return reasons[code] ?? `${JSON.stringify(found)} is not a JSON value. Text needs double quotes (")`;
};

/** Why a text is not JSON, and where. */
const faultIn = (text: string): string => {
  if (text.trim() === "") return ": the file is empty.";
  // Loaded on demand: valid files do not need it.
  const { parse, printParseErrorCode } = createRequire(import.meta.url)("jsonc-parser") as Parser;
  const errors: import("jsonc-parser").ParseError[] = [];
  parse(text, errors, { disallowComments: true });
  const [error] = errors;
  if (error === undefined) return ": the file is not valid JSON.";
  const { offset, length } = error;
  const before = text.slice(0, offset).trimEnd();
  if (before.endsWith(",") && /[}\]]/.test(text[offset] ?? ""))
    return `, ${placeOf(text, before.length - 1)}: a comma must not follow the last item. Remove it.`;
  const reason = reasonOf(printParseErrorCode(error.error), text.slice(offset, offset + length), text.slice(offset));
  return `, ${placeOf(text, offset)}: ${reason}.`;
};

/**
 * Reads a JSON file written by people.
 *
 * @throws ConfigurationError that names the file, the position and the mistake.
 */
export const readJsonFile = (file: string): unknown => {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === "EISDIR" ? "it is a directory. Name the JSON file in it" : message;
    throw new ConfigurationError(`${file} cannot be read: ${why}.`, { cause: error });
  }
  return parseJsonFile(file, bytes);
};

/** Like `readJsonFile`, for bytes that were already read. `file` names them in errors. */
export const parseJsonFile = (file: string, bytes: Uint8Array): unknown => {
  const text = decode(file, bytes);
  try {
    return JSON.parse(text) as unknown;
  } catch (cause) {
    throw new ConfigurationError(`${file}${faultIn(text)}`, { cause });
  }
};
