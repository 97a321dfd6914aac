import type { Exercise } from "../../../course/textbook/exercise.setup.ts";
import { type AnyBound, describe, type ErasedModule } from "../../../model/index.ts";
import { modulesOf } from "../../../model/runtime/program.ts";
import type { Setup } from "../../../tools/simulator/index.ts";
import { isHandedIn } from "../../../tools/simulator/scenario/graders-modules.ts";
import type { ProcessState, StateField } from "../../engine/process-states.ts";

/** The modules of a process's stack, without those that the exercise puts around the hand-in or supplies to it. */
export const studentsModules = ({ mayImport = {} }: Exercise, stack: AnyBound): ReturnType<typeof modulesOf> => {
  const supplied = Object.values(mayImport)
    .flatMap(Object.values<AnyBound>)
    .flatMap(modulesOf);
  return modulesOf(stack).filter(({ module }) => isHandedIn(module) && supplied.every((one) => one.module !== module));
};

/** The instances of a family have their numbers in their paths. */
const isIn = (path: string, { module }: StateField): boolean => module.replace(/\[.*?]/g, "[]") === path;

/** The variables that the student has declared. A run's state lacks the records and logs that were never written. */
export const studentsPart = (state: ProcessState, exercise: Exercise, { processes }: Setup): ProcessState => {
  const fields = studentsModules(exercise, processes[state.node]!.stack).flatMap(({ path, module }) => {
    const own = state.fields.filter((field) => isIn(path, field));
    const unwritten = Object.entries((module as ErasedModule).disk ?? {})
      .filter(([name]) => !own.some((field) => field.isDurable && field.name === name))
      .map(([name, initial]) => ({ name, text: describe(initial === "log" ? [] : initial) }));
    const common = { module: own[0]?.module ?? path, isDurable: true, before: null, since: null };
    return [...own, ...unwritten.map((field) => ({ ...common, ...field }))];
  });
  return { ...state, fields };
};
