import { expect, it } from "vitest";
import { prepare, runCampaign } from "../../tools/simulator/index.ts";
import { scenarios } from "./index.ts";

/** The first five refuse such delays. For the last, delays that vary are its own counterexample. */
const dependOnDelays = [
  "links/bandwidth",
  "fallacies/latency",
  "fallacies/bandwidth",
  "fallacies/topology",
  "sharding/throughput",
  "clocks/ntp-symmetric",
];

it.each(scenarios.filter(({ id }) => !dependOnDelays.includes(id)))(
  "with delays of 300 to 400 ms, $id neither violates a property nor runs out of time",
  (scenario) => {
    const prepared = prepare(scenario, { delayMsMin: 300, delayMsMax: 400 });
    const { verdicts } = runCampaign(prepared, { runs: 8, shrinkRunsMax: 0 });
    expect(verdicts.filter(({ verdict, strength }) => verdict === "violated" || strength.by === "budget")).toEqual([]);
  },
);
