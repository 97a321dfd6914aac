import type { Prepared } from "../scenario/prepare.ts";
import { type CampaignTotals, violatingRunsMax } from "./campaign-totals.ts";

/** Ends a campaign soon after it has found a violation of a wanted property. */
export interface StopRule {
  readonly isWanted: (property: string) => boolean;
  /** Runs after that violation. A later violation may shrink to a shorter counterexample. */
  readonly runsAfter: number;
  /** Ends it earlier, once this many runs have violated the property. At most `violatingRunsMax`. */
  readonly enoughViolations?: number;
}

/** The rule of the option `first`. */
const untilViolated = (first: string): StopRule => ({
  isWanted: (property) => property === first,
  runsAfter: 400,
  enoughViolations: violatingRunsMax,
});

const isMet = ({ isWanted, runsAfter, enoughViolations }: StopRule, { violatingRuns, runs }: CampaignTotals): boolean =>
  [...violatingRuns].some(
    ([property, found]) =>
      isWanted(property) && (runs >= found[0]!.run + runsAfter || found.length === enoughViolations),
  );

/** Whether a campaign can end early. Unless it searches for one property, it also ends once all are violated. */
export const canStop = (
  { setup }: Prepared,
  first: string | undefined,
  until: StopRule | undefined,
  totals: CampaignTotals,
): boolean => {
  if (totals.violatingRuns.size === 0) return false;
  if (until !== undefined && isMet(until, totals)) return true;
  if (first !== undefined) return isMet(untilViolated(first), totals);
  return setup.properties.every(({ id }) => totals.violatingRuns.has(id));
};
