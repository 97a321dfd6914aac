import { type Bound, type Nothing, network, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  choice,
  integer,
  type Process,
  type Script,
  scenario,
} from "../../../../tools/simulator/index.ts";
import { clockLabels } from "../labels.setup.ts";
import { offsetErrorWithin } from "../properties.ts";
import { cristianEstimate, ntpEstimate } from "./clock-estimate.ts";
import { ntpViews } from "./ntp.views.ts";
import { type TimeSource, timeClient } from "./time-client.ts";
import { timeServer } from "./time-server.ts";

const server = 0;

const serverAndClient = (algorithm: string): readonly Process[] => {
  const telling: Bound<Nothing> = stack(timeServer(), { links: network("time") });
  const asking: Bound<TimeSource> = stack(
    timeClient({ server, estimateOf: algorithm === "Cristian" ? cristianEstimate : ntpEstimate }),
    { links: network("time") },
  );
  return [
    { name: "server", stack: telling },
    { name: "client", stack: asking },
  ];
};

const asksOften = (times: number): readonly Script[] => [
  {
    node: 1,
    resumes: true,
    calls: Array.from({ length: times }, () => ({ request: "synchronise", args: [], afterMs: 20 })),
  },
];

const algorithms: readonly ["NTP", "Cristian"] = ["NTP", "Cristian"];
const offsetText = "largest difference of a wall clock from true time";

export const ntpScenario: AnyScenario = scenario({
  id: "clocks/ntp",
  title: "NTP: estimate a clock's offset and bound the error",
  about:
    "One exchange gives four timestamps, and these give an offset and a delay. The estimated offset is off by at most half of the delay, so the exchange with the shortest delay is the best.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: clockLabels,
  views: ntpViews,
  parameters: {
    algorithm: choice("how the offset is reckoned", algorithms),
    times: integer("exchanges", 4, 1, 100),
    offsetMs: integer(offsetText, 200_000, 0, 2_000_000),
  },
  setup: ({ algorithm, times, offsetMs }, _model, _rules, settings) => ({
    processes: serverAndClient(algorithm),
    workload: () => asksOften(times),
    properties: properties(
      offsetErrorWithin(
        "NTP1",
        server,
        0.5,
        "The estimated offset is off by at most half of the delay.",
        2 * Number(settings?.["clockOffsetMsMax"] ?? offsetMs),
      ),
    ),
    dials: { clockOffsetMsMax: offsetMs },
    faults: { crashes: 1 },
    windowMs: 200,
    patienceMs: 500,
  }),
  counterexamples: [
    {
      change: "clocks drift by 10 % during the exchange, which real clocks do not",
      parameters: { driftPartsPerMillion: 100_000 },
      violates: "NTP1",
      eventsMax: 5,
    },
  ],
});

export const ntpSymmetricScenario: AnyScenario = scenario({
  id: "clocks/ntp-symmetric",
  title: "NTP on asymmetric paths: an error that no timestamp shows",
  about:
    "If both directions take equally long, the estimated offset is exact. Otherwise it is off by half of the difference, and nothing in the four timestamps shows that.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: clockLabels,
  views: ntpViews,
  parameters: {
    times: integer("exchanges", 3, 1, 100),
    offsetMs: integer(offsetText, 200_000, 0, 2_000_000),
    asymmetryMs: integer("milliseconds that the way to the server takes longer", 0, 0, 1_000),
  },
  setup: ({ times, offsetMs, asymmetryMs }) => ({
    processes: serverAndClient("NTP"),
    workload: () => asksOften(times),
    properties: properties(
      offsetErrorWithin("NTP2", server, 0, "On symmetric paths the estimated offset is right."),
      offsetErrorWithin("NTP1", server, 0.5, "The estimated offset is off by at most half of the delay."),
    ),
    dials: { clockOffsetMsMax: offsetMs, delayMsMin: 5, delayMsMax: 5 },
    distancesMs: [
      [0, 0],
      [asymmetryMs, 0],
    ],
    windowMs: 200,
    patienceMs: 500,
  }),
  counterexamples: [
    {
      change: "the way to the server takes longer than the way back",
      parameters: { asymmetryMs: 20 },
      violates: "NTP2",
      eventsMax: 4,
    },
    { change: "delays vary", parameters: { delayMsMin: 1, delayMsMax: 10 }, violates: "NTP2", eventsMax: 4 },
  ],
});
