import { activity } from "../../model/index.ts";
import { CliError, failureOf } from "../errors/cli-error.ts";
import { exitFault, exitUsage } from "../errors/exit-code.ts";
import type { KnownBug } from "../reports/known-bug.ts";
import { isReferenceId, referenceOf } from "../reports/reference-models.ts";
import { searchStates } from "../searches/explore-search.ts";
import type { Loaded } from "../searches/loaded.ts";
import { prepareTask } from "../searches/prepare-task.ts";
import { pulseActivity, pulseBeat, pulseState, stateLoading, stateWorking } from "../searches/pulse.ts";
import { campaignOf, searchRuns } from "../searches/run-search.ts";
import type { SearchSite } from "../searches/search-site.ts";
import type { ExploreTask, ScenarioReference, SearchTask } from "../searches/search-task.ts";
import type { AnyScenario, Scenario } from "../simulator/index.ts";
import type { SearchAnswer } from "./search-answer.ts";
import { searchCell } from "./tasks/cell-search.ts";
import { keepGlobals } from "./tasks/forbidden-globals.ts";
import { searchMutant } from "./tasks/mutant-search.ts";
import { searchReplay } from "./tasks/replay-search.ts";
import { receiveRuns, sendRuns } from "./tasks/runs-ahead.ts";
import { describeScenario } from "./tasks/scenario-description.ts";
import { withinTime } from "./within-time.ts";
import { serveTasks, type TaskSite } from "./worker-task.ts";

/** How a worker finds what a task names. The searches themselves know no protocol. */
export interface Loader {
  readonly loadScenario: (reference: ScenarioReference) => Promise<Loaded>;
  readonly loadBug: (scenario: AnyScenario, name: string) => Promise<KnownBug>;
}

/**
 * Attributes an error outside a handler (in the setup, the workload or a property) to the author, if the scenario is in
 * a user's file.
 */
const inTheFile = (loaded: Loaded, thrown: unknown): unknown => {
  const failure = failureOf(thrown);
  if (loaded.file === undefined) return thrown;
  const ofOthers = loaded.errorOf?.(thrown);
  if (ofOthers !== undefined) return ofOthers;
  // Internally a file is identified by its hash. Messages show its path.
  if (failure.exitCode !== exitFault)
    return new CliError(failure.exitCode, failure.message.replaceAll(loaded.replayId, loaded.file));
  return new CliError(exitUsage, `the scenario in ${loaded.file} does not run: ${failure.message}`);
};

const referenceIn = ({ scenario }: ExploreTask): Scenario | undefined =>
  scenario.kind === "id" && isReferenceId(scenario.id) ? referenceOf(scenario.id) : undefined;

const bugNameOf = (task: SearchTask): string | undefined => {
  if (task.kind === "explore") return task.bug ?? task.mutant;
  if (task.kind === "replay") return task.replay.mutant;
  if (task.kind === "ahead") return task.run.mutant;
  return "mutant" in task ? task.mutant : undefined;
};

const searchLoaded = (loaded: Loaded, task: SearchTask, { pulse, note }: TaskSite): unknown => {
  const here: SearchSite = { pulse, note, withinTime: (work) => withinTime(pulse, work) };
  switch (task.kind) {
    case "run": {
      const { site, team } = task;
      if (site === undefined) return searchRuns(loaded, task, { ...here, computed: team && receiveRuns(team) });
      return import("../real-processes/process-search.ts").then(({ searchProcesses }) =>
        searchProcesses(loaded, task, site, pulse),
      );
    }
    case "ahead":
      return sendRuns(prepareTask(loaded, task.run), campaignOf(loaded, task.run), task);
    case "replay":
      return searchReplay(loaded, task, pulse, note);
    case "describe":
      return describeScenario(loaded, task.set);
    case "cell":
      return searchCell(loaded, task, pulse, note);
    case "mutant":
      return searchMutant(loaded, task, pulse);
    case "explore":
      return searchStates(loaded, task, here);
  }
};

const search = async ({ loadScenario, loadBug }: Loader, given: SearchTask, site: TaskSite): Promise<unknown> => {
  const { pulse } = site;
  activity.word = pulse.subarray(pulseActivity);
  activity.beat = () => void Atomics.add(pulse, pulseBeat, 1);
  const reference = given.kind === "explore" ? referenceIn(given) : undefined;
  // Reference models are searched without reduction, because their published counts include every state.
  const task = given.kind === "explore" && reference !== undefined ? { ...given, reduction: false } : given;
  if (task.kind === "run" && task.site !== undefined) keepGlobals();
  Atomics.store(pulse, pulseState, stateLoading);
  const loaded: Loaded =
    reference === undefined ? await loadScenario(task.scenario) : { scenario: reference, replayId: reference.id };
  try {
    const enclose = loaded.enclosureOf?.(task);
    const name = bugNameOf(task);
    const bug = name === undefined ? undefined : await loadBug(loaded.scenario as unknown as AnyScenario, name);
    activity.beat();
    Atomics.store(pulse, pulseState, stateWorking);
    const run = (): unknown => searchLoaded({ ...loaded, bug }, task, site);
    return await (enclose === undefined ? run() : enclose(run));
  } catch (thrown) {
    throw inTheFile(loaded, thrown);
  }
};

/** Makes this thread a search worker. */
export const serveSearches = (loader: Loader): void =>
  serveTasks(async (input, site): Promise<SearchAnswer> => {
    try {
      return { kind: "report", report: await search(loader, input as SearchTask, site) };
    } catch (thrown) {
      return { kind: "failure", failure: failureOf(thrown) };
    }
  });
