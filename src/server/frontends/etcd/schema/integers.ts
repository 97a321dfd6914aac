import Long from "long";
import type { LeaseId } from "../../../../store/etcd/etcd-types.ts";

/** Integers with a higher upper half are not safe. */
const highMax = 0x1f_ffff;

/** A revision, version or count. No store reaches 2^53, so larger ones are lowered. Those below -1 become -2. */
export const countOf = (value: Long): number => {
  if (value.high < 0) return value.equals(-1) ? -1 : -2;
  return value.high > highMax ? Number.MAX_SAFE_INTEGER : value.toNumber();
};

/** An id, with all its 64 bits. */
export const idOf = (value: Long): LeaseId =>
  value.high < 0 || value.high > highMax ? value.toString() : value.toNumber();

export const int64Of = (id: LeaseId): Long | number => (typeof id === "number" ? id : Long.fromString(id));
