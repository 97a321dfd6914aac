import { exerciseOf } from "../../../../course/hand-ins/load-hand-in.ts";
import { type Exercise, type ExerciseTest, needsOf } from "../../../../course/textbook/exercise.setup.ts";
import { failureOf } from "../../../../tools/errors/cli-error.ts";
import { exitUsage } from "../../../../tools/errors/exit-code.ts";
import { plainTerminal } from "../../../../tools/reports/text/terminal-text.ts";
import { searchPool } from "../../../../tools/workers/search-pool.ts";
import { stepSecondsFor } from "../../../options/scenario-argument.ts";
import type { TestResult } from "./grade.ts";
import { type Grading, type Judged, seedDefault } from "./grading.ts";
import { runTest } from "./run-test.ts";

/** All tests of an exercise, or only the named one. */
export const chosenTests = ({ tests }: Exercise, only: string | undefined): readonly ExerciseTest[] =>
  tests.filter(({ name }) => only === undefined || name === only);

/** Only a usage error is the hand-in's fault. */
const resultOfError = (thrown: unknown): Judged => {
  const { exitCode, message } = failureOf(thrown);
  return { outcome: exitCode === exitUsage ? "violated" : "unknown", summary: message };
};

/** Whether a hand-in does not load, or never ends a step or a run. Each further test would take long to say the same. */
const isStuck = ({ outcome, property, isEndless = false }: Judged): boolean =>
  outcome === "violated" && (property === undefined || isEndless);

/** Runs the tests in their order, also after a failure. Real processes only demonstrate a hand-in that has not failed. */
export async function* runTests(
  grading: Grading,
  exercise: Exercise,
  tests: readonly ExerciseTest[],
): AsyncGenerator<TestResult> {
  const pool = searchPool(1);
  const violated = new Set<string | undefined>();
  try {
    for (const test of tests) {
      if (test.stage === "processes" && violated.size > 0) return;
      const isStrict = needsOf(exercise, test).length === 0;
      const run = (explains: boolean) => runTest({ grading, test, explains, isStrict, pool }).catch(resultOfError);
      const hasRoom = violated.size < grading.counterexamplesMax;
      const found = await run(hasRoom && violated.size === 0);
      // Later tests mostly fail for the same reason, so a test is shrunk and drawn only once its property proves new.
      const isNew = violated.size > 0 && found.outcome === "violated" && !violated.has(found.property);
      const result = hasRoom && isNew ? await run(true) : found;
      yield { test: test.name, ...result };
      if (test === tests[0] && isStuck(result)) return;
      if (result.outcome === "violated") violated.add(result.property);
    }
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
  for await (const result of runTests(grading, exercise, tests)) {
    results.push(result);
    if (stopsAtFailure && result.outcome !== "holds") break;
  }
  return results;
};
