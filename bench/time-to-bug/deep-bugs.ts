// Measures how many default searches find a published bug that needs several faults in a row.
import type { AnyScenario } from "quorate";
import type { Measurement } from "../support/measurement.ts";
import { fencing } from "./fencing.ts";
import { baselineName, currentLab, type Lab } from "./labs.ts";
import { reconfiguration } from "./reconfiguration.ts";
import { seedsApart } from "./search.ts";

/** The default of `quorate run`, without its limit of ten seconds. */
const runs = 5_000;

const percentFound = (lab: Lab, scenario: AnyScenario, searches: number): number => {
  const prepared = lab.prepare(scenario);
  const first = prepared.setup.properties[0]!.id;
  const finds = Array.from({ length: searches }, (_, search) => {
    const { verdicts } = lab.runCampaign(prepared, { seed: 1 + search * seedsApart, runs, first, shrinkRunsMax: 0 });
    return verdicts[0]!.verdict === "violated";
  });
  return (100 * finds.filter(Boolean).length) / searches;
};

export const deepBugMeasurements = (baseline: Lab | undefined, searches: number): readonly Measurement[] =>
  Object.entries({ reconfiguration, fencing }).map(([name, scenario]) => ({
    what: `searches of ${runs} runs that find the ${name} bug, of ${searches}`,
    measured: percentFound(currentLab, scenario, searches),
    unit: "%",
    ...(baseline && { beside: `${baselineName}: ${Math.round(percentFound(baseline, scenario, searches))} %` }),
  }));
