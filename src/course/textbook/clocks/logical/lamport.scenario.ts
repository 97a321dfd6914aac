import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { clockLabels } from "../labels.setup.ts";
import { clockCondition, ordersOnlyCausality, totalOrderOfStamps } from "../properties.ts";
import { conversationTimes, everybodyTalks, stamping } from "./conversation.setup.ts";
import { lamportViews } from "./lamport.views.ts";
import { compareLamport, type LamportRules, type LamportStamp, lamportClock } from "./lamport-clock.ts";

const isBefore = (a: LamportStamp, b: LamportStamp): boolean => a.time < b.time;
const byCounterAlone = (a: LamportStamp, b: LamportStamp): number => a.time - b.time;

export const lamportScenario: AnyScenario = scenario({
  id: "clocks/lamport",
  title: "Lamport clocks: order events without physical time",
  about:
    "If a happened before b, then a has the smaller timestamp. The converse is false: the event with the smaller timestamp may be concurrent. With ties broken by process id, timestamps are a total order that contains happens-before.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: clockLabels,
  views: lamportViews,
  parameters: {
    n: integer("processes", 3, 2, 10),
    events: integer("events of each process, besides receipts", 4, 1, 50),
    crashes: integer("processes that may crash", 1, 0, 10),
    tieBreak: toggle("break ties of counters by process", true),
    converse: toggle("claim the converse too: a smaller counter means an earlier event", false),
  },
  setup: ({ n, events, crashes, tieBreak, converse }, _model, rules: Partial<LamportRules>) => ({
    processes: stamping(n, lamportClock({ rules })),
    workload: everybodyTalks(n, events),
    properties: properties(
      clockCondition("LC1", isBefore),
      totalOrderOfStamps("LC2", tieBreak ? compareLamport : byCounterAlone),
      ...(converse ? [ordersOnlyCausality("LC1-converse", isBefore)] : []),
    ),
    faults: { crashes },
    ...conversationTimes,
  }),
  counterexamples: [
    {
      change: "the clock condition is read backwards: a smaller timestamp is taken for “happened before”",
      parameters: { converse: true },
      violates: "LC1-converse",
      eventsMax: 6,
    },
    {
      change: "timestamps are compared without the process id",
      parameters: { tieBreak: false },
      violates: "LC2",
      eventsMax: 4,
    },
    {
      change: "the counter is volatile, and a process that recovers starts at 0",
      model: { nodes: "crash-recovery" },
      violates: "LC1",
      eventsMax: 6,
    },
  ],
});
