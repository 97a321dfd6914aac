import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, scenario } from "../../../tools/simulator/index.ts";
import { type AcknowledgedLinkRules, acknowledgedLink } from "../links/index.ts";
import { noDuplication, reliableDelivery } from "../links/properties.ts";

export const reliableScenario: AnyScenario = scenario({
  id: "fallacies/reliable",
  title: "Fallacy 1: the network is reliable",
  about:
    "A shop sends an order to its warehouse over a fair-loss link, and retransmits it until it is acknowledged. If the shop sends it only once, the order can vanish without any error.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "synchronous" },
  parameters: {},
  setup: (_values, _model, rules: Partial<AcknowledgedLinkRules>) => ({
    processes: ["shop", "warehouse"].map((name) => ({
      name,
      stack: stack(acknowledgedLink({ rules }), { fairLoss: network() }),
    })),
    workload: () => [{ node: 0, calls: [{ request: "send", args: [1, "order 1"] }] }],
    properties: properties(reliableDelivery("PL1"), noDuplication("PL2")),
    dials: { loss: 0.3, duplication: 0.3 },
    f: 0,
    // The network forges a message by copying another one, but the workload sends only one order. The vocabulary
    // supplies a second message.
    vocabulary: [{ body: { kind: "message", sequence: 0, message: "forged order" } }],
  }),
  counterexamples: [
    {
      name: "fire-and-forget",
      change: "the shop sends each order only once",
      rules: { givesUp: () => true },
      violates: "PL1",
      eventsMax: 6,
    },
  ],
});
