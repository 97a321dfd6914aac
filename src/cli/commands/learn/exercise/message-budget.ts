import type { ExerciseTest } from "../../../../course/textbook/exercise.setup.ts";
import type { Trace } from "../../../../model/index.ts";
import { counted, grouped } from "../../../../model/text/numbers.ts";
import { drawDiagram } from "../../../../tools/trace/index.ts";
import type { Grading, Judged } from "./grading.ts";

const rowsMax = 30;

/** Judges the number of messages between different processes in one run. `again` is the command that writes the run. */
export const budgetResult = (
  trace: Trace,
  { messagesMax = 0 }: ExerciseTest,
  { drawing }: Grading,
  again: string,
): Judged => {
  const { length } = trace.events.filter(({ kind, node, peer }) => kind === "send" && node !== peer);
  const summary = `${counted(length, "message")}; the limit is ${grouped(messagesMax)}`;
  if (length <= messagesMax) return { outcome: "holds", summary };
  const diagram = drawDiagram(trace, { ...drawing, brief: true, rowsMax, rowsLast: rowsMax / 2 }).trimEnd();
  const counterexample = `${diagram}\n\nWrite the whole run to a file, for \`quorate studio\`:\n${again}`;
  return { outcome: "violated", summary, property: "budget", counterexample, diagram };
};
