import type { Links, Module } from "../../../../model/index.ts";
import type { Broadcast } from "../broadcast.ts";

/**
 * Best-effort broadcast: send to every process. If the sender crashes meanwhile, some processes receive the message and
 * others don't.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.1, "Basic Broadcast".
 */
export const bestEffortBroadcast = <M>(
  bug?: "sender-skips-itself",
): Module<{
  provides: Broadcast<M>;
  uses: { links: Links<M> };
  state: Record<never, never>;
}> => ({
  name: "best-effort broadcast",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.1",
  init: () => ({}),
  upon: {
    request: {
      broadcast(_s, io, message) {
        const receivers = bug === "sender-skips-itself" ? io.nodes.filter((node) => node !== io.self) : io.nodes;
        for (const node of receivers) io.links.send(node, message);
      },
    },
    links: {
      deliver(_s, io, from, message) {
        io.up.deliver(from, message);
      },
    },
  },
});
