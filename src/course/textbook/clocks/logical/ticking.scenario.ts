import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { clockLabels } from "../labels.setup.ts";
import { clockCondition, totalOrderOfStamps } from "../properties.ts";
import { conversationTimes, everybodyTalks, stamping } from "./conversation.setup.ts";
import { compareLamport, type LamportStamp } from "./lamport-clock.ts";
import { tickingLamportClock } from "./ticking-lamport-clock.ts";

/** Counters that advance by 6, 8, 10, 12 … per unit, as in the book's figure. */
const ticksOf = (n: number): readonly number[] => Array.from({ length: n }, (_, node) => 6 + 2 * node);

export const tickingScenario: AnyScenario = scenario({
  id: "clocks/ticking",
  title: "Lamport clocks that tick at different rates",
  about: "A clock that is behind the timestamp of a received message is set forward, never back.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: clockLabels,
  parameters: {
    n: integer("processes", 3, 2, 10),
    events: integer("events of each process, besides receipts", 4, 1, 50),
  },
  setup: ({ n, events }) => ({
    processes: stamping(n, tickingLamportClock({ ticks: ticksOf(n), unitMs: 10 })),
    workload: everybodyTalks(n, events),
    properties: properties(
      clockCondition<LamportStamp>("LC1", (a, b) => a.time < b.time),
      totalOrderOfStamps("LC2", compareLamport),
    ),
    ...conversationTimes,
  }),
});
