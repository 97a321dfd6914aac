import { stripVTControlCharacters } from "node:util";
import { stages } from "../../../../textbook/exercise.setup.ts";
import type { TestCase } from "../../../terminal/junit.ts";
import { type Grade, outcomeOfGrade, resultWords, type StageGrade, stageTitles } from "./grade.ts";

const notRun = "not run";

const everyStage = (grade: Grade): readonly (StageGrade | undefined)[] => stages.map((_, at) => grade.stages[at]);

const resultOf = (grade: StageGrade | undefined): string => (grade === undefined ? notRun : resultWords[grade.outcome]);

export const stagesPassed = (grade: Grade): number => grade.stages.filter(({ outcome }) => outcome === "holds").length;

/** The stage that decides the result, unless all passed. */
export const decidingStage = (grade: Grade): StageGrade | undefined =>
  grade.stages.find(({ outcome }) => outcome !== "holds" && outcome === outcomeOfGrade(grade));

/** Spreadsheets compute a cell that begins like a formula, even a quoted one. An apostrophe makes it text. */
const cell = (text: string): string => `"${text.replace(/^(?=\s*[=+\-@]|[\t\r])/, "'").replaceAll('"', '""')}"`;

/** One row for each file. */
export const gradesCsv = (grades: readonly Grade[]): string => {
  const head = ["file", "exercise", "result", "stages passed", ...stages, "property", "reason"];
  const rows = grades.map((grade) => {
    const { property = "", summary = "" } = decidingStage(grade) ?? {};
    const texts = [grade.file, grade.exercise ?? "", resultWords[outcomeOfGrade(grade)]];
    const more = [...everyStage(grade).map(resultOf), property, summary];
    return [...texts.map(cell), stagesPassed(grade), ...more.map(cell)];
  });
  return [head.map(cell), ...rows].map((row) => `${row.join(",")}\r\n`).join("");
};

export const gradesJson = (grades: readonly Grade[]): object => ({
  handIns: grades.map((grade) => ({
    file: grade.file,
    exercise: grade.exercise ?? null,
    result: resultWords[outcomeOfGrade(grade)],
    stagesPassed: stagesPassed(grade),
    stages: everyStage(grade).map((graded, at) => {
      const { outcome: _, counterexample, ...rest } = graded ?? {};
      const plain = counterexample && stripVTControlCharacters(counterexample);
      return { stage: stages[at], result: resultOf(graded), ...rest, counterexample: plain };
    }),
  })),
});

/**
 * One test case for each file and stage. Stages that did not run are included, so that the share of passed tests can
 * serve as a score.
 */
export const gradeCases = (grades: readonly Grade[]): readonly TestCase[] =>
  grades.flatMap((grade) =>
    everyStage(grade).map((graded, at) => ({
      suite: grade.file,
      name: stageTitles[stages[at]!],
      outcome: graded?.outcome ?? "unknown",
      message: graded?.summary ?? notRun,
      details: graded?.counterexample,
    })),
  );
