import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { detectorViews } from "./detectors.views.ts";
import { falseSuspicion } from "./false-suspicion.story.ts";
import { type IncreasingTimeoutRules, increasingTimeout } from "./increasing-timeout.ts";
import { eventualStrongAccuracy, strongCompleteness } from "./properties.ts";
import { calmMs, timing, watching } from "./watching.setup.ts";

const stepMsUsual = 40;

export const eventuallyPerfectDetectorScenario: AnyScenario = scenario({
  id: "detectors/eventually-perfect",
  title: "Eventually perfect failure detector: learn the right timeout",
  about:
    "Every false suspicion increases the timeout. If a bound exists, the timeout eventually exceeds it, even when the bound is unknown or holds only from some time on. Without a bound, suspicions never stop.",
  model: { network: "reliable", nodes: "crash-stop", timing: "unknown-bound" },
  alsoModels: [{ network: "reliable", nodes: "crash-stop", timing: "eventually-synchronous" }],
  parameters: {
    n: integer("processes", 3, 2, 10),
    f: integer("processes that may crash", 1, 0, 9),
    stepMs: integer(
      "first timeout, and by how much a mistake raises it; the default follows the delays",
      stepMsUsual,
      1,
      10_000,
    ),
  },
  setup: ({ n, f, stepMs }, _model, rules: Partial<IncreasingTimeoutRules>, settings) => ({
    ...watching(
      n,
      stack(increasingTimeout({ stepMs: timeoutOf(stepMs, stepMsUsual, slowdownOf(settings)), rules }), {
        links: network(),
      }),
    ),
    properties: properties(strongCompleteness("EPFD1"), eventualStrongAccuracy("EPFD2", calmMs * slowdownOf(settings))),
    f,
    ...timing,
    // If a timeout is just below the bound on delays, only a rare long delay causes the false suspicion that raises it.
    // Harsh runs skew the delays, so such a delay can come late in the run.
    patienceMs: 8_000,
  }),
  views: detectorViews,
  tellingRun: falseSuspicion,
  counterexamples: [
    {
      change: "messages may take any time: suspicions come and go forever",
      model: { timing: "asynchronous" },
      violates: "EPFD2",
    },
    {
      name: "fixed-timeout",
      change: "the timeout is never increased",
      rules: { raised: (delayMs) => delayMs },
      violates: "EPFD2",
    },
  ],
});
