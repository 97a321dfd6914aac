import { runInNewContext } from "node:vm";
import { isMainThread } from "node:worker_threads";
import { nearest, quoteBack } from "../../model/text/nearest.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import { importExports } from "../../tools/user-files/import-user-file.ts";
import { loadError } from "../../tools/user-files/load-error.ts";
import { isModulePath } from "../../tools/user-files/module-path.ts";
import { exercises, findExercise } from "../lab/exercises/index.ts";
import { checkSetups, exercisesAmong } from "../lab/exercises/own-exercise.ts";
import type { Exercise } from "../textbook/exercise.setup.ts";
import { defineExercise } from "../textbook/exercise-definition.setup.ts";

const exerciseNamed = (name: string): Exercise => {
  const found = findExercise(name);
  if (found !== undefined) return found;
  const near = nearest(
    name,
    exercises.map((exercise) => exercise.name),
  );
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw usage(`there is no exercise ${quoteBack(name)}.${hint} \`quorate exercise\` lists them.`);
};

/** The start of one run takes milliseconds. The command loads an exercise before any worker with a watchdog does. */
const checkSecondsMax = 10;

const withinTime = (check: () => void): void => {
  if (!isMainThread) return check();
  try {
    // With this name, a message doesn't take the script for the teacher's line.
    runInNewContext("check()", { check }, { timeout: 1_000 * checkSecondsMax, filename: "node:check" });
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException | undefined)?.code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw thrown;
    throw new Error(`a run did not start within ${checkSecondsMax} s; look for an endless loop in your code`);
  }
};

/**
 * The exercise of the course with this name, or the one in a teacher's file. That file runs with all of Node, so
 * `nameOrPath` must come from the command line and never from a hand-in. Throws a usage error.
 */
export const loadExercise = async (nameOrPath: string): Promise<Exercise> => {
  if (!isModulePath(nameOrPath)) return exerciseNamed(nameOrPath);
  const found = exercisesAmong(await importExports(nameOrPath));
  if (found.length !== 1)
    throw usage(
      `${nameOrPath} must export one exercise, but exports ${found.length}: write \`export default defineExercise({ … })\`.`,
    );
  try {
    return checkSetups(defineExercise(found[0]!), withinTime);
  } catch (thrown) {
    throw loadError(nameOrPath, thrown);
  }
};
