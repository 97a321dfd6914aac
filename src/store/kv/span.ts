import type { Bytes } from "./bytes.ts";
import type { Keys } from "./key-value-types.ts";

/** Keys from `from` on that are below `end`, null for no end. */
export interface Span {
  readonly from: Bytes;
  readonly end: Bytes | null;
}

/** The span of keys, as etcd reads them: see `Keys`. */
export const spanOf = ({ key, end = "" }: Keys): Span => {
  if (end === "") return { from: key, end: `${key}\0` };
  return { from: key, end: end === "\0" ? null : end };
};

/** Whether a key lies in a span. */
export const liesIn = (key: Bytes, { from, end }: Span): boolean => key >= from && (end === null || key < end);
