import type { RunSource } from "../engine/run-input.ts";
import { byRoundSource, searchedSource } from "../harsh/harsh-source.ts";
import { runsToCover } from "./fault-coverage.ts";

/**
 * The source of run number `at` in a campaign that starts at the seed `first`. If it searches by round, even seeds do
 * so, except in its first runs. `--seed N` thus always begins with the same run, whatever the scenario declares.
 */
export const sourceAt = (first: number, at: number, byRound: boolean): RunSource => {
  const seed = first + at;
  return byRound && at >= runsToCover && seed % 2 === 0 ? byRoundSource(seed) : searchedSource(seed);
};
