import { type Prepared, prepare } from "../../simulate/index.ts";
import { swimGroup } from "../../textbook/membership/swim-group.setup.ts";
import { usage } from "../cli-error.ts";
import { keepGlobals } from "../tasks/forbidden-globals.ts";
import { loadScenario } from "../tasks/load-scenario.ts";
import { prepareTask } from "../tasks/prepare-task.ts";
import type { Job } from "./relay-protocol.ts";

/** Loads the scenario of a job. */
export const prepareJob = async (job: Job): Promise<Prepared> => {
  if (job.kind === "swim group") return prepare(swimGroup, job.set);
  keepGlobals();
  const loaded = await loadScenario(job.scenario);
  if (loaded.replayId !== job.replayId) throw usage(`${loaded.file} has changed since the start. Run it again.`);
  return prepareTask(loaded, job);
};
