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
  type Growth,
  type NetworkKind,
  type ReductionEffort,
  type ReductionReport,
} from "../tools/explorer/index.ts";

// Runs that lead to a state with a given property.

export { type ReachOptions, type ReachResult, reach, type StageReport } from "../tools/explorer/index.ts";

// Liveness.

export { decideLiveness, type LivenessFinding } from "../tools/explorer/index.ts";

// Models whose states are packed into integers.

export {
  abdReference,
  explorePacked,
  managersMax,
  type PackedInvariant,
  type PackedOptions,
  type PackedResult,
  type PackedSystem,
  paxosReference,
  singleCopyReference,
  twoPhaseCommit,
} from "../tools/explorer/index.ts";
