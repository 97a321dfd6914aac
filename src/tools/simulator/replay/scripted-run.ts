import {
  ChannelTable,
  type Decision,
  type Edit,
  edited,
  harmless,
  type NodeId,
  observing,
  programOf,
} from "../../../model/index.ts";
import { livenessTimeoutMsDefault } from "../engine/liveness.ts";
import type { Owed } from "../engine/recorder.ts";
import { type RunOptions, runInputOf } from "../engine/run.ts";
import type { RunResult, RunSource } from "../engine/run-input.ts";
import { Simulation } from "../engine/simulation.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { Call, Draw, Script, Setup } from "../scenario/scenario.ts";
import type { SavedStep } from "./saved-step.ts";
import { type Caller, ScriptedAgenda, type StepNames } from "./scripted-agenda.ts";

/** The steps of a run, and its decisions that differ from the benign default. */
export interface RecordedSteps {
  readonly steps: readonly SavedStep[];
  readonly decisions: readonly Edit[];
  /**
   * The client behind each call step. It is known only while a run is being saved. If it is given, each client must
   * wait for its previous call to complete before it makes the next one.
   */
  readonly callers?: ReadonlyMap<SavedStep, Caller>;
}

/** The process and channel names of a scenario. */
export const namesOf = ({ setup }: Prepared): StepNames => {
  // Share one table between all processes, so that the channels get the same numbers as in a run.
  const table = new ChannelTable();
  for (const stack of new Set(setup.processes.map((one) => one.stack))) programOf(stack, table);
  return { processes: setup.processes.map(({ name }) => name), channels: table.names };
};

const scriptsOf = ({ steps, callers }: RecordedSteps, names: readonly string[]): readonly Script[] => {
  const scripts = new Map<unknown, Omit<Script, "calls"> & { readonly calls: Call[] }>();
  for (const step of steps) {
    if (step.step !== "call") continue;
    const { client = step, call } = callers?.get(step) ?? {};
    const script = scripts.getOrInsertComputed(client, () => ({
      node: names.indexOf(step.process),
      calls: [] as Call[],
      resumes: true,
    }));
    script.calls.push({ ...call, request: step.request, args: step.args });
  }
  return [...scripts.values()];
};

/** Replaces the scenario's workload and fault plan with the calls and faults in the steps. */
export const scripted = (prepared: Prepared, recorded: RecordedSteps): Prepared => {
  const { steps } = recorded;
  const names = prepared.setup.processes.map(({ name }) => name);
  const workload: Setup["workload"] = () => scriptsOf(recorded, names);
  const plan = steps.flatMap((step) => (step.step === "fault" ? [step.fault] : []));
  const { swarm, ...setup } = prepared.setup;
  const drawn = swarm === undefined ? {} : { swarm: (draw: Draw) => ({ ...swarm(draw), workload, plan: [] }) };
  // The steps of a harsh run can go on after the scenario's own liveness timeout.
  const patienceMs = Math.max(setup.patienceMs ?? livenessTimeoutMsDefault, steps.at(-1)?.ms ?? 0);
  return { ...prepared, setup: { ...setup, ...drawn, workload, plan, patienceMs } };
};

/** The result of following a list of steps, and what was still pending after the last step. */
export interface FollowedSteps {
  readonly result: RunResult;
  readonly taken: readonly SavedStep[];
  pending(): ScriptedAgenda["pending"];
  /**
   * The obligations that are pending, assuming that the given processes are the correct ones. By default it uses the
   * processes that are actually correct.
   */
  outstanding(correct?: readonly NodeId[]): readonly Owed[];
  /** The decisions that the run has drawn. */
  readonly drawn: readonly Decision[];
}

/** Runs a scenario by following steps. An impossible step throws StepError, or is skipped if `skips` is set. */
export const runSteps = (
  prepared: Prepared,
  recorded: RecordedSteps,
  skips: boolean,
  options: RunOptions = {},
): FollowedSteps => {
  const { steps, decisions } = recorded;
  const duplicates = prepared.model.network !== "reliable" && prepared.dials.duplication > 0;
  const agenda = new ScriptedAgenda(steps, namesOf(prepared), skips, duplicates);
  const source: RunSource = { kind: "seed", seed: 0, edits: [] };
  const drawn: Decision[] = [];
  const choices = observing(edited(harmless, decisions), (decision) => drawn.push(decision));
  const input = runInputOf(scripted(prepared, recorded), source, choices, { ...options, agenda });
  const simulation = new Simulation(input);
  return {
    result: simulation.run(),
    taken: agenda.taken,
    drawn,
    pending: () => agenda.pending,
    outstanding: (correct) => simulation.outstanding(correct),
  };
};
