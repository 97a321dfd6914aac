import type { Links, Module, NodeId } from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/broadcast.ts";

/** A flooded message with its receiver. */
export interface Flooded<M> {
  readonly to: NodeId;
  readonly message: M;
}

/**
 * Links by flooding: every message is sent to all processes, and each relays it. It reaches its receiver if any path of
 * working links exists, even if the direct link is cut. Each message costs n² transmissions.
 *
 * Source: flooding; van Steen and Tanenbaum, Distributed Systems, 4th ed., 4.4.
 */
export const relayedLink = <M>(): Module<{
  provides: Links<M>;
  uses: { flood: Broadcast<Flooded<M>> };
  state: Record<never, never>;
}> => ({
  name: "relayed link",
  source: "van Steen and Tanenbaum, Distributed Systems, 4.4 (flooding)",
  init: () => ({}),
  upon: {
    request: {
      send(_s, io, to, message) {
        io.flood.broadcast({ to, message });
      },
    },
    flood: {
      deliver(_s, io, origin, { to, message }) {
        if (to === io.self) io.up.deliver(origin, message);
      },
    },
  },
});
