import { network } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, numbered, scenario } from "../../../../tools/simulator/index.ts";
import { requireDelaysUpTo } from "../../slow-network.setup.ts";
import { fifoDelivery, reliableDelivery } from "../properties.ts";
import { latencyBySize } from "./timing.properties.ts";

const propagationMs = 10;

export const bandwidthScenario: AnyScenario = scenario({
  id: "links/bandwidth",
  title: "Latency and bandwidth: why a long message takes longer",
  about:
    "A message takes the propagation delay plus the time to put its bytes on the link. A short message behind a long one waits for it. If the delay varies, the short one can overtake. A long message is many packets: with --network fair-loss, losing one packet loses the message.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: {
    messages: integer("messages, every other one long", 6, 1, 100),
    longBytes: integer("characters of a long message", 40, 1, 100_000),
    bytesPerMs: integer("bytes that a link takes in a millisecond", 1, 1, 1_000_000),
    jitterMs: integer("how much the propagation delay varies", 0, 0, 1_000),
  },
  setup: ({ messages, longBytes, bytesPerMs, jitterMs }, _model, _rules, settings) => {
    requireDelaysUpTo(
      propagationMs + jitterMs,
      settings,
      "the latency that it checks assumes this bound. Use jitterMs to raise it",
    );
    return {
      processes: [0, 1].map((node) => ({ ...numbered(node), stack: network() })),
      workload: (draw) => [
        {
          node: 0,
          calls: Array.from({ length: messages }, (_, at) => ({
            request: "send",
            args: [1, `m${at + 1}`.padEnd(at % 2 === 0 ? longBytes : 0, ".")],
            afterMs: draw.pause("pause", 60),
          })),
        },
      ],
      properties: properties(
        reliableDelivery("PL1"),
        fifoDelivery("FPL4"),
        latencyBySize("LAT1", {
          propagationMsMin: propagationMs,
          propagationMsMax: propagationMs + jitterMs,
          bytesPerMs,
        }),
      ),
      dials: {
        delayMsMin: propagationMs,
        delayMsMax: propagationMs + jitterMs,
        bandwidth: bytesPerMs,
        packetBytes: 10,
      },
      f: 0,
      windowMs: 500,
      patienceMs: 2_000,
    };
  },
  counterexamples: [
    {
      change: "the propagation delay varies: a short message overtakes a long one",
      parameters: { jitterMs: 50 },
      violates: "FPL4",
      eventsMax: 12,
    },
    {
      change: "packets are lost: a message that misses one packet never arrives",
      model: { network: "fair-loss" },
      violates: "PL1",
    },
  ],
});
