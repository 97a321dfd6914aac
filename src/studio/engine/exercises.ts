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
  readonly importRule: string;
  readonly run: (require: () => unknown, handOver: (exports: HandInExports) => void) => void;
}

/** The exercise's scenario with the stacks of a hand-in. As in the grader, its variables keep no value. */
export const scenarioOfHandIn = (name: string, { tools, importRule, run }: HandInModule): AnyScenario => {
  const library = new Proxy(tools, {
    get: (_, tool: string) => {
      if (Object.hasOwn(tools, tool) || tool === "__esModule") return tools[tool];
      throw new Error(`it uses "${String(tool)}" of quorate, but ${importRule}`);
    },
  });
  const evaluate = (): HandInExports => {
    let exports: HandInExports = {};
    run(
      () => library,
      (given) => {
        exports = given;
      },
    );
    return exports;
  };
  const exercise = findExercise(name)!;
  const stacks = exercise.roles.map((role) => [role, withoutVariables(() => stackOf(evaluate(), role))] as const);
  return handInScenario(exercise, Object.fromEntries(stacks));
};
