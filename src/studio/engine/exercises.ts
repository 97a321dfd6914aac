// Loaded on demand: only lessons and hand-ins need the exercises.
import type { Exercise } from "../../lab/exercises/exercise.ts";
import { type HandInExports, handInScenario, stackOf } from "../../lab/exercises/hand-in.ts";
import { exercises, findExercise } from "../../lab/exercises/index.ts";
import { withoutVariables } from "../../lab/exercises/without-variables.ts";
import type { AnyScenario } from "../../simulate/index.ts";

export type ListedExercise = Pick<Exercise, "name" | "title">;

export const exercisesOf = (id: string): readonly ListedExercise[] =>
  exercises.filter(({ lesson }) => lesson === id).map(({ name, title }) => ({ name, title }));

/** What the server makes of a hand-in. */
export interface HandInModule {
  readonly tools: HandInExports;
  readonly run: (require: (specifier: string) => unknown, module: { exports: HandInExports }) => void;
}

/** The exercise's scenario with the stacks of a hand-in. As in the grader, its variables keep no value. */
export const scenarioOfHandIn = (name: string, { tools, run }: HandInModule): AnyScenario => {
  const allowed = `a hand-in is one file, and imports only types and ${Object.keys(tools).join(", ")} from "quorate".`;
  const library = new Proxy(tools, {
    get: (_, tool: string) => {
      if (Object.hasOwn(tools, tool)) return tools[tool];
      throw new Error(`it uses "${String(tool)}" of quorate, but ${allowed}`);
    },
  });
  const importOf = (specifier: string): unknown => {
    if (specifier === "quorate") return library;
    throw new Error(`it imports "${specifier}", but ${allowed}`);
  };
  const evaluate = (): HandInExports => {
    const module = { exports: {} };
    run(importOf, module);
    return module.exports;
  };
  const exercise = findExercise(name)!;
  const stacks = exercise.roles.map((role) => [role, withoutVariables(() => stackOf(evaluate(), role))] as const);
  return handInScenario(exercise, Object.fromEntries(stacks));
};
