import { type Bound, type Links, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, numbered, scenario, toggle } from "../../../tools/simulator/index.ts";
import { type AuthenticatedLinkRules, authenticatedLink } from "./authenticated-link.ts";
import { everybodySends } from "./perfect-link.scenario.ts";
import { noCreation, noDuplication, reliableDelivery } from "./properties.ts";
import { stubbornLink } from "./stubborn-link.ts";

export const authenticatedLinkScenario: AnyScenario = scenario({
  id: "links/authenticated",
  title: "Authenticated links: stop forged and replayed messages",
  about:
    "The network forges messages in the name of any process and replays old ones. A message authentication code stops forgeries, and a sequence number inside it stops replays. Retries are still needed, since the network can drop messages.",
  model: { network: "arbitrary", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    messages: integer("messages of each process", 2, 1, 100),
    f: integer("processes that may crash", 1, 0, 9),
    retries: toggle("send again until the end of time", true),
  },
  setup: ({ n, messages, f, retries }, _model, rules: Partial<AuthenticatedLinkRules>) => {
    const links: Bound<Links<string>> = retries
      ? stack(authenticatedLink({ rules }), {
          stubborn: stack(stubbornLink({ retransmitMs: 100 }), { fairLoss: network() }),
        })
      : stack(authenticatedLink({ rules }), { stubborn: network() });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: links })),
      workload: everybodySends(n, messages),
      properties: properties(
        reliableDelivery("AL1"),
        noDuplication("AL2"),
        noCreation(
          "AL3",
          "If a correct process delivers a message with correct sender p, then p sent it to that process.",
        ),
      ),
      f,
      windowMs: 500,
      patienceMs: 5_000,
    };
  },
  counterexamples: [
    {
      name: "proof-not-checked",
      change: "authentication codes are not checked: forged messages get through",
      rules: { isMadeBy: () => true },
      violates: "AL3",
      eventsMax: 12,
    },
    {
      name: "replay-not-checked",
      change: "codes are checked but sequence numbers are not: replayed messages get through",
      rules: { isNew: () => true },
      violates: "AL2",
      eventsMax: 12,
    },
    {
      name: "proof-for-anyone",
      change: "a code made for one receiver is accepted by another",
      rules: { isFor: () => true },
      violates: "AL3",
      eventsMax: 12,
    },
    {
      change: "nothing is retransmitted: messages that the network drops are lost",
      parameters: { retries: false },
      violates: "AL1",
      eventsMax: 12,
    },
  ],
});
