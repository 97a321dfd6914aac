import { statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { errorText } from "../../../../host/error-text.ts";
import { declaredExercise } from "../../../../lab/exercises/hand-in.ts";
import { findExercise } from "../../../../lab/exercises/index.ts";
import { quoteBack } from "../../../../model/text/nearest.ts";
import { builtFile } from "../../../../runners/built-files.ts";
import { handInBytesMax, handInText } from "../../../../runners/hand-ins/hand-in-text.ts";
import { endText, type ProcessEnd, SupervisedProcess } from "../../../../runners/processes/supervised-process.ts";
import { stages } from "../../../../textbook/exercise.setup.ts";
import type { Grade, StageGrade } from "./grade.ts";
import type { Grading } from "./grade-stage.ts";

/** The settings that are the same for all files that one command grades. */
export interface GradingSite extends Omit<Grading, "file"> {
  /** The marker of the `Supervisor`, which kills the graders' processes when this process ends. */
  readonly marker: string;
  /** The exercise that every file must solve. */
  readonly exercise: string | undefined;
  /** Time limit for one file. */
  readonly seconds: number;
  readonly interruption: AbortSignal;
  readonly onStage: (grade: StageGrade) => void;
}

type Declared =
  | { readonly kind: "hand-in"; readonly name: string }
  | { readonly kind: "refused"; readonly why: string };

const refused = (why: string): Declared => ({ kind: "refused", why });

const declaredBy = (file: string, wanted: string | undefined): Declared => {
  try {
    const stats = statSync(file);
    if (!stats.isFile()) return refused("it is not a file");
    if (stats.size > handInBytesMax) return refused("it is larger than 1 MB");
    const name = declaredExercise(handInText(file));
    if (name === undefined) return refused('it lacks the line `export const exercise = "NAME";` of its starting file');
    if (findExercise(name) === undefined) return refused(`there is no exercise ${quoteBack(name)}`);
    if (wanted !== undefined && name !== wanted) return refused(`it solves ${name}, not ${wanted}`);
    return { kind: "hand-in", name };
  } catch (thrown) {
    return refused(`it cannot be read: ${errorText(thrown)}`);
  }
};

const outOfMemory = /out of memory|invalid (?:size|array length|table size)/i;

/** Why the grader's process ended in the middle of a stage. */
const lossOf = (end: ProcessEnd, ranOutOfMemory: boolean, stopped: string | undefined): Omit<StageGrade, "stage"> => {
  if (stopped !== undefined) return { outcome: "unknown", summary: stopped };
  if (ranOutOfMemory) return { outcome: "violated", summary: "it ran out of memory: does a list grow forever?" };
  return { outcome: "unknown", summary: `the process that graded it ${endText(end)}` };
};

const runGrader = async (file: string, site: GradingSite): Promise<readonly StageGrade[]> => {
  const { marker, stepSeconds, drawing, seconds, interruption, onStage } = site;
  const graded: StageGrade[] = [];
  let ranOutOfMemory = false;
  let stopped: string | undefined;
  const grader = new SupervisedProcess({
    marker,
    command: process.execPath,
    args: [
      fileURLToPath(builtFile("cli/commands/learn/exercise/grader.js")),
      JSON.stringify({ file, stepSeconds, drawing } satisfies Grading),
    ],
    onLine: (stream, line, isWhole) => {
      if (stream === "stderr") ranOutOfMemory ||= outOfMemory.test(line) && /fatal/i.test(line);
      else if (isWhole && graded.length < stages.length && line.startsWith('{"stage":') && line.endsWith("}")) {
        graded.push(JSON.parse(line) as StageGrade);
        onStage(graded.at(-1)!);
      }
    },
  });
  const stop = (why: string): void => {
    stopped = why;
    grader.signal("SIGKILL");
  };
  const interrupt = (): void => stop("interrupted");
  const timer = setTimeout(stop, seconds * 1_000, `grading took more than ${seconds} s (--seconds)`);
  interruption.addEventListener("abort", interrupt);
  const end = await grader.ended;
  clearTimeout(timer);
  interruption.removeEventListener("abort", interrupt);
  const stage = stages[graded.length];
  if (stage === undefined || graded.at(-1)?.outcome === "violated") return graded;
  const lost = { stage, ...lossOf(end, ranOutOfMemory, stopped) };
  onStage(lost);
  return [...graded, lost];
};

/** Grades one file in a process of its own. Whatever the file does, the result is a grade. */
export const gradeFile = async (file: string, site: GradingSite): Promise<Grade> => {
  const declared = declaredBy(file, site.exercise);
  if (declared.kind === "hand-in" && !site.interruption.aborted)
    return { file, exercise: declared.name, stages: await runGrader(file, site) };
  const first: StageGrade =
    declared.kind === "hand-in"
      ? { stage: stages[0], outcome: "unknown", summary: "interrupted" }
      : { stage: stages[0], outcome: "violated", summary: `${file} is not a valid hand-in: ${declared.why}` };
  site.onStage(first);
  return { file, exercise: declared.kind === "hand-in" ? declared.name : undefined, stages: [first] };
};
