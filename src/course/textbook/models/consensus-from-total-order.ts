import type { Module } from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/index.ts";
import type { Consensus } from "../consensus/index.ts";

/** Options of the reduction. */
export interface ReductionOptions {
  readonly bug?: "decides-own-broadcast";
}

/**
 * Consensus from total-order broadcast: broadcast the proposal, and decide the first value delivered. So total order is
 * impossible wherever consensus is.
 *
 * Source: Chandra and Toueg 1996.
 */
export const consensusFromTotalOrder = <V>({
  bug,
}: ReductionOptions): Module<{
  provides: Consensus<V>;
  uses: { ordered: Broadcast<V> };
  state: { hasDecided: boolean };
}> => ({
  name: "consensus from total order",
  source: "Chandra and Toueg 1996",
  init: () => ({ hasDecided: false }),
  upon: {
    request: {
      propose(_s, io, value) {
        io.ordered.broadcast(value);
      },
    },
    ordered: {
      deliver(s, io, origin, value) {
        const decides = bug === "decides-own-broadcast" ? origin === io.self : !s.hasDecided;
        if (!decides) return;
        s.hasDecided = true;
        io.up.decide(value);
      },
    },
  },
});
