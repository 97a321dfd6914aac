import type { NodeId, Signed } from "../../model/index.ts";
import type { PbftState, Settings } from "./state.ts";

/*
 * A replica vouches for a request by passing it on. Digests include the proof, so a faulty replica can't swap that.
 */

/** Records that a replica vouches for a request. Each has its own limit, so a faulty one displaces only its own records. */
export const addVoucher = (s: PbftState, settings: Settings, replica: NodeId, request: Signed<unknown>): void => {
  s.vouched ??= new Map();
  const digests = s.vouched.get(replica) ?? new Set();
  s.vouched.set(replica, digests.add(settings.digestOf(request)));
  if (digests.size > settings.clientsMax) digests.delete(digests.values().next().value!);
};

/**
 * The replicas that vouch for a request, if they are at least f + 1 and at least two. A correct one has then verified
 * it.
 */
export const vouchersOf = (
  { vouched }: PbftState,
  { digestOf, f }: Settings,
  request: Signed<unknown>,
): readonly NodeId[] | null => {
  if (vouched === undefined) return null;
  const digest = digestOf(request);
  const vouchers = [...vouched].flatMap(([replica, digests]) => (digests.has(digest) ? replica : []));
  return vouchers.length > Math.max(f, 1) ? vouchers : null;
};
