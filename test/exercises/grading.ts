import { rmSync } from "node:fs";
import { afterAll, describe, expect, it } from "vitest";
import { runScoredTests } from "../../src/cli/commands/learn/exercise/run-tests.ts";
import { type Exercise, stages } from "../../src/course/textbook/exercise.setup.ts";
import { quorate, scratchFolder } from "../e2e/cli/command.ts";
import { type Cases, replaced, solutionText, writeHandIn } from "./cases.ts";

/** A hand-in in the output of `check --json`. */
export interface GradeJson {
  readonly file: string;
  readonly result: string;
  readonly score: number;
  readonly tests: readonly { readonly name: string; readonly result: string; readonly summary?: string }[];
  readonly stages: readonly {
    readonly stage: string;
    readonly result: string;
    readonly summary?: string;
    readonly property?: string;
    readonly replay?: string;
    readonly counterexample?: string;
  }[];
}

export const gradesOf = (args: readonly string[]): readonly GradeJson[] =>
  JSON.parse(quorate(["exercise", "check", ...args, "--json"]).stdout).handIns;

export const firstNotPassed = ({ stages: all }: GradeJson): GradeJson["stages"][number] | undefined =>
  all.find(({ result }) => result !== "passed");

/** Declares the tests of some solutions and mistakes of an exercise. */
export const testCases = ({ name, starter }: Exercise, cases: Cases, withStarter: boolean): void =>
  void describe(name, () => {
    const { solutions, styles = [], mistakes } = cases;
    const folder = scratchFolder();
    afterAll(() => rmSync(folder, { recursive: true }));
    const write = (text: string): string => writeHandIn(folder, "hand-in.ts", text);

    if (withStarter)
      it("gives the starting file no points, and a counterexample", () => {
        const graded = gradesOf([write(starter)])[0]!;
        expect(graded.score).toBe(0);
        expect(firstNotPassed(graded)).toMatchObject({ stage: "no-faults", replay: expect.any(String) });
      });

    for (const file of solutions)
      it(`passes ${file} in every stage`, () => {
        const graded = gradesOf([write(solutionText(name, file))])[0]!;
        expect(firstNotPassed(graded)).toBeUndefined();
        expect([graded.score, graded.stages.map(({ stage }) => stage)]).toEqual([100, stages]);
      });

    for (const { name: style, of, replaces } of styles)
      it(`passes a solution that ${style}`, async () => {
        const results = await runScoredTests(write(replaced(solutionText(name, of), replaces)), {
          stopsAtFailure: true,
        });
        expect(results.at(-1)).toMatchObject({ test: "budget", outcome: "holds" });
      });

    for (const { name: mistake, of, replaces, test, property } of mistakes)
      it(`catches in the test ${test}, by ${property}: ${mistake}`, async () => {
        const results = await runScoredTests(write(replaced(solutionText(name, of), replaces)), { test });
        expect(results).toMatchObject([{ outcome: "violated", property }]);
      });
  });
