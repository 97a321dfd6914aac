/*
 * The entry `quorate`: write a protocol or a state machine, check it, and read what happened. It needs no host.
 *
 * Servers are at `quorate/node`, clients at `quorate/client`. The other entries have the rest of each topic.
 */

// Modules: handlers over plain data, bound to each other by ports.

export {
  type AnyBound,
  AssertionError,
  among,
  assert,
  type Bound,
  type ByKey,
  byKey,
  type Channel,
  channel,
  clone,
  type Delay,
  equal,
  type FamilyIO,
  type Incarnation,
  type IO,
  type Links,
  type Log,
  type LogIO,
  type Many,
  type Module,
  majorityOf,
  many,
  type NodeId,
  type Nothing,
  network,
  type Plain,
  PlainDataError,
  type Port,
  type Ports,
  type RecordIO,
  renumbered,
  type Sessions,
  type Signed,
  type Spec,
  shared,
  stack,
  type TimerIO,
} from "../model/index.ts";

/** The protocols of the textbook, by name: `protocols.perfectLink()`. They are also at `quorate/protocols`. */
export * as protocols from "./protocols.ts";

// Scenarios: processes, a system model, a workload and properties.

export type { NetworkModel, NodeModel, SystemModel, TimingModel } from "../model/index.ts";
export {
  type AnyScenario,
  type Call,
  choice,
  type Draw,
  type Fault,
  integer,
  type Mutant,
  type ParameterValues,
  type Process,
  type Scenario,
  type Script,
  type SearchBounds,
  type Setup,
  scenario,
  toggle,
} from "../tools/simulator/index.ts";

// Your own state machine, replicated: `serve` runs it, `run` checks it.

export { type Replicated, replicate, type ServiceScenario } from "../course/service-scenarios/replication/replicate.ts";
export type { CallMaker, ServiceCall } from "../course/service-scenarios/replication/service-workload.ts";
export type { StateMachine, Turn } from "../service/replication/index.ts";

// Exercises: a teacher's own, and those of the course.

export { findExercise } from "../course/lab/exercises/index.ts";
export type { Exercise, ExerciseTest } from "../course/textbook/exercise.setup.ts";
export { defineExercise } from "../course/textbook/exercise-definition.setup.ts";

// Properties of a run.

export { consensusProperties } from "../course/textbook/consensus/properties.ts";
export {
  type AnyProperty,
  at,
  type Inspection,
  invariant,
  type ProcessView,
  type Property,
  type PropertyEvent,
  type Prospect,
  processNames,
  properties,
  type Report,
  TooHardError,
} from "../tools/checkers/index.ts";
export { ownProperty as property } from "../tools/checkers/properties/own-property.ts";

// Histories of operations, and the objects that they have to behave like.

export {
  HistoryError,
  illegal,
  linearizable,
  type Operation,
  type Specification,
  SpecificationError,
} from "../tools/checkers/index.ts";
/** Ready-made specifications, each a function of its initial value: `specifications.register(0)`. */
export * as specifications from "../tools/checkers/specifications/index.ts";

// Verdicts.

export type { Outcome, Strength, Verdict } from "../tools/checkers/index.ts";

// Random runs with injected faults.

export {
  type CampaignOptions,
  type CampaignResult,
  type Dials,
  type Prepared,
  PropertyError,
  prepare,
  type RunOptions,
  type RunResult,
  runCampaign,
  runOnce,
  UsageError,
  type Violation,
} from "../tools/simulator/index.ts";

// Minimal counterexamples, and runs that are repeated in a test.

export { type Counterexample, runSaved, type SavedStep, StepError } from "../tools/simulator/index.ts";

// Exhaustive search.

export {
  type ExploreOptions,
  type ExploreResult,
  explore,
  type ReachOptions,
  type ReachResult,
  reach,
} from "../tools/explorer/index.ts";

// Traces.

export type { Trace, TraceEvent } from "../model/index.ts";
export { TraceError } from "../tools/trace/index.ts";
