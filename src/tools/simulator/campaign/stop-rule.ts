import type { Prepared } from "../scenario/prepare.ts";
import { type CampaignTotals, violatingRunsMax } from "./campaign-totals.ts";

/** Ends a campaign soon after it violates a property for which `isWanted` is true. */
export interface StopRule {
  readonly isWanted: (property: string) => boolean;
  /**
   * The number of runs to continue after the first violation. A later violation may shrink to a shorter counterexample.
   */
  readonly runsAfter: number;
  /**
   * Ends the campaign before `runsAfter`, once this many runs have violated the property. It must not exceed
   * `violatingRunsMax`.
   */
  readonly enoughViolations?: number;
  /**
   * Ends the campaign, even without a violation, once all runs together have this many events, or one run has reached
   * its own event limit.
   */
  readonly eventsMax?: number;
}

/** The stop rule that implements `CampaignOptions.first`. */
const untilViolated = (first: string): StopRule => ({
  isWanted: (property) => property === first,
  runsAfter: 400,
  enoughViolations: violatingRunsMax,
});

/** A run of black boxes is slow, and ends at its first violation. Further runs would mostly find the same again. */
const untilBoxesFail: StopRule = { isWanted: () => true, runsAfter: 10, enoughViolations: 3 };

const isMet = ({ isWanted, runsAfter, enoughViolations }: StopRule, { violatingRuns, runs }: CampaignTotals): boolean =>
  [...violatingRuns].some(
    ([property, found]) =>
      isWanted(property) && (runs >= found[0]!.run + runsAfter || found.length === enoughViolations),
  );

const isSpent = (eventsMax: number, { events, truncatedRuns, overdue }: CampaignTotals): boolean =>
  events >= eventsMax || truncatedRuns > 0 || [...overdue.values()].some(({ reachedEventLimit }) => reachedEventLimit);

/**
 * Whether a campaign can end early: a stop rule is met, or all properties are violated. The second condition does not
 * apply if `first` is set.
 */
export const canStop = (
  { setup }: Prepared,
  first: string | undefined,
  until: StopRule | undefined,
  totals: CampaignTotals,
): boolean => {
  if (until?.eventsMax !== undefined && isSpent(until.eventsMax, totals)) return true;
  if (totals.caveats?.escape !== undefined) return true;
  if (totals.violatingRuns.size === 0) return false;
  if (totals.caveats !== undefined && isMet(untilBoxesFail, totals)) return true;
  if (until !== undefined && isMet(until, totals)) return true;
  if (first !== undefined) return isMet(untilViolated(first), totals);
  return setup.properties.every(({ id }) => totals.violatingRuns.has(id));
};
