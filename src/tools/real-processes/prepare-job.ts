import { swimGroup } from "../../course/textbook/membership/swim-group.setup.ts";
import { usage } from "../errors/cli-error.ts";
import { type Prepared, prepare } from "../simulator/index.ts";
import { keepGlobals } from "../workers/tasks/forbidden-globals.ts";
import { loadScenario } from "../workers/tasks/load-scenario.ts";
import { prepareTask } from "../workers/tasks/prepare-task.ts";
import type { Job } from "./relay-protocol.ts";

/** Loads the scenario of a job. */
export const prepareJob = async (job: Job): Promise<Prepared> => {
  if (job.kind === "swim group") return prepare(swimGroup, job.set);
  keepGlobals();
  const loaded = await loadScenario(job.scenario);
  if (loaded.replayId !== job.replayId) throw usage(`${loaded.file} has changed since the start. Run it again.`);
  return prepareTask(loaded, job);
};
