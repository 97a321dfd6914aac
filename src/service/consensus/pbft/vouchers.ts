import type { NodeId, Signed } from "../../../model/index.ts";
import type { PbftState, Settings } from "./state.ts";

/*
 * A replica vouches for a request by forwarding it. The digest of a request includes the client's proof (its signature
 * or authentication codes), so a faulty replica can't replace that proof.
 */

/**
 * Records that a replica vouches for a request. The limit is per replica, so a faulty replica displaces only its own
 * records.
 */
export const addVoucher = (s: PbftState, settings: Settings, replica: NodeId, request: Signed<unknown>): void => {
  s.vouched ??= new Map();
  const digests = s.vouched.get(replica) ?? new Set();
  s.vouched.set(replica, digests.add(settings.digestOf(request)));
  if (digests.size > settings.clientsMax) digests.delete(digests.values().next().value!);
};

/**
 * The replicas that vouch for a request, or null if they are fewer than f + 1 or fewer than two. With enough of them, a
 * correct replica has verified the request.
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
