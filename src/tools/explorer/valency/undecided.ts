import { seeded } from "../../../model/index.ts";
import { type Prepared, UsageError } from "../../simulator/index.ts";
import { type ExploredRun, runOf } from "../results/counterexample.ts";
import { modeCount, normalMode } from "../steps/step-modes.ts";
import { scheduleOf } from "./adversary.ts";
import { type Configuration, Configurations } from "./configuration.ts";
import { type Fairness, fairnessOf } from "./fairness.ts";
import { type ScheduleStep, takeStep } from "./schedule.ts";

/** A schedule, in the form that a replay string stores. */
export interface UndecidedSchedule {
  readonly steps: readonly ScheduleStep[];
  /** The number of steps before the cycle, or null if there is no cycle. */
  readonly loopFrom: number | null;
}

/** The result of running an adversary's schedule. */
export interface UndecidedRun extends UndecidedSchedule {
  /** The evidence that the run is fair, or null if it does not stay undecided forever. */
  readonly fairness: Fairness | null;
  /** By process: its decision, or null if it did not decide. */
  readonly decisions: readonly (string | null)[];
  /** Names of the processes that crashed. */
  readonly crashed: readonly string[];
  /** Whether the protocol made a random draw. */
  readonly draws: boolean;
  /** The run as a trace. */
  readonly run: ExploredRun;
}

const adversaryOf = ({ scenario, setup }: Prepared): NonNullable<Prepared["setup"]["adversary"]> => {
  if (setup.adversary === undefined)
    throw new UsageError(`scenario ${scenario.id} has no adversary that orders its events`);
  return setup.adversary;
};

/**
 * Replays a schedule. Throws UsageError if a step is impossible, or if its cycle is not a fair run without a decision.
 */
export const followSchedule = (
  prepared: Prepared,
  { steps, loopFrom }: UndecidedSchedule,
  code = "unknown",
  all: Configurations = new Configurations(prepared, adversaryOf(prepared).decides),
): UndecidedRun => {
  let here: Configuration = all.initial;
  let draws = false;
  const schedule: (readonly [event: number, choice: number])[] = [];
  for (const step of steps) {
    const taken = takeStep(all, here, step);
    if (taken === null) throw new UsageError(`step ${schedule.length + 1} of this schedule is not possible`);
    draws ||= step >= 0 && all.outcomes(here, taken.event) > 1;
    schedule.push([taken.event, taken.outcome * modeCount + normalMode]);
    here = taken.after;
  }
  const fairness = loopFrom === null ? null : fairnessOf(all, steps, loopFrom);
  if (typeof fairness === "string")
    throw new UsageError(`this schedule is not a fair run without a decision: ${fairness}`);
  const label = { id: adversaryOf(prepared).violates, text: "", code, ...(loopFrom === null ? {} : { loopFrom }) };
  return {
    steps,
    loopFrom,
    fairness,
    decisions: here.decisions,
    draws,
    crashed: here.crashed.map((node) => prepared.setup.processes[node]!.name),
    run: runOf(all.exploration, all.origin, schedule, label),
  };
};

/** Options of `keepUndecided`. */
export interface KeepOptions {
  /** The seed of the protocol's random draws. */
  readonly seed?: number;
  /** Version of the code, for the trace. */
  readonly code?: string;
  /** Called periodically to signal progress. */
  readonly beat?: () => void;
}

/** Lets an adversary order the events of a scenario so that no process decides. */
export const keepUndecided = (
  prepared: Prepared,
  { seed = 1, code = "unknown", beat }: KeepOptions = {},
): UndecidedRun & { readonly bivalentFor: number } => {
  const { decides, boundedAfter } = adversaryOf(prepared);
  const all = new Configurations(prepared, decides);
  const candidates =
    (prepared.setup.f ?? 0) > 0 ? (prepared.setup.faults?.candidates ?? all.exploration.steps.nodes) : [];
  const { bivalentFor, ...schedule } = scheduleOf(all, { boundedAfter, choices: seeded(seed), candidates, beat });
  return { ...followSchedule(prepared, schedule, code, all), bivalentFor };
};
