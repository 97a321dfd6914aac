import { asReplayable, type Loaded } from "../../../cli/workers/load-scenario.ts";
import type { KnownBug } from "../../../course/lab/catalog/bugs.ts";
import { bugNamed } from "../../../course/lab/catalog/find-bug.ts";
import { type Prepared, prepare } from "../../simulator/index.ts";
import type { RunTask } from "../search-task.ts";

/** The known bug that a task injects. */
export const bugOfTask = ({ scenario }: Loaded, { mutant }: Pick<RunTask, "mutant">): KnownBug | undefined =>
  mutant === undefined ? undefined : bugNamed(scenario, mutant);

/** A scenario with the settings and the known bug of a task. */
export const prepareTask = (loaded: Loaded, task: Pick<RunTask, "set" | "change" | "mutant">): Prepared => {
  const { set, change } = task;
  const bug = bugOfTask(loaded, task);
  if (bug === undefined) return prepare(asReplayable(loaded), set, change);
  const { parameters = {}, model = {}, rules, id } = bug;
  return prepare(asReplayable(loaded), { ...parameters, ...set }, { ...model, ...change }, { rules, mutant: id });
};
