import { shellWord } from "../../../../host/shell-word.ts";
import { counted } from "../../../../model/text/numbers.ts";
import { escapeControls, type Terminal, wrapText } from "../../../../search/text/terminal-text.ts";
import { markOf } from "../../../../search/text/verdict-text.ts";
import { stages } from "../../../../textbook/exercise.setup.ts";
import { type Grade, outcomeOfGrade, resultWords, type StageGrade, stageTitles } from "./grade.ts";
import { decidingStage, stagesPassed } from "./grade-formats.ts";

const indent = "    ";

/** A stage with its result. */
export const stageText = (
  { stage, outcome, summary, notTried, counterexample }: StageGrade,
  terminal: Terminal,
): string => {
  const { paint, width } = terminal;
  const title = `${stages.indexOf(stage) + 1}. ${stageTitles[stage]}`;
  const result = outcome === "holds" ? "" : ` ${resultWords[outcome]}.`;
  // The summary is left out if a counterexample follows, since that begins with the same violation.
  const isRepeated = counterexample !== undefined && stage !== "budget";
  const text = wrapText(`${title}:${result}${isRepeated ? "" : ` ${summary}`}`, width, indent).slice(
    indent.length + title.length,
  );
  const note = notTried === undefined ? "" : `\n${paint(wrapText(`Not tried: ${notTried}`, width, indent), "dim")}`;
  return `  ${markOf(outcome, terminal)} ${paint(title, "bold")}${text}${note}`;
};

const scoreText = (grade: Grade): string => `${stagesPassed(grade)} of ${stages.length} stages passed`;

/** What follows the stages of a single file: the counterexample and the score. */
export const closingText = (grade: Grade, { paint, width }: Terminal): string => {
  const { counterexample } = decidingStage(grade) ?? {};
  const note = outcomeOfGrade(grade) === "unknown" ? " An undecided stage has neither passed nor failed." : "";
  const score = paint(wrapText(`${scoreText(grade)}.${note}`, width), "bold");
  return `\n${counterexample === undefined ? "" : `${counterexample}\n\n`}${score}`;
};

/** The grade of one file, when several files are graded. */
export const fileText = (grade: Grade, terminal: Terminal): string => {
  const { paint, width } = terminal;
  const name = paint(escapeControls(grade.file).replaceAll("\n", "\\n"), "bold");
  const head = `  ${markOf(outcomeOfGrade(grade), terminal)} ${name}: ${scoreText(grade)}`;
  const deciding = decidingStage(grade);
  if (deciding === undefined) return head;
  const { stage, outcome, summary } = deciding;
  return `${head}\n${wrapText(`${stageTitles[stage]}: ${resultWords[outcome]}. ${summary}`, width, indent)}`;
};

/** The totals of a class. */
export const classText = (grades: readonly Grade[]): string => {
  const totals = Object.entries(resultWords).map(
    ([outcome, word]) => `${grades.filter((grade) => outcomeOfGrade(grade) === outcome).length} ${word}`,
  );
  const failed = grades.find((grade) => decidingStage(grade)?.counterexample !== undefined);
  const hint =
    failed === undefined
      ? ""
      : `\nCheck one file to see its counterexample:\nnpx quorate exercise check ${shellWord(failed.file)}`;
  return `\n${counted(grades.length, "hand-in")}: ${totals.join(", ")}.${hint}`;
};
