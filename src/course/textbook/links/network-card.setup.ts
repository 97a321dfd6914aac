import { type Links, type Module, type NodeId, network, stack } from "../../../model/index.ts";
import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { type PacketFrame, type PacketLinkOptions, packetLink } from "./packet-link.ts";
import { packetsScenario } from "./packets.scenario.ts";

/** Puts one packet at a time on the wire. A packet leaves when its last bit does. */
const networkCard = <M>(
  packetMs: number,
): Module<{
  provides: Links<M>;
  uses: { wire: Links<M> };
  state: { queue: [to: NodeId, packet: M][] };
  timers: { sent: [] };
}> => ({
  name: "network card",
  source: "transmission delay",
  init: () => ({ queue: [] }),
  upon: {
    request: {
      send(s, io, to, packet) {
        if (s.queue.push([to, packet]) === 1) io.timers.sent.set(packetMs);
      },
    },
    timer: {
      sent(s, io) {
        io.wire.send(...s.queue.shift()!);
        if (s.queue.length > 0) io.timers.sent.set(packetMs);
      },
    },
    wire: { deliver: (_s, io, from, packet) => io.up.deliver(from, packet) },
  },
});

/** The sender needs `packetMs` for each packet. An ack is too small to count. */
export const withBandwidth = (packetMs: number): AnyScenario => ({
  ...packetsScenario,
  setup: (values, model, rules, settings) => {
    const link = packetLink({ ...(values as object), ...(rules as object) } as PacketLinkOptions);
    const card = stack(networkCard<PacketFrame>(packetMs), { wire: network("packets") });
    const processes = [
      { name: "sender", stack: stack(link, { links: card }) },
      { name: "receiver", stack: stack(link, { links: network("packets") }) },
    ];
    return { ...packetsScenario.setup(values, model, rules, settings), processes };
  },
});
