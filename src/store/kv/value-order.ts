import type { Meter } from "../../replication/apply/work.ts";
import { arrayAt, type LeafValues, lengthAt, offsetAt } from "../backend/leaf-values.ts";

/*
 * Compares values in place in their leaves, so that a sort need not copy them.
 */

interface Place {
  readonly values: LeafValues;
  readonly at: number;
}

/** A JavaScript number can represent an integer of at most six whole bytes exactly. */
const rankBytes = 6;

/**
 * Returns the first six bytes of a value as one number, for fast sorting. If these numbers differ for two values, the
 * smaller number belongs to the value that sorts first.
 */
export const valueRankAt = (values: LeafValues, at: number): number => {
  const [bytes, from, length] = [arrayAt(values, at), offsetAt(values, at), lengthAt(values, at)];
  let rank = 0;
  for (let index = 0; index < rankBytes; index++) rank = rank * 256 + (index < length ? bytes[from + index]! : 0);
  return rank;
};

const viewAt = ({ values, at }: Place): DataView => {
  const { buffer, byteOffset } = arrayAt(values, at);
  return new DataView(buffer, byteOffset + offsetAt(values, at));
};

/** The length of the common prefix, rounded down to words of four bytes. */
const equalWords = (one: DataView, other: DataView, length: number): number => {
  let equal = 0;
  while (equal + 4 <= length && one.getInt32(equal, true) === other.getInt32(equal, true)) equal += 4;
  return equal;
};

/**
 * Values of at least this length are compared four bytes at a time. For shorter ones, creating a `DataView` costs more
 * time than it saves.
 */
const viewBytesMin = 256;
/** Comparing this many bytes costs one unit of work, the same as returning one byte to a client. */
const bytesPerWork = 8;

/** Negative if the first value precedes the second in the order of the bytes, 0 if they are equal. */
export const compareValues = (one: Place, other: Place, meter: Meter): number => {
  const [left, right] = [arrayAt(one.values, one.at), arrayAt(other.values, other.at)];
  const [leftFrom, rightFrom] = [offsetAt(one.values, one.at), offsetAt(other.values, other.at)];
  const [leftLength, rightLength] = [lengthAt(one.values, one.at), lengthAt(other.values, other.at)];
  const length = Math.min(leftLength, rightLength);
  let equal = length < viewBytesMin ? 0 : equalWords(viewAt(one), viewAt(other), length);
  while (equal < length && left[leftFrom + equal] === right[rightFrom + equal]) equal++;
  meter.spent += Math.ceil(equal / bytesPerWork);
  return equal === length ? leftLength - rightLength : left[leftFrom + equal]! - right[rightFrom + equal]!;
};
