import { swimGroup } from "../../course/textbook/membership/swim-group.setup.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import type { Job } from "../../tools/real-processes/relay-protocol.ts";
import { type Prepared, prepare } from "../../tools/simulator/index.ts";
import { keepGlobals } from "../../tools/workers/tasks/forbidden-globals.ts";
import { prepareTask } from "../../tools/workers/tasks/prepare-task.ts";
import { loadScenario } from "./load-scenario.ts";

/** Loads the scenario of a job. */
export const prepareJob = async (job: Job): Promise<Prepared> => {
  if (job.kind === "swim group") return prepare(swimGroup, job.set);
  keepGlobals();
  const loaded = await loadScenario(job.scenario);
  if (loaded.replayId !== job.replayId) throw usage(`${loaded.file} has changed since the start. Run it again.`);
  return prepareTask(loaded, job);
};
