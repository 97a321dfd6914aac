import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { type IncreasingTimeoutRules, increasingTimeout } from "../detectors/index.ts";
import { calmMs, timing, watching } from "../detectors/watching.setup.ts";
import { monarchicalLeaderDetector } from "./monarchical-leader-detector.ts";
import { eventualAccuracy, eventualAgreement } from "./properties.ts";

export const leaderDetectorScenario: AnyScenario = scenario({
  id: "detectors/eventual-leader",
  title: "Eventual leader election (Ω): all processes trust one leader",
  about:
    "Each process trusts the highest rank that it does not suspect. Leaders change while suspicions come and go, and stay once timeouts exceed the bound. Without a bound leaders alternate forever, and every protocol that needs a stable leader gets stuck.",
  model: { network: "reliable", nodes: "crash-stop", timing: "unknown-bound" },
  alsoModels: [{ network: "reliable", nodes: "crash-stop", timing: "eventually-synchronous" }],
  parameters: {
    n: integer("processes", 3, 2, 10),
    f: integer("processes that may crash", 2, 0, 9),
    stepMs: integer("first timeout of the detector, and by how much a mistake raises it", 40, 1, 10_000),
  },
  setup: ({ n, f, stepMs }, _model, rules: Partial<IncreasingTimeoutRules>) => ({
    ...watching(
      n,
      stack(monarchicalLeaderDetector(), {
        detector: stack(increasingTimeout({ stepMs, rules }), { links: network() }),
      }),
    ),
    properties: properties(eventualAccuracy("ELD1"), eventualAgreement("ELD2", calmMs)),
    f,
    ...timing,
  }),
  counterexamples: [
    { change: "there is no bound on delays: leaders alternate", model: { timing: "asynchronous" }, violates: "ELD2" },
    {
      name: "fixed-timeout",
      change: "the timeout is never increased",
      rules: { raised: (delayMs) => delayMs },
      violates: "ELD2",
    },
  ],
});
