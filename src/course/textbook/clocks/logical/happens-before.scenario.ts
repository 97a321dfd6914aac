import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { clockLabels } from "../labels.setup.ts";
import { strictOrder } from "../properties.ts";
import { conversationTimes, everybodyTalks, stamping } from "./conversation.setup.ts";
import { lamportClock } from "./lamport-clock.ts";

export const happensBeforeScenario: AnyScenario = scenario({
  id: "clocks/happens-before",
  title: "Happens-before: which events can have influenced which",
  about:
    "Events of one process are ordered, a message is sent before it is received, and the relation is transitive. Two events that it does not order are concurrent, whatever any clock says.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: clockLabels,
  parameters: {
    n: integer("processes", 3, 2, 10),
    events: integer("events of each process, besides receipts", 3, 1, 50),
    crashes: integer("crashes", 1, 0, 10),
  },
  setup: ({ n, events, crashes }) => ({
    processes: stamping(n, lamportClock()),
    workload: everybodyTalks(n, events),
    properties: properties(strictOrder("HB1")),
    faults: { crashes },
    ...conversationTimes,
  }),
});
