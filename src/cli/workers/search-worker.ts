import { exerciseError } from "../../course/hand-ins/exercise-error.ts";
import { activity } from "../../model/index.ts";
import { inNewTurn, refuseForSystems } from "../../programs/system-tasks.ts";
import { CliError, failureOf } from "../../tools/errors/cli-error.ts";
import { exitFault, exitUsage } from "../../tools/errors/exit-code.ts";
import { isReferenceId, type ReferenceModel, referenceOf } from "../../tools/reports/reference-models.ts";
import {
  type ExploreTask,
  pulseActivity,
  type ScenarioReference,
  type SearchAnswer,
  type SearchTask,
} from "../../tools/workers/search-task.ts";
import { searchCell } from "../../tools/workers/tasks/cell-search.ts";
import { searchPacked, searchStates } from "../../tools/workers/tasks/explore-search.ts";
import { keepGlobals } from "../../tools/workers/tasks/forbidden-globals.ts";
import { searchMutant } from "../../tools/workers/tasks/mutant-search.ts";
import { searchReplay } from "../../tools/workers/tasks/replay-search.ts";
import { searchAhead, searchRuns } from "../../tools/workers/tasks/run-search.ts";
import { describeScenario } from "../../tools/workers/tasks/scenario-description.ts";
import { pulseBeat } from "../../tools/workers/worker-pool.ts";
import { serveTasks, type TaskSite } from "../../tools/workers/worker-task.ts";
import { type Loaded, loadScenario } from "./load-scenario.ts";

/**
 * Attributes an error outside a handler (in the setup, the workload or a property) to the author, if the scenario is in
 * a user's file.
 */
const inTheFile = (loaded: Loaded, reference: ScenarioReference, thrown: unknown): unknown => {
  const failure = failureOf(thrown);
  if (loaded.file === undefined) return thrown;
  const ofExercise = reference.kind === "file" ? exerciseError(thrown, loaded.file, reference.exercise) : undefined;
  if (ofExercise !== undefined) return ofExercise;
  // Internally a file is identified by its hash. Messages show its path.
  if (failure.exitCode !== exitFault)
    return new CliError(failure.exitCode, failure.message.replaceAll(loaded.replayId, loaded.file));
  return new CliError(exitUsage, `the scenario in ${loaded.file} does not run: ${failure.message}`);
};

const referenceIn = ({ scenario, set }: ExploreTask): ReferenceModel | undefined =>
  scenario.kind === "id" && isReferenceId(scenario.id) ? referenceOf(scenario.id, set) : undefined;

const searchSimulated = (
  loaded: Loaded,
  task: Exclude<SearchTask, { readonly kind: "mutant" | "explore" }>,
  { pulse, note }: TaskSite,
): unknown => {
  if (task.kind === "run") return searchRuns(loaded, task, pulse, note);
  if (task.kind === "ahead") return searchAhead(loaded, task);
  if (task.kind === "replay") return searchReplay(loaded, task, pulse, note);
  if (task.kind === "describe") return describeScenario(loaded, task.set);
  return searchCell(loaded, task, pulse, note);
};

const search = async (task: SearchTask, { pulse, note }: TaskSite): Promise<unknown> => {
  activity.word = pulse.subarray(pulseActivity);
  activity.beat = () => void Atomics.add(pulse, pulseBeat, 1);
  if (task.kind === "mutant") return searchMutant(task, pulse);
  const reference = task.kind === "explore" ? referenceIn(task) : undefined;
  if (task.kind === "explore" && reference?.kind === "packed") return searchPacked(reference, task, pulse);
  const site = task.kind === "run" ? task.site : undefined;
  if (site !== undefined) keepGlobals();
  const loaded: Loaded =
    reference?.kind === "scenario"
      ? { scenario: reference.scenario, replayId: reference.scenario.id }
      : await loadScenario(task.scenario);
  try {
    if (loaded.isSystem === true) {
      refuseForSystems(task);
      return await inNewTurn(() => searchSimulated(loaded, task, { pulse, note }));
    }
    // Reference models are searched without reduction, because their published counts include every state.
    if (task.kind === "explore")
      return searchStates(loaded, reference === undefined ? task : { ...task, reduction: false }, pulse, note);
    if (task.kind === "run" && site !== undefined)
      return await (await import("../../tools/real-processes/process-search.ts")).searchProcesses(
        loaded,
        task,
        site,
        pulse,
      );
    return searchSimulated(loaded, task, { pulse, note });
  } catch (thrown) {
    throw inTheFile(loaded, task.scenario, thrown);
  }
};

serveTasks(async (input, site): Promise<SearchAnswer> => {
  try {
    return { kind: "report", report: await search(input as SearchTask, site) };
  } catch (thrown) {
    return { kind: "failure", failure: failureOf(thrown) };
  }
});
