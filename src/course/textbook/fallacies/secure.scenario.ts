import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, scenario } from "../../../tools/simulator/index.ts";
import { type AuthenticatedLinkRules, authenticatedLink } from "../links/index.ts";
import { noCreation, noDuplication } from "../links/properties.ts";

export const secureScenario: AnyScenario = scenario({
  id: "fallacies/secure",
  title: "Fallacy 4: the network is secure",
  about:
    "A customer sends payments to a bank, and the network forges and replays messages. The bank checks who made each message. If it trusts the sender's address instead, it accepts a payment that no customer sent.",
  model: { network: "arbitrary", nodes: "crash-stop", timing: "synchronous" },
  parameters: {},
  setup: (_values, _model, rules: Partial<AuthenticatedLinkRules>) => ({
    processes: ["customer", "bank"].map((name) => ({
      name,
      stack: stack(authenticatedLink({ rules }), { stubborn: network() }),
    })),
    workload: () => [{ node: 0, calls: [10, 20, 30].map((pay) => ({ request: "send", args: [1, { pay }] })) }],
    properties: properties(noDuplication("AL2"), noCreation("AL3")),
    dials: { forgery: 0.5 },
    f: 0,
  }),
  counterexamples: [
    {
      name: "trusts-the-address",
      change: "the bank believes the sender's address on a message",
      rules: { isMadeBy: () => true },
      violates: "AL3",
      eventsMax: 6,
    },
  ],
});
