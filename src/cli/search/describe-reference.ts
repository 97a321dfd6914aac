import { scenarioOf } from "../../runners/tasks/load-scenario.ts";
import { describeScenario, type ScenarioDescription } from "../../runners/tasks/scenario-description.ts";
import { lossError } from "../../runners/workers/lost-report.ts";
import { reportOf } from "../../runners/workers/search-in-worker.ts";
import { searchPool } from "../../runners/workers/search-pool.ts";
import type { DescribeTask, ScenarioReference } from "../../runners/workers/search-task.ts";
import { WorkerLostError } from "../../runners/workers/worker-pool.ts";
import type { Settings } from "../../search/reference-models.ts";
import { stepSecondsFor } from "../options/scenario-argument.ts";

/**
 * Describes a scenario. A user's file is described by a worker, so that foreign code never runs in the command's
 * thread.
 */
export const describeReference = async (
  reference: ScenarioReference,
  set: Settings,
  stepSeconds?: number,
): Promise<ScenarioDescription> => {
  if (reference.kind === "id") {
    const scenario = scenarioOf(reference.id);
    return describeScenario({ scenario, replayId: scenario.id }, set);
  }
  const seconds = stepSecondsFor(reference, stepSeconds);
  const pool = searchPool(1);
  const task: DescribeTask = { kind: "describe", scenario: reference, set };
  try {
    return reportOf<ScenarioDescription>(await pool.run(task, { silenceMsMax: seconds * 1_000 }));
  } catch (thrown) {
    throw thrown instanceof WorkerLostError ? lossError(thrown, reference, seconds) : thrown;
  } finally {
    await pool.close();
  }
};
