import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect, it } from "vitest";

const textbook = "src/course/textbook/";

const exported = new Set(
  readdirSync("api")
    .filter((name) => name.endsWith(".api.md"))
    .flatMap((name) => [...readFileSync(`api/${name}`, "utf8").matchAll(/^export (?:const|class|function) (\w+)/gm)])
    .map(([, name]) => name),
);

/** The values that an exercise imports from the package, also through the helpers that the course's exercises share. */
const importedBy = (exercise: string): Set<string> => {
  const [files, names] = [new Set([`${textbook}${exercise}/exercise/exercise.ts`]), new Set<string>()];
  for (const file of files)
    for (const [, list, specifier] of readFileSync(file, "utf8").matchAll(/^import \{([^}]*)\} from "(.*)"/gm)) {
      const path = posix.join(posix.dirname(file), specifier!);
      const values = list!.split(",").flatMap((one) => /^\s*(\w+)\s*$/.exec(one)?.[1] ?? []);
      if (path.startsWith(textbook) && !/lab-raft|exercise-definition/.test(path)) files.add(path);
      else for (const name of values) names.add(name);
    }
  return names;
};

it.each(["consensus/key-value", "sharding"])("a teacher could write the exercise of %s", (exercise) => {
  const imported = [...importedBy(exercise)];
  expect(imported).toEqual(expect.arrayContaining(["defineExercise", "protocol", "runOnce"]));
  // These compare and format values, and shorten a specification.
  const internal = imported.filter((name) => !exported.has(name));
  expect(internal.sort()).toEqual(["describe", "equalContent", "grouped", "specificationOf"]);
});
