import { type Bound, type Links, network, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, choice, numbered, scenario } from "../../../../tools/simulator/index.ts";
import { bestEffortBroadcast, type EagerReliableRules, eagerReliableBroadcast } from "../../broadcast/index.ts";
import { acknowledgedLink } from "../acknowledged-link.ts";
import { everybodySends } from "../perfect-link.scenario.ts";
import { noCreation, noDuplication, reliableDelivery } from "../properties.ts";
import { relayedLink } from "../relayed-link.ts";
import { aroundTheCut } from "./around-the-cut.story.ts";

/** Longer than any run. */
const forEver = 1_000_000;

const direct = <M>(): Bound<Links<M>> => stack(acknowledgedLink<M>(), { fairLoss: network() });

export const bridgeScenario: AnyScenario = scenario({
  id: "links/bridge",
  title: "A partial partition: two processes that only a third can reach",
  about:
    "Connectivity is not transitive. The link between p0 and p2 is cut forever, but both reach p1. So {p0, p1} and {p1, p2} are two majorities, and each outer process believes that the other has crashed. Retransmission does not help over a cut link (route=direct); relaying through p1 does.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: { route: choice("how messages go", ["relayed", "direct"]) },
  setup: ({ route }, _model, rules: Partial<EagerReliableRules>) => {
    const links: Bound<Links<string>> =
      route === "direct"
        ? direct()
        : stack(relayedLink(), {
            flood: stack(eagerReliableBroadcast({ rules }), {
              bestEffort: stack(bestEffortBroadcast(), { links: direct() }),
            }),
          });
    return {
      processes: [0, 1, 2].map((node) => ({ ...numbered(node), stack: links })),
      workload: everybodySends(3, 2),
      properties: properties(reliableDelivery("PL1"), noDuplication("PL2"), noCreation("PL3")),
      plan: [{ kind: "partition", at: 0, until: forEver, form: "bridge", left: [0, 1], right: [1, 2] }],
      f: 0,
      windowMs: 300,
      patienceMs: 1_500,
    };
  },
  tellingRun: aroundTheCut,
  counterexamples: [
    { change: "messages take the direct link only", parameters: { route: "direct" }, violates: "PL1" },
    {
      name: "assumes-transitivity",
      change: "p1 reaches both others, assumes that they reach each other, and does not relay",
      rules: { relays: () => false },
      violates: "PL1",
    },
  ],
});
