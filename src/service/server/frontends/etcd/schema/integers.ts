import Long from "long";
import type { LeaseId } from "../../../../store/etcd/etcd-types.ts";

/** A 64-bit integer whose upper 32 bits exceed this value is not a safe JavaScript integer. */
const highMax = 0x1f_ffff;

/**
 * Converts a revision, version or count. No store reaches 2^53, so larger values are capped. Values below -1 become -2.
 */
export const countOf = (value: Long): number => {
  if (value.high < 0) return value.equals(-1) ? -1 : -2;
  return value.high > highMax ? Number.MAX_SAFE_INTEGER : value.toNumber();
};

/**
 * Converts an id without losing any of its 64 bits: to a number if it is safe and not negative, otherwise to a string.
 */
export const idOf = (value: Long): LeaseId =>
  value.high < 0 || value.high > highMax ? value.toString() : value.toNumber();

export const int64Of = (id: LeaseId): Long | number => (typeof id === "number" ? id : Long.fromString(id));
