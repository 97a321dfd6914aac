import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { clockLabels } from "../labels.setup.ts";
import { characterisesCausality } from "../properties.ts";
import { conversationTimes, everybodyTalks, stamping } from "./conversation.setup.ts";
import { vectorViews } from "./vector.views.ts";
import { isVectorBefore, mergeVectors, type VectorRules, vectorClock } from "./vector-clock.ts";

export const vectorScenario: AnyScenario = scenario({
  id: "clocks/vector",
  title: "Vector clocks: tell causal order from concurrency",
  about:
    "A timestamp has one counter for each process. Timestamps are ordered exactly when the events are, and incomparable exactly when the events are concurrent. No smaller timestamp can do this.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: clockLabels,
  views: vectorViews,
  parameters: {
    n: integer("processes", 3, 2, 10),
    events: integer("events of each process, besides receipts", 4, 1, 50),
    crashes: integer("processes that may crash", 1, 0, 10),
  },
  setup: ({ n, events, crashes }, _model, rules: Partial<VectorRules>) => ({
    processes: stamping(n, vectorClock({ rules })),
    workload: everybodyTalks(n, events),
    properties: properties(characterisesCausality("VC1", isVectorBefore)),
    faults: { crashes },
    ...conversationTimes,
  }),
  counterexamples: [
    {
      name: "last-entry-missing",
      change: "messages carry one entry less",
      rules: { carried: (stamp) => stamp.with(stamp.length - 1, 0) },
      violates: "VC1",
      eventsMax: 4,
    },
    {
      name: "receive-without-increment",
      change: "on receipt a process takes the maximum but does not count the receipt itself",
      rules: { receive: mergeVectors },
      violates: "VC1",
      eventsMax: 2,
    },
  ],
});
