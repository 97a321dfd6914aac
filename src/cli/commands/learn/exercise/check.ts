import { existsSync } from "node:fs";
import { worst } from "../../../../check/index.ts";
import { usage } from "../../../../runners/cli-error.ts";
import { exitCodeOfSearch } from "../../../../runners/exit-code.ts";
import { Supervisor } from "../../../../runners/processes/supervisor.ts";
import { isModulePath } from "../../../../runners/user-files/module-path.ts";
import { stages } from "../../../../textbook/exercise.setup.ts";
import { checkOutputFile, writeOutputFile } from "../../../options/output-file.ts";
import { stepSecondsFor } from "../../../options/scenario-argument.ts";
import { expandWildcards } from "../../../options/wildcards.ts";
import { Interrupt } from "../../../process/interrupt.ts";
import { workersFor } from "../../../search/search-all.ts";
import { writeJunit } from "../../../terminal/junit.ts";
import { drawingOf, print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { type Grade, outcomeOfGrade } from "./grade.ts";
import { type GradingSite, gradeFile } from "./grade-file.ts";
import { gradeCases, gradesCsv, gradesJson } from "./grade-formats.ts";
import { classText, closingText, fileText, stageText } from "./grade-text.ts";
import { exerciseNamed } from "./list.ts";

/** Options of `quorate exercise check`. */
export interface CheckFlags {
  readonly exercise?: string;
  readonly csv?: string;
  readonly junit?: string;
  readonly json?: boolean;
  readonly workers?: number;
  readonly seconds: number;
  readonly stepSeconds?: number;
}

const checkArguments = (files: readonly string[], { exercise, csv, junit }: CheckFlags): void => {
  if (exercise !== undefined) exerciseNamed(exercise);
  for (const path of [csv, junit]) {
    checkOutputFile(path);
    // If the user types `--csv *.ts`, the shell makes the first hand-in the value of the option.
    if (path !== undefined && isModulePath(path))
      throw usage(`the grades would overwrite the source file ${path}: name a .csv or .xml file.`);
  }
  const absent = files.find((file) => !existsSync(file));
  if (absent !== undefined)
    throw usage(`there is no file ${absent}: give the path of a hand-in. \`quorate exercise start NAME\` writes one.`);
};

/** The grades in the order of the files. `onGrade` gets each as soon as it is known. */
const gradeAll = async (
  files: readonly string[],
  site: GradingSite,
  workers: number | undefined,
  onGrade: (grade: Grade) => void,
): Promise<readonly Grade[]> => {
  const grades: Grade[] = [];
  const waiting = files.entries();
  const lane = async (): Promise<void> => {
    for (const [at, file] of waiting) {
      grades[at] = await gradeFile(file, site);
      onGrade(grades[at]);
    }
  };
  await Promise.all(Array.from({ length: workersFor(files.length, workers) }, lane));
  return grades;
};

export const check = async (patterns: readonly string[], flags: CheckFlags): Promise<number> => {
  const files = expandWildcards(patterns);
  checkArguments(files, flags);
  const terminal = terminalOf();
  const say = flags.json === true ? () => {} : print;
  const isSingle = files.length === 1;
  await using supervisor = await Supervisor.start();
  const interruption = new AbortController();
  const stop = (): void => interruption.abort();
  const interrupt = new Interrupt(stop, stop);
  const site: GradingSite = {
    marker: supervisor.marker,
    exercise: flags.exercise,
    seconds: flags.seconds,
    stepSeconds: stepSecondsFor({ kind: "file", path: files[0]! }, flags.stepSeconds),
    drawing: drawingOf(),
    interruption: interruption.signal,
    onStage: (grade) => isSingle && say(stageText(grade, terminal)),
  };
  say(
    terminal.paint(`Grading ${isSingle ? "1 hand-in" : `${files.length} hand-ins`} in ${stages.length} stages`, "dim"),
  );
  const grades = await gradeAll(files, site, flags.workers, (grade) =>
    say(isSingle ? closingText(grade, terminal) : fileText(grade, terminal)),
  ).finally(() => interrupt.dispose());
  if (!isSingle) say(classText(grades));
  if (flags.csv !== undefined) writeOutputFile(flags.csv, gradesCsv(grades));
  if (flags.junit !== undefined) writeJunit(flags.junit, gradeCases(grades));
  if (flags.json === true) printJson(gradesJson(grades));
  return exitCodeOfSearch(worst(grades.map(outcomeOfGrade)), interrupt.happened);
};
