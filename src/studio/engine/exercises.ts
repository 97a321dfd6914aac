// Loaded on demand: only hand-ins need the exercises.

import { handInScenario, stackOf } from "../../course/lab/exercises/hand-in.ts";
import { findExercise } from "../../course/lab/exercises/index.ts";
import { exercisesAmong } from "../../course/lab/exercises/own-exercise.ts";
import { print, printingMethods } from "../../course/lab/exercises/printing.ts";
import { evaluateHandIn, onlySupplying, type TopLevel } from "../../course/lab/exercises/toolkit.ts";
import { withoutVariables } from "../../course/lab/exercises/without-variables.ts";
import type { Exercise } from "../../course/textbook/exercise.setup.ts";
import type { AnyScenario } from "../../tools/simulator/index.ts";

/** The module into which the server compiles a hand-in. */
export interface HandInModule {
  readonly $topLevel: TopLevel;
  /** The specifiers of the exercise's modules that it imports. */
  readonly $supplied: readonly string[];
  /** The exports of a teacher's file. */
  readonly [name: string]: unknown;
}

/** The exercise among the exports of a teacher's file, or else the course's with this name. */
export const exerciseIn = (exports: { readonly default?: unknown }, name: string): Exercise => {
  // The exports of a CommonJS file are in its default export.
  const values = [exports, Object(exports.default)].flatMap((one) => Object.values(one));
  return exercisesAmong(values)[0] ?? findExercise(name)!;
};

/**
 * The exercise's scenario with the stacks of a hand-in. As in the grader, the hand-in's top-level variables are reset
 * before each event.
 */
export const scenarioOfHandIn = (name: string, handIn: HandInModule): AnyScenario => {
  const { $topLevel: topLevel, $supplied: supplied, ...exports } = handIn;
  const exercise = exerciseIn(exports, name);
  // Here a hand-in shares the globals of the worker, which prints nothing itself.
  for (const method of printingMethods) Reflect.set(console, method, print);
  const imported = onlySupplying(exercise, supplied);
  const stacks = exercise.roles.map(
    (role) => [role, withoutVariables(() => stackOf(evaluateHandIn(topLevel, imported), role))] as const,
  );
  return handInScenario(exercise, Object.fromEntries(stacks));
};
