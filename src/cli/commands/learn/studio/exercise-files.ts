// The files of the studio's exercises: their tasks as data, and for each one script that runs hand-ins in a sandbox.
import { readFileSync, realpathSync } from "node:fs";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import type { Plugin } from "esbuild";
import { handInText, mayBeHandIn } from "../../../../course/hand-ins/hand-in-text.ts";
import { loadExercise } from "../../../../course/hand-ins/load-exercise.ts";
import { exercises } from "../../../../course/lab/exercises/index.ts";
import { languageOf } from "../../../../course/lab/exercises/language.ts";
import { solutionLines } from "../../../../course/lab/exercises/solution-lines.ts";
import { suppliedSpecifiers } from "../../../../course/lab/exercises/toolkit.ts";
import { lessons } from "../../../../course/lab/syllabus/lessons.ts";
import { declaredExercise, type Exercise } from "../../../../course/textbook/exercise.setup.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import type { Lesson } from "../../../../tools/lesson-engine/index.ts";
import { builtFile, manifestUrl } from "../../../../tools/package/built-files.ts";
import { buildBundle } from "../../../../tools/user-files/build-bundle.ts";
import { withEsbuild } from "../../../../tools/user-files/esbuild-service.ts";
import { loadError } from "../../../../tools/user-files/load-error.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";
import { taskSections } from "../exercise/task-text.ts";
import { framePath, sandboxFrame } from "./sandbox-frame.ts";

/** A teacher's exercise, with its file compiled for a browser. */
export interface OwnExercise {
  readonly exercise: Exercise;
  readonly code: string;
}

const loadOwn = async (path: string): Promise<OwnExercise> => {
  if (!isModulePath(path))
    throw usage(`${path} is not a module: give the path of a .ts file that exports an exercise.`);
  const exercise = await loadExercise(path);
  const { code, inputs } = await buildBundle(path).catch((thrown: { readonly withoutRemedy?: string }) => {
    throw loadError(basename(path), thrown.withoutRemedy ?? thrown);
  });
  // A file that only exports the starting text has that line too, but within a string.
  const isSolution = (input: string): boolean => {
    const text = handInText(input).replace(/`(?:[^`\\]|\\.)*`/gs, "");
    return input !== realpathSync(path) && declaredExercise(text) !== undefined;
  };
  const solution = inputs.filter(mayBeHandIn).find(isSolution);
  if (solution !== undefined)
    throw usage(
      `${path} imports the solution ${basename(solution)}, which students could read: remove that import, or else its line \`export const exercise\`.`,
    );
  return { exercise, code };
};

/** Loads and compiles teachers' files. Throws a usage error if one is broken, or can't run in a browser. */
export const ownExercises = async (paths: readonly string[]): Promise<readonly OwnExercise[]> => {
  const own: OwnExercise[] = [];
  for (const path of new Set(paths)) {
    const next = await loadOwn(path);
    if (own.some(({ exercise }) => exercise.name === next.exercise.name))
      throw usage(`${path}: there is already an exercise "${next.exercise.name}". Give this one another name.`);
    own.push(next);
  }
  return own;
};

/** A teacher's bundle imports this package by its paths on the studio's server. */
const withOwnCode = (contents: string): Plugin => ({
  name: "own-exercise",
  setup: (build) => {
    build.onResolve({ filter: /^own$/ }, ({ path }) => ({ path, namespace: "own" }));
    build.onLoad({ filter: /^/, namespace: "own" }, () => ({ contents }));
    build.onResolve({ filter: /^\//, namespace: "own" }, ({ path }) => ({
      path: fileURLToPath(builtFile(`.${path}`)),
    }));
  },
});

const importOf = (names: string, path: string): string => `import ${names} from ${JSON.stringify(path)};`;

/** A frame without an origin can't import modules from a static host, so the sandbox gets one script. */
const sandboxScript = async (ownCode?: string): Promise<string> => {
  const main = importOf("{ serveHandIn }", "./studio/exercise/sandbox/main.js");
  const own = ownCode === undefined ? "const own = {};" : importOf("* as own", "own");
  const contents = `${main} ${own} serveHandIn(own, ${JSON.stringify(languageOf(runInNewContext("globalThis")))});`;
  const { outputFiles } = await withEsbuild(({ build }) =>
    build({
      stdin: { contents, resolveDir: fileURLToPath(builtFile("")) },
      bundle: true,
      write: false,
      minify: true,
      format: "iife",
      target: "es2025",
      banner: { js: '"use strict";' },
      logLevel: "silent",
      plugins: [withOwnCode(ownCode ?? "")],
    }),
  );
  return outputFiles[0]!.text;
};

type Titled = Pick<Lesson, "id" | "title">;

const scriptPathOf = (name?: string): string => (name === undefined ? "sandbox/course.js" : `sandbox/own-${name}.js`);

/** A task of the course names its chapter by the path in this package, which a student in a browser doesn't have. */
const chapterPattern = /`(docs\/learn\/[a-z-]+\.md)`/;

const pageOf = (path: string): string => readFileSync(new URL(path, manifestUrl), "utf8");

const textsOf = (exercise: Exercise, isOwn: boolean): { task: string; chapter?: string } => {
  const task = taskSections(exercise, "try another seed");
  const path = isOwn ? undefined : chapterPattern.exec(task)?.[1];
  if (path === undefined) return { task };
  return {
    task: task.replace(chapterPattern, "The tab “Chapter”"),
    chapter: pageOf(path).replace(/^```sh\n.*?^```\n/gms, ""),
  };
};

/** The type `ShownExercise` of the page. JSON leaves out the functions of the tests. */
const shown = (exercise: Exercise, isOwn: boolean, known: readonly Titled[], guide: string): object => {
  const { name, title, starter, roles, tests } = exercise;
  const lesson = known.find(({ id }) => id === exercise.lesson);
  return {
    ...{ name, title, isOwn, starter, roles, tests },
    lines: isOwn ? undefined : solutionLines[name],
    lesson: lesson && { id: lesson.id, title: lesson.title },
    ...textsOf(exercise, isOwn),
    guide,
    mayImport: suppliedSpecifiers(exercise),
    script: scriptPathOf(isOwn ? name : undefined),
  };
};

/** By path in the site, a function that makes the file. A teacher's exercise replaces the course's of the same name. */
export const exerciseFiles = (
  own: readonly OwnExercise[],
  ownLessons: readonly Titled[],
): ReadonlyMap<string, () => Promise<string>> => {
  const all = (): readonly object[] => {
    const known = [...lessons, ...ownLessons];
    const guide = pageOf("docs/learn/exercise-guide.md");
    const owned = own.map(({ exercise }) => exercise);
    const byName = new Map([...exercises, ...owned].map((one) => [one.name, one]));
    return [...byName.values()].map((one) => shown(one, owned.includes(one), known, guide));
  };
  return new Map([
    ["studio/exercises.json", async () => JSON.stringify(all())],
    [framePath, async () => sandboxFrame],
    [`studio/${scriptPathOf()}`, () => sandboxScript()],
    ...own.map(({ exercise, code }) => [`studio/${scriptPathOf(exercise.name)}`, () => sandboxScript(code)] as const),
  ]);
};
