/*
 * The entry `quorate/simulate`: runs with injected faults, replay and shrinking.
 */

// Scenarios: processes, a system model, a workload and properties.

export {
  type AnyScenario,
  type Call,
  choice,
  type Draw,
  type ExpectedCounterexample,
  type Goal,
  integer,
  type Labels,
  type Limit,
  type Mutant,
  type NotClaimed,
  type ParameterDefinition,
  type ParameterDefinitions,
  type ParameterValues,
  type Process,
  type Scenario,
  type Script,
  type SearchBounds,
  type Setup,
  type Snapshot,
  type StateSearch,
  type StateView,
  scenario,
  toggle,
} from "../tools/simulator/index.ts";

// Faults that a run injects.

export {
  type Behaviour,
  type Fault,
  type FaultBudget,
  type FaultKind,
  type PartitionForm,
  signSymbolically,
  verifySymbolically,
} from "../tools/simulator/index.ts";

// Settings of a run.

export {
  type DelayDistribution,
  type Dials,
  dialDefinitions,
  dialNames,
  dialsOf,
  type Prepared,
  parseParameter,
  prepare,
  UsageError,
} from "../tools/simulator/index.ts";

// One run, or many.

export {
  type CampaignOptions,
  type CampaignResult,
  eventsMaxDefault,
  PropertyError,
  type RunInput,
  type RunOptions,
  type RunResult,
  type RunSource,
  runCampaign,
  runOnce,
  runWith,
  type Violation,
} from "../tools/simulator/index.ts";

// Minimal counterexamples, replay strings and saved runs.

export {
  type Counterexample,
  parseReplay,
  type Replay,
  replayString,
  runSaved,
  type SavedRun,
  type SavedStep,
  type ShrinkBudget,
  StepError,
  saveRun,
  shrink,
  writeSavedRun,
} from "../tools/simulator/index.ts";

// Two runs compared: the first event in which they differ.

export { firstDifference, type RunHash, runHashes, traceOf } from "../tools/simulator/index.ts";

export * from "./released/simulate.ts";
