// The driver of random searches. The command, the studio and `assertHolds` all call it, so that they give the same
// verdicts for the same runs. It has no clock: each caller passes its own limits.

import { runCampaignUntil } from "../simulator/campaign/campaign.ts";
import type { StopRule } from "../simulator/campaign/stop-rule.ts";
import type { CampaignOptions, CampaignResult, Prepared } from "../simulator/index.ts";
import { afterThrowing } from "./after-throwing.ts";

export interface RandomSearchOptions extends CampaignOptions {
  readonly until?: StopRule;
  /** Receives the result so far while violations are shrunk. */
  readonly onInterim?: (result: CampaignResult) => void;
}

const judged = (result: CampaignResult): CampaignResult => ({ ...result, verdicts: afterThrowing(result.verdicts) });

/** Runs a scenario many times, shrinks the violations, and gives a verdict on each property. */
export const randomSearch = (
  prepared: Prepared,
  { until, onInterim, ...options }: RandomSearchOptions,
): CampaignResult =>
  judged(runCampaignUntil(prepared, options, until, onInterim && ((result) => onInterim(judged(result)))));
