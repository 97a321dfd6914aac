// One cell of the matrix of scenarios and system models, in `quorate matrix` and in the studio.

import { type Outcome, type Parameters, type Verdict, worst } from "../checkers/index.ts";
import { isOwn } from "../checkers/properties/own-property.ts";
import { thrownId } from "../checkers/properties/thrown-id.ts";
import { type AnyScenario, type Prepared, prepare } from "../simulator/index.ts";
import { audited } from "./audit/audit.ts";
import { neverFaultyIn } from "./never-faulty.ts";
import { type RandomSearchOptions, randomSearch } from "./random-search.ts";

/** A run that is known to violate a property in a cell, but that a short search may miss. */
export interface StoredRun {
  readonly seed: number;
  /** Settings without which the violation is impossible or too rare. */
  readonly set: Parameters;
  /** The property that the run must violate. */
  readonly violates?: string;
}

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
const searchRandomly = (prepared: Prepared, options: RandomSearchOptions, runsAfter: number): CellResult => {
  const until = { isWanted: (property: string) => property !== thrownId, runsAfter };
  const result = randomSearch(prepared, { ...options, until });
  const { runs, seed } = result;
  const { verdicts } = prepared.setup.properties.some(isOwn) ? audited(result, prepared, { seed, runs }) : result;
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
  { scenario, model }: Prepared,
  { seed, set, violates }: StoredRun,
  options: RandomSearchOptions,
): CellResult | undefined => {
  const result = searchRandomly(
    prepare(scenario as unknown as AnyScenario, set, model),
    { ...options, seed, runs: 1 },
    0,
  );
  if (result.outcome !== "violated") return undefined;
  const wanted = result.verdicts.find(({ property, verdict }) => property === violates && verdict === "violated");
  return {
    ...result,
    deciding: wanted ?? result.deciding,
    ...(Object.keys(set).length === 0 ? {} : { settings: set }),
  };
};

/**
 * Decides a cell. A stored run is replayed when the search finds no violation. If the stored run must violate a
 * particular property, it is replayed first, and the search runs only if the replay shows no violation.
 */
export const decideCell = (
  prepared: Prepared,
  options: RandomSearchOptions,
  runsAfter: number,
  stored?: StoredRun,
): CellResult => {
  if (stored?.violates !== undefined)
    return replayStored(prepared, stored, options) ?? searchRandomly(prepared, options, runsAfter);
  const searched = searchRandomly(prepared, options, runsAfter);
  return stored === undefined || searched.outcome === "violated"
    ? searched
    : (replayStored(prepared, stored, options) ?? searched);
};
