import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, scenario } from "../../../tools/simulator/index.ts";
import { linkLabels } from "./labels.setup.ts";
import { delayMatrix, regions } from "./network/regions.ts";
import { type PacketLinkOptions, packetLink } from "./packet-link.ts";
import { noCreation, reliableDelivery } from "./properties.ts";

export const packetsScenario: AnyScenario = scenario({
  id: "links/packets",
  title: "Packets and throughput: one message between two regions",
  about:
    "The sender splits a message into packets, and the receiver joins them. If one packet is lost, the whole message is. The sender waits for acknowledgements after a window of packets, so distance limits throughput: quorate measure throughput shows by how much.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: linkLabels,
  parameters: {
    packets: integer("packets of the message", 3, 1, 1_000),
    payload: integer("bytes of the message in one packet", 3, 1, 1_500),
    windowSize: integer("most unacknowledged packets", 2, 1, 1_000),
    from: choice("region of the sender", regions),
    to: choice("region of the receiver", regions, "Virginia"),
  },
  setup: ({ packets, payload, windowSize, from, to }, _model, { bug }: Pick<PacketLinkOptions, "bug">) => {
    const link = stack(packetLink({ payload, windowSize, bug }), { links: network() });
    const text = "".padEnd(packets * payload, "abcdefghijklmnopqrstuvwxyz");
    return {
      processes: ["sender", "receiver"].map((name) => ({ name, stack: link })),
      workload: () => [{ node: 0, calls: [{ request: "send", args: [1, text] }] }],
      properties: properties(reliableDelivery("PL1"), {
        ...noCreation("BYTES", "A delivered message consists of the bytes that were sent, in their order."),
        name: "Conservation of bytes",
      }),
      distancesMs: delayMatrix([from, to]),
      f: 0,
      patienceMs: 1_000 * packets,
    };
  },
  counterexamples: [
    { change: "one packet is lost, and the message with it", model: { network: "fair-loss" }, violates: "PL1" },
    {
      name: "joins-in-arrival-order",
      change: "packets are joined in the order in which they arrive",
      rules: { bug: "joins-in-arrival-order" },
      violates: "BYTES",
      eventsMax: 12,
    },
  ],
});
