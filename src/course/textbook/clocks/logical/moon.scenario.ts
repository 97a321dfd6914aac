import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, type Script, scenario } from "../../../../tools/simulator/index.ts";
import { clockLabels } from "../labels.setup.ts";
import { timeOfDayClock } from "../physical/time-of-day-clock.ts";
import { clockCondition } from "../properties.ts";
import { stamping } from "./conversation.setup.ts";
import { isVectorBefore, vectorClock } from "./vector-clock.ts";

/**
 * A sends a message to C and then to B, so that both sends precede the answer. When B receives the message, it replies
 * to A and C.
 */
const moonConversation: readonly Script[] = [
  {
    node: 0,
    calls: [
      { request: "send", args: [2, "The moon is made of cheese!"] },
      { request: "send", args: [1, "The moon is made of cheese!"] },
    ],
  },
  {
    node: 1,
    calls: [
      { request: "local", args: ["B listens"], until: ["deliver"] },
      { request: "send", args: [2, "Oh no it isn't!"] },
      { request: "send", args: [0, "Oh no it isn't!"] },
    ],
  },
];

export const moonScenario: AnyScenario = scenario({
  id: "clocks/moon",
  title: "Why sorting by time of day shows a reply before its question",
  about:
    "A asks, B replies, and C receives the reply first. Sorted by time of day the reply may come first as well, since B's clock is behind A's. Sorted by vector clock it never does.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: clockLabels,
  parameters: {
    stamps: choice("what messages are stamped with", ["vectors", "time of day"]),
    offsetMs: integer("largest difference of a wall clock from true time", 100, 0, 1_000_000),
  },
  setup: ({ stamps, offsetMs }) => ({
    processes: stamps === "vectors" ? stamping(3, vectorClock()) : stamping(3, timeOfDayClock()),
    workload: () => moonConversation,
    properties: properties(
      stamps === "vectors" ? clockCondition("LC1", isVectorBefore) : clockCondition<number>("LC1", (a, b) => a <= b),
    ),
    dials: { clockOffsetMsMax: offsetMs },
    windowMs: 150,
    patienceMs: 300,
  }),
  counterexamples: [
    {
      change: "messages are stamped with the time of day, and clocks differ",
      parameters: { stamps: "time of day" },
      violates: "LC1",
      eventsMax: 2,
    },
  ],
});
