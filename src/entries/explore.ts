/*
 * The entry `quorate/explore`: exhaustive search over states.
 */

// All runs of a scenario within bounds.

export {
  type Cut,
  type ExploredRun,
  type ExploreOptions,
  type ExploreResult,
  explore,
  type NetworkKind,
  type ReductionEffort,
  type ReductionReport,
} from "../tools/explorer/index.ts";

// Runs that lead to a state with a given property.

export { type ReachOptions, type ReachResult, reach, type StageReport } from "../tools/explorer/index.ts";
