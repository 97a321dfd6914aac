// How the reference model tells native requests from those in etcd's dialect. The model keeps the full 64-bit id of
// each lease. Native clients know a lease by a number that the store is free to choose, so the model imports that one
// mapping from the store.
import type { LeaseId } from "../../../service/store/etcd/etcd-types.ts";
import { leaseNumberOf } from "../../../service/store/leases/lease-id.ts";

export const hasDialect = (request: object): boolean => "dialect" in request;

/** The id by which a sender knows a lease. */
export const leaseFor = (lease: LeaseId, isEtcd: boolean): LeaseId => (isEtcd ? lease : leaseNumberOf(lease));

/** Tests whether a lease is the one that a request names. */
export const namesLease =
  (named: LeaseId, isEtcd: boolean) =>
  ({ lease }: { readonly lease: LeaseId }): boolean =>
    leaseFor(lease, isEtcd) === named;

const withNumbers = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(withNumbers);
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([field, inner]) => [
      field,
      field === "lease" ? leaseNumberOf(inner) : withNumbers(inner),
    ]),
  );
};

/** A reply with the leases as the sender of the request knows them. */
export const forSender = <Reply>(request: object, reply: Reply): Reply =>
  hasDialect(request) ? reply : (withNumbers(reply) as Reply);
