import { type Bound, type Links, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Draw,
  integer,
  numbered,
  type Script,
  scenario,
} from "../../../tools/simulator/index.ts";
import { type PerfectLinkRules, perfectLink } from "./perfect-link.ts";
import { noCreation, noDuplication, reliableDelivery } from "./properties.ts";
import { deliveredOnce } from "./retransmission.story.ts";
import { stubbornLink } from "./stubborn-link.ts";

/** Every process sends the given number of distinct messages to random processes. */
export const everybodySends =
  (n: number, messages: number) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: messages }, (_, at) => ({
        request: "send",
        args: [draw.below("receiver", n), `m${node}.${at + 1}`],
        afterMs: draw.pause("pause", 50),
      })),
    }));

export const perfectLinkScenario: AnyScenario = scenario({
  id: "links/perfect",
  title: "Perfect links: exactly one delivery over a lossy network",
  about:
    "Retransmission makes delivery reliable. The receiver remembers what it delivered, so it can drop duplicates. Together they turn a fair-loss link into a perfect one.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    messages: integer("messages of each process", 3, 1, 100),
    f: integer("processes that may crash", 1, 0, 9),
  },
  setup: ({ n, messages, f }, _model, rules: Partial<PerfectLinkRules>) => {
    const links: Bound<Links<string>> = stack(perfectLink({ rules }), {
      stubborn: stack(stubbornLink(), { fairLoss: network() }),
    });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: links })),
      workload: everybodySends(n, messages),
      properties: properties(reliableDelivery("PL1"), noDuplication("PL2"), noCreation("PL3")),
      f,
    };
  },
  tellingRun: deliveredOnce,
  counterexamples: [
    {
      change: "a receiver that recovers has forgotten what it delivered",
      model: { nodes: "crash-recovery" },
      violates: "PL2",
      eventsMax: 12,
    },
    { change: "the network forges messages", model: { network: "arbitrary" }, violates: "PL3", eventsMax: 12 },
  ],
});
