import { type CampaignOptions, declaredFaults, type Prepared, runCampaign } from "../../src/tools/simulator/index.ts";
import { firstSeed } from "./scale.ts";

/**
 * A search from `firstSeed` on. A few new seeds may miss a rare premise or fault by chance, which is not a fault of the
 * protocol. In that case the result is that of the fixed seeds, which must reach everything.
 */
export const searchThatMustHold = (prepared: Prepared, options: CampaignOptions): ReturnType<typeof runCampaign> => {
  const fresh = runCampaign(prepared, { ...options, seed: firstSeed });
  const { verdicts, struck } = fresh;
  const isComplete =
    verdicts.every(({ verdict, exercised }) => verdict === "holds" && exercised > 0) &&
    declaredFaults(prepared).every((fault) => struck.has(fault));
  if (isComplete || firstSeed === 1 || verdicts.some(({ verdict }) => verdict === "violated")) return fresh;
  return runCampaign(prepared, { ...options, seed: 1 });
};
