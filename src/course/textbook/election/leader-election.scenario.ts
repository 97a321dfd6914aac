import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { excludeOnTimeout } from "../detectors/index.ts";
import { watching } from "../detectors/watching.setup.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { monarchicalLeaderElection } from "./monarchical-leader-election.ts";
import { eventualDetection, leaderAccuracy } from "./properties.ts";

const timeoutMsUsual = 25;

export const leaderElectionScenario: AnyScenario = scenario({
  id: "detectors/leader-election",
  title: "Leader election with a perfect failure detector",
  about:
    "The process with the highest rank that has not crashed is the leader. As the detector makes no mistakes, there is one leader at a time.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: {
    n: integer("processes", 4, 2, 10),
    f: integer("processes that may crash", 3, 0, 9),
    timeoutMs: integer("timeout of the detector; the default follows the delays", timeoutMsUsual, 1, 10_000),
  },
  setup: ({ n, f, timeoutMs }, _model, _rules, settings) => ({
    ...watching(
      n,
      stack(monarchicalLeaderElection(), {
        detector: stack(excludeOnTimeout({ timeoutMs: timeoutOf(timeoutMs, timeoutMsUsual, slowdownOf(settings)) }), {
          links: network(),
        }),
      }),
    ),
    properties: properties(eventualDetection("LE1"), leaderAccuracy("LE2")),
    f,
    windowMs: 300,
    patienceMs: 500,
  }),
  counterexamples: [
    {
      change: "the leader is slow and suspected: a second leader is elected beside it",
      model: { timing: "eventually-synchronous" },
      violates: "LE2",
      eventsMax: 12,
    },
  ],
});
