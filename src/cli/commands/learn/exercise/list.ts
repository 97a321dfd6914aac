import { exercises } from "../../../../course/lab/exercises/index.ts";
import { wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";

const names = exercises.map(({ name }) => name);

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
