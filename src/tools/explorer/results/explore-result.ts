import type { SystemModel } from "../../../model/index.ts";
import type { Parameters, Verdict } from "../../checkers/index.ts";
import type { Occurrences } from "../../simulator/occurrences/occurrences.ts";
import type { ReductionReport } from "../reductions/reduction.ts";
import type { Cut, Limit } from "../search/search-status.ts";
import type { ExploredRun } from "./counterexample.ts";
import type { Narrowing } from "./narrowings.ts";

/** What an exhaustive search found. */
export interface ExploreResult {
  readonly scenario: string;
  readonly model: SystemModel;
  readonly parameters: Parameters;
  /** The initial states plus one per step taken, including steps to states that were already visited. */
  readonly generated: number;
  /** Distinct states. */
  readonly distinct: number;
  /**
   * With symmetry, the counts that a search without it would report. If `reduction` is on too, they count the orbits of
   * the states that the reduced search visited.
   */
  readonly standsFor?: { readonly distinct: number; readonly generated: number };
  /** The depth of the deepest state taken from the frontier, in steps from an initial state. */
  readonly depth: number;
  /** Whether every state within the bounds was expanded. */
  readonly complete: boolean;
  /** Why the search is incomplete, or null. */
  readonly cut: Cut | null;
  readonly verdicts: readonly Verdict[];
  /** By property id. The key is `protocol` if a handler throws. */
  readonly counterexamples: ReadonlyMap<string, ExploredRun>;
  /** States that were found but not expanded. */
  readonly open: number;
  /**
   * If a breadth-first search is incomplete: the size of its last level, and how many of those states were expanded.
   */
  readonly lastLevel?: { readonly states: number; readonly taken: number };
  /** The bounds and assumptions of the search, as text. */
  readonly bounds: readonly string[];
  /** Why symmetry reduction was requested but not used. */
  readonly asymmetry?: string;
  /** What the partial-order reduction saved, if it was used. */
  readonly reduction?: ReductionReport;
  /** Why partial-order reduction was requested but not used. */
  readonly irreducible?: string;
  /** Events that were skipped because they changed nothing. */
  readonly noOps: number;
  /** How often the protocol code ran. `localSteps` is the number of distinct pairs of local state and event. */
  readonly calls: number;
  readonly localSteps: number;
  /** Memory used by the tables, in bytes. */
  readonly bytes: number;
}

/** The limit that ended a search for safety or liveness, and the bounds that would make that search smaller. */
export interface Unfinished {
  readonly limit: Limit;
  readonly narrowings: readonly Narrowing[];
}

/** A result with the fields that are not public. They are optional, so every `ExploreResult` is one. */
export interface InternalExploreResult extends ExploreResult {
  readonly occurrences?: Occurrences;
  readonly unfinished?: Unfinished;
}
