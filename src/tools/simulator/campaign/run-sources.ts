import { blackBoxesOf, sweepDecision } from "../engine/black-box.ts";
import type { RunSource } from "../engine/run-input.ts";
import { searchesByRound } from "../faults/rounds/round-runs.ts";
import { byRoundSource, searchedSource } from "../harsh/harsh-source.ts";
import type { Prepared } from "../scenario/prepare.ts";
import { runsToCover } from "./fault-coverage.ts";

/** How a campaign draws the faults of its runs. Black boxes sweep over their kinds of step. */
export type Strategy = "plain" | "by round" | "sweep";

export const strategyOf = (prepared: Prepared): Strategy => {
  if (blackBoxesOf(prepared.setup) !== undefined) return "sweep";
  return searchesByRound(prepared) ? "by round" : "plain";
};

/**
 * The source of run number `at` in a campaign that starts at the seed `first`. If it searches by round, even seeds do
 * so, except in its first runs. `--seed N` thus always begins with the same run, whatever the scenario declares.
 */
export const sourceAt = (first: number, at: number, strategy: Strategy): RunSource => {
  const seed = first + at;
  if (strategy === "sweep")
    return { kind: "seed", seed, edits: [{ name: sweepDecision, which: 0, count: 0, value: seed + 1 }] };
  return strategy === "by round" && at >= runsToCover && seed % 2 === 0 ? byRoundSource(seed) : searchedSource(seed);
};
