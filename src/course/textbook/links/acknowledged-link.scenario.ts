import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, numbered, scenario } from "../../../tools/simulator/index.ts";
import { type AcknowledgedLinkRules, acknowledgedLink } from "./acknowledged-link.ts";
import { everybodySends } from "./perfect-link.scenario.ts";
import { noCreation, noDuplication, quiescence, reliableDelivery } from "./properties.ts";

export const acknowledgedLinkScenario: AnyScenario = scenario({
  id: "links/acknowledged",
  title: "Acknowledgements: perfect links that stop retransmitting",
  about:
    "The link keeps the three properties of a perfect link. The sender stops retransmitting once the message is acknowledged, so traffic ends.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    messages: integer("messages of each process", 3, 1, 100),
    f: integer("processes that may crash", 1, 0, 9),
  },
  setup: ({ n, messages, f }, _model, rules: Partial<AcknowledgedLinkRules>) => ({
    processes: Array.from({ length: n }, (_, node) => ({
      ...numbered(node),
      stack: stack(acknowledgedLink({ rules }), { fairLoss: network() }),
    })),
    workload: everybodySends(n, messages),
    properties: properties(
      reliableDelivery("PL1"),
      noDuplication("PL2"),
      noCreation("PL3"),
      quiescence("QUI1", "", "unacknowledged"),
    ),
    f,
  }),
  counterexamples: [
    {
      change: "a receiver that recovers has forgotten what it delivered",
      model: { nodes: "crash-recovery" },
      violates: "PL2",
      eventsMax: 12,
    },
  ],
});
