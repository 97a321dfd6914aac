// One cell of the matrix of scenarios and system models, in `quorate matrix` and in the studio.

import { type Refutation, refutationOf } from "../../course/lab/catalog/refutations.ts";
import type { Expectation } from "../../course/lab/catalog/theory.ts";
import { type Outcome, type Parameters, type Verdict, worst } from "../checkers/index.ts";
import { thrownId } from "../checkers/properties/thrown-id.ts";
import type { AnyScenario, Prepared } from "../simulator/index.ts";
import { neverFaultyIn } from "./never-faulty.ts";
import { type RandomSearchOptions, randomSearch } from "./random-search.ts";

export interface CellResult {
  readonly outcome: Outcome;
  readonly runs: number;
  readonly verdicts: readonly Verdict[];
  /** The verdict that explains the outcome. */
  readonly deciding: Verdict | undefined;
  readonly neverFaulty: readonly string[];
  /** The settings that the violating run needs, if that run is a stored counterexample. */
  readonly settings?: Parameters;
}

/** Among the verdicts with this outcome, the one with the shortest counterexample. An exception ranks last. */
export const decidingVerdict = (verdicts: readonly Verdict[], outcome: Outcome): Verdict | undefined => {
  const rank = ({ property, strength }: Verdict): number =>
    property === thrownId ? Number.POSITIVE_INFINITY : (strength.events ?? 0);
  return verdicts.filter(({ verdict }) => verdict === outcome).sort((a, b) => rank(a) - rank(b))[0];
};

/**
 * Searches a cell. Once one of the scenario's properties is violated, the search makes `runsAfter` more runs and stops.
 * An exception in a handler does not end the search, because a violated property in a later run is more informative.
 */
export const decideCell = (prepared: Prepared, options: RandomSearchOptions, runsAfter: number): CellResult => {
  const until = { isWanted: (property: string) => property !== thrownId, runsAfter };
  const result = randomSearch(prepared, { ...options, until });
  const { runs, verdicts } = result;
  const outcome = worst(verdicts.map(({ verdict }) => verdict));
  return {
    outcome,
    runs,
    verdicts,
    deciding: decidingVerdict(verdicts, outcome),
    neverFaulty: neverFaultyIn(prepared, result),
  };
};

const replayStored = (
  { prepared, seed, set, violates }: Refutation,
  options: RandomSearchOptions,
): CellResult | undefined => {
  if (seed === undefined) return undefined;
  const result = decideCell(prepared, { ...options, seed, runs: 1 }, 0);
  if (result.outcome !== "violated") return undefined;
  const wanted = result.verdicts.find(({ property, verdict }) => property === violates && verdict === "violated");
  return {
    ...result,
    deciding: wanted ?? result.deciding,
    ...(Object.keys(set).length === 0 ? {} : { settings: set }),
  };
};

/**
 * Decides a cell of the lab with default settings. If a counterexample is stored for the cell, it is replayed when the
 * search finds no violation. If the stored counterexample must violate a particular property, it is replayed first, and
 * the search runs only if the replay shows no violation.
 */
export const decideLabCell = (prepared: Prepared, options: RandomSearchOptions, runsAfter: number): CellResult => {
  const stored = refutationOf(prepared.scenario as unknown as AnyScenario, prepared.model);
  if (stored?.violates !== undefined) return replayStored(stored, options) ?? decideCell(prepared, options, runsAfter);
  const searched = decideCell(prepared, options, runsAfter);
  return stored === undefined || searched.outcome === "violated"
    ? searched
    : (replayStored(stored, options) ?? searched);
};

export type Finding = Outcome | "not refuted";

/**
 * Turns "holds" into "not refuted" unless theory expects the cell to hold, since the runs may have missed a violation.
 */
export const findingOf = (outcome: Outcome, { expected }: Expectation): Finding =>
  outcome === "holds" && expected !== "holds" ? "not refuted" : outcome;
