import { network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { detectorViews } from "./detectors.views.ts";
import { type ExcludeOnTimeoutRules, excludeOnTimeout } from "./exclude-on-timeout.ts";
import { strongAccuracy, strongCompleteness } from "./properties.ts";
import { watching } from "./watching.setup.ts";

const timeoutMsUsual = 25;

export const perfectDetectorScenario: AnyScenario = scenario({
  id: "detectors/perfect",
  title: "Perfect failure detector: timeouts work if delays are bounded",
  about:
    "A process that does not answer within a round trip is reported as crashed. This is only correct if message delays have a known bound that always holds. One late message or one paused process, and a live process is suspected forever.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    f: integer("processes that may crash", 2, 0, 9),
    timeoutMs: integer(
      "timeout; it must exceed a round trip, and the default follows the delays",
      timeoutMsUsual,
      1,
      10_000,
    ),
  },
  setup: ({ n, f, timeoutMs }, _model, rules: Partial<ExcludeOnTimeoutRules>, settings) => ({
    ...watching(
      n,
      stack(excludeOnTimeout({ timeoutMs: timeoutOf(timeoutMs, timeoutMsUsual, slowdownOf(settings)), rules }), {
        links: network(),
      }),
    ),
    properties: properties(strongCompleteness("PFD1"), strongAccuracy("PFD2")),
    f,
    windowMs: 300,
    patienceMs: 500,
  }),
  views: detectorViews,
  counterexamples: [
    {
      change: "a message is late or a process pauses: a live process is suspected forever",
      model: { timing: "eventually-synchronous" },
      violates: "PFD2",
      eventsMax: 12,
    },
    { change: "the bound is unknown", model: { timing: "unknown-bound" }, violates: "PFD2", eventsMax: 12 },
    { change: "there is no bound", model: { timing: "asynchronous" }, violates: "PFD2", eventsMax: 12 },
    {
      change: "a reply is lost",
      model: { network: "fair-loss" },
      parameters: { n: 2 },
      violates: "PFD2",
      eventsMax: 12,
    },
    {
      change: "the timeout is shorter than a round trip",
      parameters: { timeoutMs: 12 },
      violates: "PFD2",
      eventsMax: 12,
    },
    {
      name: "never-accuses",
      change: "a process that does not reply is never reported",
      rules: { accuses: () => false },
      parameters: { n: 2, f: 1 },
      violates: "PFD1",
    },
  ],
});
