import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { clockLabels } from "../labels.setup.ts";
import { clockCondition, staysNearTimeOfDay } from "../properties.ts";
import { conversationTimes, everybodyTalks, stamping } from "./conversation.setup.ts";
import { compareHybrid, type HybridRules, type HybridStamp, hybridClock } from "./hybrid-clock.ts";

export const hybridScenario: AnyScenario = scenario({
  id: "clocks/hybrid",
  title: "Hybrid logical clocks: causal order close to real time",
  about:
    "Timestamps respect happens-before, as Lamport's do, and stay close to the time of day. They are ahead of the local clock by at most the difference between two clocks, as long as the clocks keep the assumed bound.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: clockLabels,
  parameters: {
    n: integer("processes", 3, 2, 10),
    events: integer("events of each process, besides receipts", 4, 1, 50),
    offsetMs: integer("largest difference of a wall clock from true time", 40, 0, 1_000_000),
    claimedMs: integer("the same, as it is believed to be", 40, 0, 1_000_000),
    clockSteps: integer("times that a wall clock is set", 0, 0, 10),
  },
  setup: ({ n, events, offsetMs, claimedMs, clockSteps }, _model, rules: Partial<HybridRules>) => ({
    processes: stamping(n, hybridClock({ rules })),
    workload: everybodyTalks(n, events),
    properties: properties(
      clockCondition<HybridStamp>("HLC1", (a, b) => compareHybrid(a, b) < 0),
      staysNearTimeOfDay("HLC2", 2 * claimedMs),
    ),
    dials: { clockOffsetMsMax: offsetMs },
    faults: { clockSteps },
    ...conversationTimes,
  }),
  counterexamples: [
    {
      change: "the clocks differ by more than assumed",
      parameters: { claimedMs: 10 },
      violates: "HLC2",
      eventsMax: 2,
    },
    { change: "clocks are stepped back", parameters: { clockSteps: 3 }, violates: "HLC2", eventsMax: 6 },
    {
      name: "ignores-message-time",
      change: "on receipt the timestamp of the message is ignored",
      rules: { latest: (own, _theirs, wall) => Math.max(own, wall) },
      violates: "HLC1",
      eventsMax: 2,
    },
  ],
});
