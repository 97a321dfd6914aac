/*
 * etcd's clients may choose any signed 64-bit lease id, but native clients need a safe integer. So an id is split into
 * its upper 11 bits and a 53-bit number, which is the id itself if these bits are 0. The tables of leases and native
 * clients use the number. The upper bits are mixed into it, so two ids share a number only by a chance of 1 in 2^53.
 */
import type { LeaseId } from "../etcd/etcd-types.ts";

const numberBits = 53;
const mixer = 0x13_c6ef_372f_e94fn;

/** Whether a value is a lease id in its only valid form. */
export const isLeaseId = (value: unknown): value is LeaseId => {
  if (typeof value === "number") return Number.isSafeInteger(value) && value >= 0;
  return typeof value === "string" && /^-?[1-9]\d{0,18}$/.test(value) && leaseIdOf(BigInt(value)) === value;
};

/** The id that has the lowest 64 bits of an integer. */
export const leaseIdOf = (integer: bigint): LeaseId => {
  const signed = BigInt.asIntN(64, integer);
  return signed >> BigInt(numberBits) === 0n ? Number(signed) : String(signed);
};

export const upperBitsOf = (lease: LeaseId): number =>
  typeof lease === "number" ? 0 : Number(BigInt.asUintN(64, BigInt(lease)) >> BigInt(numberBits));

/** The number by which native clients know a lease. */
export const leaseNumberOf = (lease: LeaseId): number =>
  typeof lease === "number"
    ? lease
    : Number(BigInt.asUintN(numberBits, BigInt(lease) + BigInt(upperBitsOf(lease)) * mixer));

/** The id with this number and these upper bits. */
export const joinLeaseId = (number: number, upperBits: number): LeaseId => {
  if (upperBits === 0) return number;
  const upper = BigInt(upperBits);
  return leaseIdOf((upper << BigInt(numberBits)) | BigInt.asUintN(numberBits, BigInt(number) - upper * mixer));
};

/** A lease as the sender of a request knows it. */
export const shownLease = (lease: LeaseId, isEtcd: boolean): LeaseId => (isEtcd ? lease : leaseNumberOf(lease));
