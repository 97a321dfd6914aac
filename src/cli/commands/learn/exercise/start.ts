import { lstatSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadExercise } from "../../../../course/hand-ins/load-exercise.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { writeFailure } from "../../../options/output-file.ts";
import { print } from "../../../terminal/terminal.ts";
import { taskText } from "./task-text.ts";
import { handInWords } from "./test-failure.ts";

const writing = <Result>(path: string, write: () => Result): Result => {
  try {
    return write();
  } catch (thrown) {
    throw writeFailure(path, thrown, "Choose another folder with --dir.");
  }
};

export const start = async (given: string, { dir }: { readonly dir: string }): Promise<void> => {
  const exercise = await loadExercise(given);
  const { name } = exercise;
  const source = join(dir, `${name}.ts`);
  const task = join(dir, `${name}.md`);
  const files = new Map([
    [source, exercise.starter],
    [task, taskText(exercise, given)],
  ]);
  for (const path of files.keys())
    if (writing(path, () => lstatSync(path, { throwIfNoEntry: false })) !== undefined)
      throw usage(`${path} exists already, so nothing was written: move it away, or choose another folder with --dir.`);
  writing(dir, () => mkdirSync(dir, { recursive: true }));
  for (const [path, text] of files) writing(path, () => writeFileSync(path, text, { flag: "wx" }));
  print(
    [
      `Read the task:    ${task}`,
      `Write your code:  ${source}`,
      `Grade it:         npx quorate exercise check ${handInWords({ file: source, exercise: given }).join(" ")}`,
    ].join("\n"),
  );
};
