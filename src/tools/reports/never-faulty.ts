import type { CampaignResult, Prepared } from "../simulator/index.ts";

/**
 * The names of the processes that the scenario spared from crashes, pauses and lies in every run. The scenario's
 * `candidates` alone don't tell, because its `plan` and its `swarm` can make other processes faulty.
 */
export const neverFaultyIn = ({ setup }: Prepared, { faulty }: CampaignResult): readonly string[] =>
  setup.processes
    .filter((_, node) => setup.faults?.candidates?.includes(node) === false && faulty?.has(node) !== true)
    .map(({ name }) => name);
