// The driver of random searches. The command, the studio and `assertHolds` all call it, so that they give the same
// verdicts for the same runs. It has no clock: each caller passes its own limits.

import { type CampaignOptions, type CampaignResult, type Prepared, runCampaign } from "../simulate/index.ts";
import { afterThrowing } from "./after-throwing.ts";

/** Ends a search soon after it has found a violation of a wanted property. */
export interface StopRule {
  readonly isWanted: (property: string) => boolean;
  /** Runs after that violation. A later violation may shrink to a shorter counterexample. */
  readonly runsAfter: number;
}

export interface RandomSearchOptions extends CampaignOptions {
  readonly until?: StopRule;
}

const withStopRule = (options: CampaignOptions, { isWanted, runsAfter }: StopRule): CampaignOptions => {
  const { progress, expired = () => false, shrinkExpired = expired } = options;
  let runsDone = 0;
  let runsMax = Number.POSITIVE_INFINITY;
  return {
    ...options,
    progress(runs, violated, violations) {
      runsDone = runs;
      if (runsMax === Number.POSITIVE_INFINITY && [...violations.keys()].some(isWanted)) runsMax = runs + runsAfter;
      progress?.(runs, violated, violations);
    },
    expired: () => expired() || runsDone >= runsMax,
    shrinkExpired,
  };
};

/** Runs a scenario many times, shrinks the violations, and gives a verdict on each property. */
export const randomSearch = (prepared: Prepared, { until, ...options }: RandomSearchOptions): CampaignResult => {
  const result = runCampaign(prepared, until === undefined ? options : withStopRule(options, until));
  return { ...result, verdicts: afterThrowing(result.verdicts) };
};
