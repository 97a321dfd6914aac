import { network, stack } from "../../../../model/index.ts";
import { type AnyScenario, integer, numbered, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { bestEffortBroadcast } from "../../broadcast/index.ts";
import { consensusProperties } from "../properties.ts";
import { type BenOrRules, benOr } from "./ben-or.ts";
import { coinToss } from "./coin-toss.story.ts";

export const benOrScenario: AnyScenario = scenario({
  id: "consensus/ben-or",
  title: "Ben-Or: consensus by coin toss, without any timing",
  about:
    "If the votes show no majority, each process tosses a coin. Sooner or later enough coins agree. Processes never decide differently, and the probability of running forever is 0.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 5, 1, 9),
    f: integer("processes that may stop", 2, 0, 4),
    unanimous: toggle("whether all propose the same", false),
  },
  setup: ({ n, f, unanimous }, _model, rules: Partial<BenOrRules>) => {
    const consensus = stack(benOr({ f, rules }), { bestEffort: stack(bestEffortBroadcast(), { links: network() }) });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: consensus })),
      workload: (draw) =>
        Array.from({ length: n }, (_, node) => ({
          node,
          resumes: true,
          calls: [
            {
              request: "propose",
              args: [unanimous ? 1 : draw.below("value", 2)],
              afterMs: draw.pause("pause", 20),
              until: ["decide"],
            },
          ],
        })),
      properties: consensusProperties("all propose"),
      f,
      windowMs: 200,
      // Without a majority the rounds never end. The liveness timeout is then short, because a longer run would reach
      // the event limit first.
      patienceMs: n > 2 * f ? 20_000 : 500,
    };
  },
  tellingRun: coinToss,
  counterexamples: [
    {
      change: "n = 2f: half of the votes show no majority, and every round ends with a coin toss",
      parameters: { n: 4, f: 2 },
      violates: "C1",
    },
    {
      name: "half-is-majority",
      change: "n = 2f, and half of the votes count as a majority: each half decides for itself",
      parameters: { n: 2, f: 1 },
      rules: { decidesAt: () => 1, showsMajority: (votes, n) => 2 * votes >= n },
      violates: "C4",
      eventsMax: 12,
    },
    {
      name: "one-vote-decides",
      change: "one vote is enough to decide, though others may not have seen it",
      rules: { decidesAt: () => 1 },
      violates: "C4",
    },
  ],
});
