import type { CampaignOptions } from "../../src/tools/simulator/index.ts";

/** Campaign options that stop at the first violation of `property`, without shrinking. */
export const untilFound = (property: string): CampaignOptions => {
  let isFound = false;
  return {
    first: property,
    shrinkRunsMax: 0,
    progress: (_runs, _violated, broken) => {
      isFound = broken.has(property);
    },
    expired: () => isFound,
  };
};
