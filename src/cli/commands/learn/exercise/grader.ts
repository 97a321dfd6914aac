// The process that grades one hand-in. It prints a line of JSON for each stage. A thread would not be enough: some
// allocations that fail end the whole process.

import { failureOf } from "../../../../runners/cli-error.ts";
import { exitUsage } from "../../../../runners/exit-code.ts";
import { exerciseOf } from "../../../../runners/hand-ins/load-hand-in.ts";
import { type Exercise, type Stage, stages } from "../../../../textbook/exercise.setup.ts";
import type { StageGrade } from "./grade.ts";
import { type Grading, gradeStage } from "./grade-stage.ts";

/** Only a usage error is the hand-in's fault. */
const graded = async (grading: Grading, exercise: Exercise, stage: Stage): Promise<StageGrade> => {
  try {
    return { stage, ...(await gradeStage(grading, exercise, stage)) };
  } catch (thrown) {
    const { exitCode, message } = failureOf(thrown);
    return { stage, outcome: exitCode === exitUsage ? "violated" : "unknown", summary: message };
  }
};

const grading = JSON.parse(process.argv[2]!) as Grading;
const exercise = exerciseOf(grading.file)!;
for (const stage of stages) {
  const grade = await graded(grading, exercise, stage);
  await new Promise((resolve) => process.stdout.write(`${JSON.stringify(grade)}\n`, resolve));
  if (grade.outcome === "violated") break;
}
// Exit explicitly: locating an infinite loop leaves a timer behind, which would keep the process alive.
process.exit();
