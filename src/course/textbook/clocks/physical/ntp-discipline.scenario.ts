import { network, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, type Script, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { slowdownOf, timeoutOf } from "../../slow-network.setup.ts";
import { clockLabels } from "../labels.setup.ts";
import {
  panicCorrectsNothing,
  panicIsIndicated,
  slewedNeverGoesBack,
  steppedWithin,
  timingsAreExact,
} from "./discipline.properties.ts";
import { type DisciplineRules, disciplinedClock } from "./disciplined-clock.ts";
import { timeServer } from "./time-server.ts";

const server = 0;
const client = 1;
const pollMsUsual = 40;
/** Maximum drift of the client's clock in parts per million. */
const driftPartsPerMillionMax = 500;

/** Reads the time repeatedly, and measures 50 ms now and then. */
const looking = (timings: number): readonly Script[] => [
  {
    node: client,
    resumes: true,
    calls: Array.from({ length: timings }, (_, at) => [
      { request: "measure", args: [`work ${at + 1}`, 50], afterMs: 5 },
      ...Array.from({ length: 5 }, () => ({ request: "read", args: [], afterMs: 10 })),
    ]).flat(),
  },
];

export const ntpDisciplineScenario: AnyScenario = scenario({
  id: "clocks/ntp-discipline",
  title: "NTP corrections: slew, step or panic",
  about:
    "A clock that is off by less than 125 ms is slewed: it runs slightly faster or slower. A larger offset is stepped, so a duration measured just then is wrong by the step. From 1,000 s on the process refuses to correct the clock and reports it. Meanwhile the clock drifts and is set by hand.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  notClaimed: [
    {
      id: "exact-timings",
      text: "What is timed on the disciplined clock is what passed. A step while the timing runs is measured too: time things on the monotonic clock.",
    },
    {
      id: "NTPD2-always",
      text: "A bounded error if the clock is set back by exactly the time between two requests. Both then have the same t1, and a late reply to the first passes for a reply to the second. A rare run shows this.",
    },
  ],
  labels: clockLabels,
  parameters: {
    timings: integer("timings of 50 ms, with five readings each", 8, 1, 100),
    pollMs: integer("time between two requests; the default follows the delays", pollMsUsual, 1, 100_000),
    offsetMs: integer("largest difference of a wall clock from true time", 1_500_000, 0, 100_000_000),
    exactTimings: toggle("ask also for what is not claimed: timings on this clock that are what passed", false),
  },
  setup: ({ timings, pollMs, offsetMs, exactTimings }, _model, rules: Partial<DisciplineRules>, settings) => ({
    processes: [
      { name: "server", stack: stack(timeServer(), { links: network("time") }) },
      {
        name: "client",
        stack: stack(
          disciplinedClock({
            server,
            pollMs: timeoutOf(pollMs, pollMsUsual, slowdownOf(settings)),
            pollsMax: 50,
            rules,
          }),
          { links: network("time") },
        ),
      },
    ],
    workload: () => looking(timings),
    properties: properties(
      slewedNeverGoesBack("NTPD1"),
      steppedWithin("NTPD2", server, driftPartsPerMillionMax),
      panicCorrectsNothing("NTPD3"),
      panicIsIndicated("NTPD4", server),
      ...(exactTimings ? [timingsAreExact("exact-timings")] : []),
    ),
    dials: { clockOffsetMsMax: offsetMs },
    // The server's clock is correct by definition, so it gets no faults.
    faults: {
      candidates: [client],
      crashes: 1,
      clockSteps: 2,
      clockStepMsMax: 300,
      clockDrifts: 1,
      driftPartsPerMillionMax,
    },
    windowMs: 600,
    patienceMs: 10 * pollMs + 2_000,
  }),
  counterexamples: [
    {
      change:
        "durations on the time-of-day clock are expected to be exact: the clock is stepped while 50 ms are measured",
      parameters: { exactTimings: true },
      violates: "exact-timings",
      eventsMax: 8,
    },
    {
      name: "always-steps",
      change: "small offsets are stepped instead of slewed: the clock goes back",
      rules: { correctionOf: (offsetMs) => (Math.abs(offsetMs) < 1_000_000 ? "step" : "panic") },
      violates: "NTPD1",
      eventsMax: 14,
    },
    {
      name: "set-while-asking",
      change: "the clock is set during an exchange, and the exchange is used all the same",
      rules: { isUndisturbed: () => true },
      violates: "NTPD2",
      eventsMax: 8,
    },
    {
      name: "never-panics",
      change: "the clock is stepped whatever the offset",
      rules: { correctionOf: (offsetMs) => (Math.abs(offsetMs) < 125 ? "slew" : "step") },
      violates: "NTPD3",
      eventsMax: 6,
    },
  ],
});
