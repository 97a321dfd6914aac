import type { HandInParts } from "../../../../course/bundler/bundle-files.ts";
import { seedDefault } from "../../../../course/grading/examiner.ts";
import type { TestResult } from "../../../../course/grading/grade.ts";
import { judgeTests } from "../../../../course/grading/judge-tests.ts";
import { partsOf } from "../../../../course/hand-ins/compile-hand-in.ts";
import { exerciseOf } from "../../../../course/hand-ins/load-hand-in.ts";
import type { Exercise, ExerciseTest } from "../../../../course/textbook/exercise.setup.ts";
import { plainTerminal } from "../../../../tools/reports/text/terminal-text.ts";
import { searchPool } from "../../../../tools/workers/search-pool.ts";
import { stepSecondsFor } from "../../../options/scenario-argument.ts";
import { fileExaminer } from "./file-examiner.ts";
import type { Grading } from "./grading.ts";

/** All tests of an exercise, or only the named one. */
export const chosenTests = ({ tests }: Exercise, only: string | undefined): readonly ExerciseTest[] =>
  tests.filter(({ name }) => only === undefined || name === only);

/** Runs tests on a file, with one worker thread for all random runs, which keeps its compiled code. */
export async function* runTests(
  grading: Grading,
  parts: HandInParts,
  exercise: Exercise,
  tests: readonly ExerciseTest[],
): AsyncGenerator<TestResult> {
  const pool = searchPool(1);
  try {
    yield* judgeTests(fileExaminer({ ...grading, parts }, pool), exercise, tests, grading.counterexamplesMax);
  } finally {
    await pool.close();
  }
}

interface ScoringOptions extends Partial<Pick<Grading, "exercise" | "test" | "seed">> {
  /** Ends with the first test that does not pass. */
  readonly stopsAtFailure?: boolean;
}

/**
 * Runs the tests that have points, without shrinking or drawing, for tools that judge many hand-ins. The hand-in runs
 * in a worker thread of this process, so an infinite loop is a failed test. It needs the built package.
 */
export const runScoredTests = async (file: string, options: ScoringOptions = {}): Promise<readonly TestResult[]> => {
  const { exercise: given, test, seed = seedDefault, stopsAtFailure = false } = options;
  const exercise = await exerciseOf(file, given);
  if (exercise === undefined) throw new Error(`${file} is not a hand-in`);
  const grading: Grading = {
    file,
    exercise: given,
    test,
    seed,
    stepSeconds: stepSecondsFor({ kind: "file", path: file }, undefined),
    drawing: { width: plainTerminal.width, colour: false, ascii: false },
    counterexamplesMax: 0,
    drawsImages: false,
  };
  const tests = chosenTests(exercise, test).filter(({ points }) => points > 0);
  const results: TestResult[] = [];
  for await (const result of runTests(grading, await partsOf(file, exercise), exercise, tests)) {
    results.push(result);
    if (stopsAtFailure && result.outcome !== "holds") break;
  }
  return results;
};
