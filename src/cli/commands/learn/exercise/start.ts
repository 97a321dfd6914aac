import { lstatSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shellWord } from "../../../../host/shell-word.ts";
import { usage } from "../../../../runners/cli-error.ts";
import { writeFailure } from "../../../options/output-file.ts";
import { print } from "../../../terminal/terminal.ts";
import { exerciseNamed } from "./list.ts";
import { taskText } from "./task-text.ts";

const writing = <Result>(path: string, write: () => Result): Result => {
  try {
    return write();
  } catch (thrown) {
    throw writeFailure(path, thrown, "Choose another folder with --dir.");
  }
};

export const start = (name: string, { dir }: { readonly dir: string }): void => {
  const exercise = exerciseNamed(name);
  const [source, task] = [join(dir, `${name}.ts`), join(dir, `${name}.md`)];
  const files = new Map([
    [source, exercise.starter],
    [task, taskText(exercise)],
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
      `Grade it:         npx quorate exercise check ${shellWord(source)}`,
    ].join("\n"),
  );
};
