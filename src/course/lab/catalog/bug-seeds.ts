import { runsToCover } from "../../../tools/simulator/campaign/fault-coverage.ts";

/** Seeds that show the known bugs which a search from seed 1 may miss in its minute, because their runs are slow. */
export const bugSeeds: { readonly [id: string]: number } = {
  "lock/trusts-predecessor": 66,
  "membership/M1": 2_283,
  "raft-figure-2/counts-earlier-terms": 1_544,
  "reads/any-answer-confirms": 289,
  "requests/any-leader-completes-transfer": 82,
  "requests/read-waits-for-removed-voter": 125,
  "snapshot/S3": 426,
};

/** The seed at which the search for a known bug begins. A search changes its first runs, so it begins before them. */
export const firstSeedFor = (bug: string): number => (bugSeeds[bug] ?? runsToCover + 1) - runsToCover;
