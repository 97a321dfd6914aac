import type { Meter } from "../../replication/apply/work.ts";
import { readWord, type StoredValue } from "../backend/cell.ts";
import { type ValueSource, valueBytes } from "../backend/value-files.ts";

/** A JavaScript number can represent an integer of at most six whole bytes exactly. */
const rankBytes = 6;

/** The work of reading from a file, beside the bytes. */
export const readWork = 64;

/**
 * Returns the first six bytes of a value as one number, for fast sorting. If these numbers differ for two values, the
 * smaller number belongs to the value that sorts first.
 */
export const valueRank = (source: ValueSource, value: StoredValue): number => {
  const bytes = valueBytes(source, value, rankBytes);
  let rank = 0;
  for (let index = 0; index < rankBytes; index++) rank = rank * 256 + (bytes[index] ?? 0);
  return rank;
};

/** Reading and comparing this many bytes costs one unit of work, the same as returning one byte to a client. */
const bytesPerWork = 2;
const firstReadBytes = 64;

/**
 * Negative if the first value precedes the second in the order of the bytes, 0 if they are equal. Their ranks must be
 * equal. It reads ever longer prefixes, so its work is proportional to what they have in common.
 */
export const compareValues = (source: ValueSource, one: StoredValue, other: StoredValue, meter: Meter): number => {
  const length = Math.min(one.length, other.length);
  for (let equal = Math.min(length, rankBytes), count = firstReadBytes; equal < length; count *= 8) {
    const end = Math.min(count, length);
    const left = valueBytes(source, one, end);
    const right = valueBytes(source, other, end);
    meter.spent += readWork + Math.ceil(end / bytesPerWork);
    while (equal + 4 <= end && readWord(left, equal) === readWord(right, equal)) equal += 4;
    while (equal < end && left[equal] === right[equal]) equal++;
    if (equal < end) return left[equal]! - right[equal]!;
  }
  return one.length - other.length;
};
