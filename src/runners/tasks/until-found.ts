import type { CampaignOptions, Mutant } from "../../simulate/index.ts";
import type { SearchClock } from "./search-clock.ts";

/** Runs after the one that shows the bug: a later violation may shrink to a shorter run. */
const runsAfterFound = 20;
/** Shrinking longer hardly helps: the counterexample is short after a few seconds. */
const shrinkSecondsMax = 20;

/** Options of a campaign that searches for one known bug and ends soon after finding it. */
export const untilFound = (
  clock: SearchClock,
  { violates }: Pick<Mutant, "violates">,
): Pick<CampaignOptions, "expired" | "shrinkExpired" | "progress"> => {
  const { expired } = clock.options();
  let runsMax = Number.POSITIVE_INFINITY;
  let runsSoFar = 0;
  let shrinksSince: number | undefined;
  return {
    progress(runs, violated, found) {
      clock.progress(runs, violated);
      runsSoFar = runs;
      if (runsMax === Number.POSITIVE_INFINITY && violates.some((property) => found.has(property)))
        runsMax = runs + runsAfterFound;
    },
    expired: () => expired!() || runsSoFar >= runsMax,
    shrinkExpired() {
      shrinksSince ??= clock.seconds;
      return clock.shrinkExpired() || clock.seconds > shrinksSince + shrinkSecondsMax;
    },
  };
};
