/** Whether the tests run in `npm run campaign`, which has time for long searches. */
export const isCampaign: boolean = process.env["QUORATE_CAMPAIGN"] === "1";

/** A count of runs: `long` in `npm run campaign`, and `short` elsewhere. */
export const runsOf = (short: number, long: number): number => (isCampaign ? long : short);

/**
 * The first seed of searches that must hold. It is 1 in `npm test`, and changes with the rotation number in `.ci/run` and
 * in the campaign. A search that must find a bug keeps fixed seeds, since other seeds may miss the bug.
 */
export const firstSeed: number = Number(process.env["QUORATE_FIRST_SEED"] ?? 1);

/** Consecutive seeds from `firstSeed` on. */
export const freshSeeds = (count: number): number[] => Array.from({ length: count }, (_, at) => firstSeed + at);

/**
 * For a search that must hold, and must also meet rare cases. New seeds may miss those by chance, so the seeds of
 * `npm test`, which begin at `from`, come first.
 */
export const fixedAndFreshSeeds = (count: number, from = 1): number[] => [
  ...Array.from({ length: count }, (_, at) => from + at),
  ...(firstSeed === 1 ? [] : freshSeeds(count)),
];
