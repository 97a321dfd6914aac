import { realpathSync } from "node:fs";
import { basename } from "node:path";
import { usage } from "../../tools/errors/cli-error.ts";
import { sourceHash } from "../../tools/package/source-hash.ts";
import type { Loaded } from "../../tools/searches/loaded.ts";
import { messageWithLine } from "../../tools/simulator/engine/exception-text.ts";
import type { AnyScenario, Scenario } from "../../tools/simulator/index.ts";
import { loadError } from "../../tools/user-files/load-error.ts";
import { isModulePath } from "../../tools/user-files/module-path.ts";
import { hashOfProgram } from "../../tools/user-files/program-hash.ts";
import type { HandInParts } from "../bundler/bundle-files.ts";
import { handInScenario, selectedTest, stackOf } from "../lab/exercises/hand-in.ts";
import { findExercise } from "../lab/exercises/index.ts";
import { withoutVariables } from "../lab/exercises/without-variables.ts";
import { declaredExercise, type Exercise } from "../textbook/exercise.setup.ts";
import { closedRealm } from "./closed-realm.ts";
import { type CompiledHandIn, compileHandIn } from "./compile-hand-in.ts";
import { exerciseError } from "./exercise-error.ts";
import { handInText, mayBeHandIn } from "./hand-in-text.ts";
import { loadExercise } from "./load-exercise.ts";

/**
 * The exercise for which a file is a hand-in, or undefined. `given` is the value of `--exercise`. With it, a file that
 * solves something else is a usage error, so that the file never runs outside the loader of hand-ins.
 */
export const exerciseOf = async (path: string, given?: string): Promise<Exercise | undefined> => {
  const name = mayBeHandIn(path) ? declaredExercise(handInText(path)) : undefined;
  if (given === undefined) return findExercise(name);
  const exercise = await loadExercise(given);
  if (exercise.name === name) return exercise;
  throw usage(`${basename(path)} lacks the line \`export const exercise = "${exercise.name}";\` of its starting file.`);
};

/** The hash of a hand-in's files, together with a teacher's file that defines its exercise. */
export const hashOfHandIn = ({ files }: HandInParts, given = ""): string => {
  // The hand-in's own name is left out, since a teacher's copy of it may have another.
  const sources = [...files].map(([name, text], at) => ({
    name: at === 0 ? "" : name,
    text: text.replaceAll("\r\n", "\n"),
  }));
  const own = sourceHash(sources);
  return isModulePath(given) ? sourceHash([{ name: own, text: hashOfProgram(realpathSync(given), []) }]) : own;
};

/** Runs the top level once. If it throws, the message says in which of several files. */
const checkTopLevel = ({ evaluate, locate, files }: CompiledHandIn): void => {
  try {
    evaluate();
  } catch (thrown) {
    throw files.size === 1 ? thrown : new Error(messageWithLine(locate(thrown)));
  }
};

/** The exercise's scenario with the stacks of a hand-in, and the hash of its files. Throws a usage error. */
export const loadHandIn = async (
  exercise: Exercise,
  path: string,
  given: string | undefined,
): Promise<{ readonly scenario: AnyScenario; readonly hash: string; readonly parts: HandInParts }> => {
  const real = realpathSync(path);
  const realm = closedRealm();
  try {
    const compiled = await compileHandIn(real, exercise, realm);
    checkTopLevel(compiled);
    const { evaluate, locate, ...parts } = compiled;
    const stacks = exercise.roles.map(
      (role) => [role, withoutVariables(() => stackOf(evaluate(), role), { rethrown: locate })] as const,
    );
    return {
      scenario: handInScenario(exercise, Object.fromEntries(stacks)),
      hash: hashOfHandIn(parts, given),
      parts,
    };
  } catch (thrown) {
    throw loadError(basename(path), thrown);
  }
};

/** A hand-in as searches need it; undefined for another file. `given` is the value of `--exercise`. */
export const loadIfHandIn = async (path: string, given: string | undefined): Promise<Loaded | undefined> => {
  const exercise = await exerciseOf(path, given);
  if (exercise === undefined) return undefined;
  const { scenario, hash } = await loadHandIn(exercise, path, given);
  return {
    scenario: scenario as unknown as Scenario,
    replayId: `file:${hash}`,
    file: path,
    exploration: { set: { stage: "exhaustive" }, boundsOf: (parameters) => selectedTest(exercise, parameters).bounds },
    errorOf: (thrown) => exerciseError(thrown, given),
  };
};
