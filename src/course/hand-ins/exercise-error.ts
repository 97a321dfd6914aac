// A teacher's exercise may have bugs, and they must not fail a student. The course's exercises are tested, so if one
// of them throws, the cause is a value from the hand-in.
import { basename } from "node:path";
import { isError } from "../../model/plain/realm.ts";
import type { Verdict } from "../../tools/checkers/index.ts";
import { CliError, failureOf } from "../../tools/errors/cli-error.ts";
import { exitUnknown, exitUsage } from "../../tools/errors/exit-code.ts";
import { placeOfFailure } from "../../tools/simulator/engine/recorder.ts";
import { isModulePath } from "../../tools/user-files/module-path.ts";
import type { HandInParts } from "../bundler/bundle-files.ts";
import { exerciseErrorText } from "../grading/examiner.ts";
import { isFailureOfHandIn } from "../lab/exercises/blame.ts";

const isInHandIn = (place: string, { files }: HandInParts): boolean =>
  [...files.keys()].some((name) => place.startsWith(`${basename(name)}:`));

/**
 * The error for an exception outside the handlers, if it may come from a teacher's exercise: from its setup, workload
 * or properties. `exercise` is the value of `--exercise`.
 */
export const exerciseError = (thrown: unknown, exercise = ""): CliError | undefined => {
  if (!isModulePath(exercise)) return undefined;
  const place = placeOfFailure(thrown) ?? "";
  const isBadUsage = place === "" && failureOf(thrown).exitCode === exitUsage;
  if (isBadUsage || isFailureOfHandIn(thrown)) return undefined;
  const message = isError(thrown) ? thrown.message : String(thrown);
  const where = `(${place || basename(exercise)})`;
  return new CliError(exitUnknown, exerciseErrorText(message.endsWith(where) ? message : `${message} ${where}`));
};

/** Whether a handler that throws or loops belongs to a teacher's exercise. Of a loop, only the line is known. */
export const isInExercise = (verdict: Verdict, handIn: HandInParts, exercise = ""): boolean => {
  if (!isModulePath(exercise)) return false;
  return verdict.place === undefined ? verdict.isInExercise === true : !isInHandIn(verdict.place, handIn);
};
