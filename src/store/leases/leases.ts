import { digits, keysIn, numberIn, rowOf, sortable, withRow } from "../backend/table.ts";
import { emptyTree, type TreeNode, treeDelete } from "../backend/tree.ts";
import type { Bytes } from "../kv/bytes.ts";

export const leaseTables = ["ttlMs", "expiryMs", "byExpiry", "ofKey", "keys"] as const;

export type LeaseTable = (typeof leaseTables)[number];

/**
 * All leases, in five sorted tables. Each table is a tree like the one that holds the store's keys, so copying or
 * hashing it takes constant time. `ttlMs` and `expiryMs` map a lease to these times. `ofKey` maps a key to its lease.
 * `byExpiry` lists the leases in order of expiry, and `keys` lists the keys of each lease.
 */
export type Leases = Record<LeaseTable, TreeNode>;

export const noLeases = (): Leases => ({
  ttlMs: emptyTree(),
  expiryMs: emptyTree(),
  byExpiry: emptyTree(),
  ofKey: emptyTree(),
  keys: emptyTree(),
});

/** The time to live of a lease; 0 if it has ended. */
export const ttlOf = (leases: Leases, lease: number): number => rowOf(leases.ttlMs, sortable(lease));

/** The service time at which a lease expires. */
export const expiryOf = (leases: Leases, lease: number): number => rowOf(leases.expiryMs, sortable(lease));

/** The lease of a key; 0 if it has none. */
export const leaseOf = ({ ofKey }: Leases, key: Bytes): number => (ofKey.size === 0 ? 0 : rowOf(ofKey, key));

/** The keys of a lease, ascending. */
export const keysOf = (leases: Leases, lease: number): Bytes[] =>
  keysIn(leases.keys, sortable(lease), sortable(lease + 1)).map((key) => key.slice(digits));

/** All leases, ascending. */
export const allLeases = (leases: Leases): number[] => keysIn(leases.ttlMs, "", null).map(numberIn);

/** When the next lease expires. */
export const nextExpiryMs = ({ byExpiry }: Leases): number =>
  byExpiry.size === 0 ? Number.MAX_SAFE_INTEGER : numberIn(keysIn(byExpiry, "", null, 1)[0]!);

/** Up to `limit` leases that have expired by `nowMs`, earliest first. */
export const expiredLeases = ({ byExpiry }: Leases, nowMs: number, limit: number): number[] =>
  keysIn(byExpiry, "", sortable(nowMs + 1), limit).map((key) => numberIn(key.slice(digits)));

const unschedule = (leases: Leases, lease: number): void => {
  leases.byExpiry = treeDelete(leases.byExpiry, sortable(expiryOf(leases, lease)) + sortable(lease));
};

/** Grants or renews a lease. */
export const setLease = (leases: Leases, lease: number, ttlMs: number, expiryMs: number): void => {
  unschedule(leases, lease);
  if (ttlOf(leases, lease) !== ttlMs) leases.ttlMs = withRow(leases.ttlMs, sortable(lease), ttlMs);
  leases.expiryMs = withRow(leases.expiryMs, sortable(lease), expiryMs);
  leases.byExpiry = withRow(leases.byExpiry, sortable(expiryMs) + sortable(lease), lease);
};

/** Removes a lease that has no keys left. */
export const removeLease = (leases: Leases, lease: number): void => {
  unschedule(leases, lease);
  leases.ttlMs = treeDelete(leases.ttlMs, sortable(lease));
  leases.expiryMs = treeDelete(leases.expiryMs, sortable(lease));
};

/** Attaches a key to a lease, or detaches it if the lease is 0. Returns its previous lease. */
export const attachKey = (leases: Leases, key: Bytes, lease: number): number => {
  const before = leaseOf(leases, key);
  if (before === lease) return before;
  if (before !== 0) leases.keys = treeDelete(leases.keys, sortable(before) + key);
  if (lease !== 0) leases.keys = withRow(leases.keys, sortable(lease) + key, lease);
  leases.ofKey = lease === 0 ? treeDelete(leases.ofKey, key) : withRow(leases.ofKey, key, lease);
  return before;
};

/** Detaches the keys of a range from their leases. */
export const detachRange = (leases: Leases, from: Bytes, end: Bytes | null): void => {
  for (const key of keysIn(leases.ofKey, from, end)) attachKey(leases, key, 0);
};
