/*
 * An explicit-state model checker that runs the protocols' own code. Terms used throughout this folder:
 *
 * - atom: the integer id of an interned value (states/atoms.ts).
 * - local state: the atom of one process's complete state (states/node-image.ts).
 * - local event: any event of a process other than a delivery, such as a timer, a client call or a crash.
 * - row: a pair of local state and event in the transition table. It has one outcome per result of the step's random
 *   draws (steps/local-transitions.ts).
 * - item: one entry of the network, which is a message or, on an ordered network, the queue of one link.
 * - monitor state: the atom of the states of all properties (properties/monitor.ts).
 * - record: a global state as a list of integers (states/state-layout.ts).
 *
 * explore.ts is the entry point, and search/search.ts has the main loop.
 */

export { explore } from "./explore.ts";
export type { ExploreOptions, ReductionEffort } from "./explore-options.ts";
export { decideLiveness } from "./liveness/liveness.ts";
export { type ReachOptions, type ReachResult, reach, type StageReport } from "./reach.ts";
export type { ReductionReport } from "./reductions/reduction.ts";
export { abdReference } from "./reference/abd.ts";
export { paxosReference } from "./reference/paxos.ts";
export { singleCopyReference } from "./reference/single-copy.ts";
export type { ExploredRun } from "./results/counterexample.ts";
export type { ExploreResult } from "./results/explore-result.ts";
export type { Cut } from "./search/search-status.ts";
export type { NetworkKind } from "./steps/network-draft.ts";
export type { Fairness } from "./valency/fairness.ts";

export { followSchedule, keepUndecided, type UndecidedRun } from "./valency/undecided.ts";
