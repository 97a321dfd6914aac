/** Whether the tests run in `npm run campaign`, which has time for long searches. */
export const isCampaign: boolean = process.env["QUORATE_CAMPAIGN"] === "1";

/** A count of runs: `short` in `npm test`, `long` in `npm run campaign`. */
export const runsOf = (short: number, long: number): number => (isCampaign ? long : short);
