import { exercises, findExercise } from "../../../../lab/exercises/index.ts";
import { nearest, quoteBack } from "../../../../model/text/nearest.ts";
import { usage } from "../../../../runners/cli-error.ts";
import { wrapText } from "../../../../search/text/terminal-text.ts";
import type { Exercise } from "../../../../textbook/exercise.setup.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";

const names = exercises.map(({ name }) => name);

/** The exercise with this name. If there is none, throws a usage error that suggests the most similar name. */
export const exerciseNamed = (name: string): Exercise => {
  const found = findExercise(name);
  if (found !== undefined) return found;
  const near = nearest(name, names);
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw usage(`there is no exercise ${quoteBack(name)}.${hint} \`quorate exercise\` lists them.`);
};

export const list = ({ json }: { readonly json?: boolean }): void => {
  if (json === true)
    return printJson({
      exercises: exercises.map(({ name, title, lesson, model }) => ({ name, title, lesson, model })),
    });
  const { paint, width } = terminalOf();
  const column = Math.max(...names.map(({ length }) => length)) + 4;
  const rows = exercises.map(
    ({ name, title }) =>
      paint(`  ${name}`.padEnd(column), "cyan") + wrapText(title, width, " ".repeat(column)).slice(column),
  );
  const next = ["Write a starting file and its task:", `npx quorate exercise start ${names[0]}`];
  print([paint("Exercises", "bold"), ...rows, "", ...next].join("\n"));
};
