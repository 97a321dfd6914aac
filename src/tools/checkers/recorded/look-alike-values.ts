/*
 * A client may record what it writes and what it reads in different ways: Redis returns "1" for 1, and Python prints
 * b'a' for "a".
 */

import { isQuery, isRead, standardName } from "../formats/function-names.ts";
import { contentText } from "../formats/key-names.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { isTransaction } from "../models/keying.ts";
import { storedBy } from "./absent-values.ts";

/** A value that no client writes, and the written value that it resembles. */
export interface LookAlike {
  readonly read: unknown;
  readonly written: unknown;
  readonly writer: RecordedOperation;
}

/**
 * Normalizes a value for a loose comparison that ignores quotes, Python's `b` prefix, white space, case and the
 * notation of numbers.
 */
const looseText = (value: unknown): string => {
  const text = (typeof value === "string" ? value : contentText(value)).trim().replace(/^b?(["'])(.*)\1$/s, "$2");
  const isNumber = /^-?\d{1,15}\.0*$/.test(text);
  return (isNumber ? `${Number(text)}` : text).toLowerCase();
};

/** Applies `replace` to each value that a call read or compared. */
const withReadValues = (call: RecordedOperation, replace: (value: unknown) => unknown): RecordedOperation => {
  const { name = "", argument, result } = call;
  const inList = (value: unknown): unknown => (Array.isArray(value) ? value.map(inList) : replace(value));
  const inExpected = (value: unknown): unknown => {
    if (!Array.isArray(value) || value.length !== 2) return value;
    return Array.isArray(value[1]) ? [value[0], inExpected(value[1])] : [replace(value[0]), value[1]];
  };
  if (standardName(name) === "cas") return { ...call, argument: inExpected(argument), result: inExpected(result) };
  if (isQuery(name)) return { ...call, result: inList(result) };
  if (!isTransaction(result)) return call;
  const inRead = (part: readonly unknown[]): unknown =>
    isRead(`${part[0]}`) ? [...part.slice(0, 2), ...part.slice(2).map(inList)] : part;
  return { ...call, result: (result as unknown[][]).map(inRead) };
};

/** If a call reads a value that no client wrote, replaces it with a written value that looks the same. */
export const withLookAlikes = (
  recorded: readonly RecordedOperation[],
): { readonly operations: readonly RecordedOperation[]; readonly first: LookAlike | undefined } => {
  const exact = new Set<string>();
  const alike = new Map<string, Omit<LookAlike, "read">>();
  for (const writer of recorded) {
    for (const written of storedBy(writer).filter((value) => value !== null)) {
      exact.add(contentText(written));
      alike.set(looseText(written), { written, writer });
    }
  }
  let first: LookAlike | undefined;
  let count = 0;
  const replace = (read: unknown): unknown => {
    const match = read === null || exact.has(contentText(read)) ? undefined : alike.get(looseText(read));
    if (match === undefined) return read;
    first ??= { read, ...match };
    count++;
    return match.written;
  };
  const operations = recorded.map((call) => {
    const before = count;
    const changed = withReadValues(call, replace);
    return count === before ? call : changed;
  });
  return { operations, first };
};
