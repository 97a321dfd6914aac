/*
 * The entry `quorate/simulate`: runs with injected faults.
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

export type { Behaviour, Fault, FaultBudget, PartitionForm } from "../tools/simulator/index.ts";

// Settings of a run.

export { type DelayDistribution, type Dials, type Prepared, prepare, UsageError } from "../tools/simulator/index.ts";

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
  type Violation,
} from "../tools/simulator/index.ts";

// Minimal counterexamples and saved runs.

export { type Counterexample, runSaved, type SavedStep, StepError } from "../tools/simulator/index.ts";
