import type { HandInParts } from "../../../../course/bundler/bundle-files.ts";
import type { Evidence, Explanation, Search } from "../../../../course/grading/examiner.ts";
import { variableHint } from "../../../../course/grading/variable-hint.ts";
import { type ExerciseTest, runsOf } from "../../../../course/textbook/exercise.setup.ts";
import { shellWord } from "../../../../service/host/shell-word.ts";
import type { DrawnViolation } from "../../../../tools/reports/draw-violation.ts";
import { violationText } from "../../../../tools/reports/text/report-text.ts";
import { painter, wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { svgForPage } from "../../../../tools/trace/export/export-svg.ts";
import { drawDiagram, readTrace } from "../../../../tools/trace/index.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";
import { type Grading, type GradingWithParts, pageDrawing, pagePixels } from "./grading.ts";

/** The quoted words that name a hand-in in a command. */
export const handInWords = ({ file, exercise }: Pick<Grading, "file" | "exercise">): readonly string[] =>
  [file, ...(exercise !== undefined && isModulePath(exercise) ? ["--exercise", exercise] : [])].map((word) =>
    shellWord(word),
  );

const paragraphs = (...parts: readonly string[]): string => parts.filter((part) => part !== "").join("\n\n");

/** A counterexample as the text on a feedback page. */
export const pageDiagram = (violation: DrawnViolation | undefined, parts: HandInParts): string | undefined =>
  violation?.diagram
    ? paragraphs(violation.diagram.trimEnd(), wrapText(variableHint(parts.files), pageDrawing.width))
    : undefined;

/** The command that repeats a search which yields no replay string. */
const commandFor = (search: Search, test: ExerciseTest, grading: Grading): string => {
  const words = `${handInWords(grading).join(" ")} --set test=${test.name}`;
  if (search.kind === "states") return `npx quorate explore ${words} --timeouts ${search.timeouts}`;
  if (search.kind === "budget") return `npx quorate run ${words} --seed ${search.seed} --runs 1 --trace budget.jsonl`;
  return search.kind === "processes" ? `npx quorate run ${words} --processes --runs ${runsOf(test)}` : "";
};

const budgetRowsMax = 30;

/** A failure as the terminal and a feedback page show it. */
export const explanationOf = (
  { search, violation, trace }: Evidence,
  test: ExerciseTest,
  grading: GradingWithParts,
): Explanation => {
  const { parts, drawing, drawsImages } = grading;
  const again = commandFor(search, test, grading);
  if (search.kind === "budget") {
    const rows = { brief: true, rowsMax: budgetRowsMax, rowsLast: budgetRowsMax / 2 };
    const diagram = drawDiagram(readTrace(trace!), { ...drawing, ...rows }).trimEnd();
    return {
      diagram,
      counterexample: `${diagram}\n\nWrite the whole run to a file, for \`quorate studio\`:\n${again}`,
    };
  }
  const terminal = { ...drawing, paint: painter(drawing.colour) };
  const drawn = violation && violationText({ ...violation, unshrunkReplay: undefined }, terminal, handInWords(grading));
  const advice = paragraphs(again && `Search again:\n${again}`, wrapText(variableHint(parts.files), drawing.width));
  return {
    counterexample: paragraphs(drawn ?? "", advice),
    violation,
    advice,
    ...(drawsImages && {
      diagram: pageDiagram(violation, parts),
      svg: trace && svgForPage(readTrace(trace), pagePixels),
    }),
  };
};
