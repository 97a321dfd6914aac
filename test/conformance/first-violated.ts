import { type Prepared, runCampaign } from "../../src/tools/simulator/index.ts";
import { brokenAtKnownSeed, collectSeed } from "./known-seeds.ts";
import { untilFound } from "./until-found.ts";

/** Returns the first of `properties` that a random run violates. Tries the known seed for `key` before searching. */
export const firstViolated = (
  prepared: Prepared,
  key: string,
  properties: readonly string[],
  runs: number,
): string | undefined => {
  let runsTaken = 0;
  const isViolated = (property: string): boolean => {
    const found = runCampaign(prepared, { runs, cover: "outside", ...untilFound(property) });
    runsTaken += found.runs;
    collectSeed(prepared, key, property, { runs: runsTaken, source: found.counterexamples.get(property)?.source });
    return found.verdicts.some(({ property: id, verdict }) => id === property && verdict === "violated");
  };
  return brokenAtKnownSeed(prepared, key, properties) ?? properties.find(isViolated);
};
