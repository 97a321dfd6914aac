import type { Edit, SystemModel } from "../../model/index.ts";
import type { AdversarySchedule, Fault, Replay, RunSource } from "../../tools/simulator/index.ts";

/** A value of a scenario's parameter. */
export type ParameterValue = number | string | boolean;

/**
 * The order of a run's events. The path holds the index of the alternative that is taken at each choice. After the end
 * of the path, events happen in the order in which they were scheduled.
 */
export interface StepPath {
  readonly path: readonly number[];
  readonly crashesMax: number;
  readonly lossesMax: number;
  /**
   * The number of events that the user has stepped past. An event without an alternative has no number in the path, so
   * the path alone can't say whether the user is before or after it. This field doesn't change the run.
   */
  readonly taken?: number | undefined;
}

/** A run that the page asks for: the same information as in a replay string. */
export interface RunRequest {
  readonly scenario: string;
  /** Parameters that differ from the defaults of the scenario. */
  readonly set: { readonly [name: string]: ParameterValue };
  readonly model?: SystemModel | undefined;
  /** Decisions come from the seed, except for the edits. */
  readonly seed: number;
  readonly edits: readonly Edit[];
  /** Faults besides those of the scenario. */
  readonly faults: readonly Fault[];
  /** The property that it is expected to violate. */
  readonly violates?: string | undefined;
  /** Name of a known bug to inject. */
  readonly bug?: string | undefined;
  /** The order of the events, if a user or the explorer chose it. The seed and the edits are then ignored. */
  readonly steps?: StepPath | undefined;
  /** The order of the events, if an adversary chose it. */
  readonly schedule?: AdversarySchedule | undefined;
}

/** The first random run of a scenario. */
export const plainRequest = (scenario: string): RunRequest => ({ scenario, set: {}, seed: 1, edits: [], faults: [] });

/** Where the choices of a run come from. */
export const sourceOf = ({ seed, edits, steps }: RunRequest): RunSource =>
  steps === undefined
    ? { kind: "seed", seed, edits }
    : { kind: "path", path: steps.path, crashesMax: steps.crashesMax, lossesMax: steps.lossesMax };

/** The same settings with other choices. */
export const withSource = (request: RunRequest, source: RunSource): RunRequest =>
  source.kind === "seed"
    ? { ...request, seed: source.seed, edits: source.edits, steps: undefined }
    : { ...request, edits: [], steps: source };

/** The request for the run of a replay string. */
export const requestOf = (replay: Replay): RunRequest => {
  const { scenario, parameters, model, source, mutant, schedule, property, faults = [] } = replay;
  const settings = { set: parameters, model, faults, bug: mutant, schedule, violates: property };
  return withSource({ ...plainRequest(String(scenario)), ...settings }, source);
};

/** Adds an edit, in place of an earlier one of the same decision. */
export const withEdit = (edits: readonly Edit[], edit: Edit): readonly Edit[] => [
  ...edits.filter(({ name, which, count }) => name !== edit.name || which !== edit.which || count !== edit.count),
  edit,
];
