import { network, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, numbered, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { everybodySends } from "../perfect-link.scenario.ts";
import { fairLoss, finiteDuplication, noCreation, stubbornDelivery } from "../properties.ts";
import { sentForever } from "../retransmission.story.ts";
import { type StubbornLinkOptions, stubbornLink } from "../stubborn-link.ts";
import { unreliableNetwork } from "./unreliable-network.story.ts";

/** Longer than any run: a link that is cut until then is cut forever. */
const forEver = 1_000_000;
/**
 * A partition lasts at most half the window. With one copy every 20 ms, at least one of this many copies is sent
 * outside of it.
 */
const sendsMax = 40;

export const fairLossLinkScenario: AnyScenario = scenario({
  id: "links/fair-loss",
  title: "Fair-loss links: messages get lost, duplicated and reordered",
  about:
    "The network loses, duplicates and reorders messages, but a message that is sent again and again eventually arrives. With cutForEver=true the network drops everything forever. That is no longer a fair-loss link, and the check reports the scenario itself.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    sends: integer("how often the first process sends each message", 90, 1, 10_000),
    f: integer("processes that may crash", 1, 0, 2),
    cutForEver: toggle("the network drops every message from the first process, forever", false),
  },
  setup: ({ sends, f, cutForEver }) => ({
    processes: [0, 1].map((node) => ({ ...numbered(node), stack: network() })),
    workload: () => [
      {
        node: 0,
        calls: Array.from({ length: sends }, () => ({ request: "send", args: [1, "hello"], afterMs: 20 })),
      },
    ],
    properties: properties(fairLoss("FLL1", sendsMax), finiteDuplication("FLL2", 2), noCreation("FLL3")),
    f,
    plan: cutForEver ? [{ kind: "partition", at: 0, until: forEver, form: "one-way", left: [0], right: [1] }] : [],
  }),
  tellingRun: unreliableNetwork,
  counterexamples: [
    {
      change: "the network drops every message forever: this is not a fair-loss link",
      parameters: { cutForEver: true, sends: sendsMax, f: 0 },
      violates: "FLL1",
    },
    { change: "the network forges messages", model: { network: "arbitrary" }, violates: "FLL3", eventsMax: 12 },
  ],
});

export const stubbornLinkScenario: AnyScenario = scenario({
  id: "links/stubborn",
  title: "Stubborn links: retransmit forever to beat message loss",
  about:
    "The sender retransmits every message forever, so each one gets through any fair loss. Its memory and its traffic grow without bound. A crash ends both: after a restart the sender has forgotten what to send.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    messages: integer("messages of each process", 2, 1, 100),
    f: integer("processes that may crash", 1, 0, 9),
  },
  setup: ({ n, messages, f }, _model, { bug }: StubbornLinkOptions) => ({
    processes: Array.from({ length: n }, (_, node) => ({
      ...numbered(node),
      stack: stack(stubbornLink({ bug }), { fairLoss: network() }),
    })),
    workload: everybodySends(n, messages),
    properties: properties(stubbornDelivery("SL1", 5), noCreation("SL2")),
    f,
  }),
  tellingRun: sentForever,
  counterexamples: [
    {
      change: "the sender crashes and recovers: it has forgotten what to send",
      model: { nodes: "crash-recovery" },
      violates: "SL1",
    },
    { change: "the network forges messages", model: { network: "arbitrary" }, violates: "SL2", eventsMax: 12 },
    {
      name: "retransmits-last-only",
      change: "only the latest message is retransmitted",
      rules: { bug: "retransmits-last-only" },
      parameters: { n: 2 },
      violates: "SL1",
    },
  ],
});
