import type { Bytes } from "./bytes.ts";
import type { Keys } from "./key-value-types.ts";

/** The keys from `from` up to but excluding `end`. A null `end` means no upper bound. */
export interface Span {
  readonly from: Bytes;
  readonly end: Bytes | null;
}

/** Converts etcd's notation for ranges, which `Keys` describes. */
export const spanOf = ({ key, end = "" }: Keys): Span => {
  if (end === "") return { from: key, end: `${key}\0` };
  return { from: key, end: end === "\0" ? null : end };
};

export const liesIn = (key: Bytes, { from, end }: Span): boolean => key >= from && (end === null || key < end);
