import { exerciseErrorText, namesExercise } from "../../../../course/hand-ins/exercise-error.ts";
import { handInText } from "../../../../course/hand-ins/hand-in-text.ts";
import type { ExerciseTest } from "../../../../course/textbook/exercise.setup.ts";
import { shellWord } from "../../../../service/host/shell-word.ts";
import { everyStepEnds, thrownId } from "../../../../tools/checkers/properties/thrown-id.ts";
import type { DrawnViolation } from "../../../../tools/reports/draw-violation.ts";
import type { RunReport } from "../../../../tools/reports/reports.ts";
import { propertyTitle } from "../../../../tools/reports/text/property-title.ts";
import { violationText } from "../../../../tools/reports/text/report-text.ts";
import { painter, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { svgForPage } from "../../../../tools/trace/export/export-svg.ts";
import { readTrace } from "../../../../tools/trace/index.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";
import { type Grading, type Judged, pageDrawing, pagePixels } from "./grading.ts";

/** The quoted words that name a hand-in in a command. */
export const handInWords = ({ file, exercise }: Pick<Grading, "file" | "exercise">): readonly string[] =>
  [file, ...(exercise !== undefined && isModulePath(exercise) ? ["--exercise", exercise] : [])].map((word) =>
    shellWord(word),
  );

/** The command that searches a hand-in with the setup of a test. */
export const commandFor = (
  command: string,
  trial: { readonly grading: Grading; readonly test: ExerciseTest },
): string => `npx quorate ${command} ${handInWords(trial.grading).join(" ")} --set test=${trial.test.name}`;

/** Matches a top-level declaration of a variable or of an empty container. */
const variable = /^(?:(?:let|var) |const \w+(?:: [^=]+)? = (?:new (?:Map|Set)(?:<.*>)?\(\)|\[\]|\{\}))/;

/** A hint that top-level variables are reset before each event, which no diagram shows. Empty if the file has none. */
const variableHint = (file: string, width: number): string => {
  const line =
    handInText(file)
      .split("\n")
      .findIndex((text) => variable.test(text)) + 1;
  const hint = `Line ${line} declares a variable outside the state. It is reset before each event: keep data in \`s\`.`;
  return line === 0 ? "" : wrapText(hint, width);
};

const paragraphs = (...parts: readonly string[]): string => parts.filter((part) => part !== "").join("\n\n");

/** A counterexample as the text on a feedback page. */
export const pageDiagram = (violation: DrawnViolation | undefined, file: string): string | undefined =>
  violation?.diagram ? paragraphs(violation.diagram.trimEnd(), variableHint(file, pageDrawing.width)) : undefined;

/** Reports the first violation, if any. `again` is the command that repeats a search which yields no replay string. */
export const failureIn = (
  { verdicts, violations, trace }: Pick<RunReport, "verdicts" | "violations" | "trace">,
  grading: Grading,
  again = "",
): Judged | undefined => {
  const { file, drawing, drawsImages } = grading;
  const violated = verdicts.filter(({ verdict }) => verdict === "violated");
  const verdict = violated.find(({ property }) => property === violations[0]?.property) ?? violated[0];
  if (verdict === undefined) return undefined;
  const { property, clause = "", replay } = verdict;
  if (property === thrownId && namesExercise(clause, file, grading.exercise))
    return { outcome: "unknown", summary: exerciseErrorText(clause) };
  const violation = violations.find((one) => one.property === property);
  const terminal = { ...drawing, paint: painter(drawing.colour) };
  const drawn = violation && violationText({ ...violation, unshrunkReplay: undefined }, terminal, handInWords(grading));
  const hint = variableHint(file, drawing.width);
  const advice = paragraphs(again && `Search again:\n${again}`, hint);
  return {
    outcome: "violated",
    summary: property === thrownId ? clause : `${propertyTitle(verdict)}: ${clause}`,
    property,
    isEndless: verdict.text === everyStepEnds,
    replay,
    counterexample: paragraphs(drawn ?? "", advice),
    violation,
    advice,
    ...(drawsImages && {
      diagram: pageDiagram(violation, file),
      svg: trace && svgForPage(readTrace(trace), pagePixels),
    }),
  };
};
