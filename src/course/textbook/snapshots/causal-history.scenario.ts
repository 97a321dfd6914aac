import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { conversationTimes, everybodyTalks, processName, stamping } from "../clocks/logical/conversation.setup.ts";
import { characterisesCausality, strictOrder } from "../clocks/properties.ts";
import { calls, receives } from "../scene-steps.setup.ts";
import { type CausalHistoryRules, causalHistory, isInHistory } from "./causal-history.ts";
import { snapshotLabels } from "./labels.setup.ts";

export const causalHistoryScenario: AnyScenario = scenario({
  id: "snapshots/causal-history",
  title: "Causal histories: each event lists what happened before it",
  about:
    "Every message carries the names of all events that its sender knows of. An event happened before another exactly if it is in the other's history. If neither is in the history of the other, they are concurrent. `quorate happened-before` answers the same question for any trace.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: snapshotLabels,
  parameters: {
    n: integer("processes", 3, 2, 10),
    events: integer("events of each process, besides receipts", 3, 1, 20),
  },
  setup: ({ n, events }, _model, rules: Partial<CausalHistoryRules>) => ({
    processes: stamping(n, causalHistory(processName, rules)),
    workload: everybodyTalks(n, events),
    properties: [strictOrder("HB1"), { ...characterisesCausality("HB2", isInHistory), name: "Exact history" }],
    ...conversationTimes,
  }),
  tellingRun: {
    title: "A influences C without ever sending to it",
    scenes: [
      {
        caption: "A has a local event, A1, and then sends m1 to B.",
        steps: [calls(0, "A", "local", "a"), calls(1, "A", "send", 1, "m1")],
      },
      { caption: "B receives m1, and sends m2 to C.", steps: [receives(2, "B", "A"), calls(3, "B", "send", 2, "m2")] },
      {
        caption: "C1 is later by the clock, but concurrent with all four events: no message has reached C.",
        steps: [calls(4, "C", "local", "e")],
      },
      {
        caption: "C receives m2. A1 happened before this, by the chain A1 → A2 → B1 → B2 → C2.",
        steps: [receives(5, "C", "B")],
      },
    ],
  },
  counterexamples: [
    {
      change: "a process restarts and has forgotten its history",
      model: { nodes: "crash-recovery" },
      violates: "HB2",
      eventsMax: 6,
    },
  ],
});
