// Runs a lecturer's lesson files. The page gets the steps as data, and code only for a playground.

import { readFileSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { entryOf } from "../../../../course/lab/syllabus/glossary.ts";
import { outlineOf } from "../../../../course/lab/syllabus/lesson-outline.ts";
import { textOf } from "../../../../course/lab/syllabus/lesson-text.ts";
import { lessons } from "../../../../course/lab/syllabus/lessons.ts";
import { type OwnLesson, playgroundOf, showGame, showSteps } from "../../../../course/lab/syllabus/show-lesson.ts";
import { decodeText } from "../../../../model/plain/text-encoding.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import type { Lesson } from "../../../../tools/lesson-engine/index.ts";
import { checkPlayground } from "../../../../tools/lesson-engine/playground/check-playground.ts";
import type { ShownPlayground } from "../../../../tools/lesson-engine/playground/clip.ts";
import { shownPlayground } from "../../../../tools/lesson-engine/playground/venue.ts";
import { UsageError } from "../../../../tools/simulator/index.ts";
import { importUserFile } from "../../../../tools/user-files/import-user-file.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";
import { complain } from "../../../terminal/terminal.ts";
import type { OwnExercise } from "./exercise-files.ts";
import { compileLessonFile, type LessonModule } from "./lesson-module.ts";

const positionsMax = 500;
const sourceBytesMax = 1_000_000;

/** Whether a path is a lesson by its name. */
export const isLessonPath = (path: string): boolean => isModulePath(path) && /\.lesson\.\w+$/.test(path);

const positionsOf = (lesson: Lesson, index: number): OwnLesson["positions"] => {
  const positions: OwnLesson["positions"][number][] = [];
  const open: (readonly string[])[] = [[]];
  for (const chosen of open) {
    const frame = showGame(lesson, index, chosen);
    positions.push({ index, frame });
    if (frame.play?.kind === "turn") open.push(...frame.play.options.map((option) => [...chosen, option]));
    if (open.length > positionsMax)
      throw new UsageError(
        `the game of step ${index + 1} has more than ${positionsMax} positions: offer fewer options`,
      );
  }
  const { play } = showGame(lesson, index, positions[0]!.frame.play!.solution);
  if (play?.kind !== "over" || !play.isWon)
    throw new UsageError(`the solution of step ${index + 1} does not win the game`);
  return positions;
};

const sourceBeside = (path: string) => (file: string) => {
  const full = resolve(dirname(path), file);
  const stats = statSync(full, { throwIfNoEntry: false });
  if (stats?.isFile() !== true || stats.size > sourceBytesMax)
    throw new UsageError(
      `a handler names ${file}, which is not a file of at most 1 MB: write its path from the lesson's folder`,
    );
  try {
    return decodeText(readFileSync(full)).replaceAll("\r\n", "\n");
  } catch (thrown) {
    throw new UsageError(`a handler names ${file}, which cannot be read: ${(thrown as Error).message}`);
  }
};

/** Turns whatever `work` throws into a usage error that names the file, and the line if its code threw. */
const inFile = <Result>(path: string, work: () => Result): Result => {
  try {
    return work();
  } catch (thrown) {
    if (thrown instanceof UsageError) throw usage(`${path}: ${thrown.message.replace(/\.$/, "")}.`);
    const { message = String(thrown), stack = "" } = Object(thrown) as Partial<Error>;
    const line = stack.split("\n").find((one) => one.includes(dirname(resolve(path))) && !one.includes("node_modules"));
    throw usage(`${path}: the code of the lesson throws: ${message}${line === undefined ? "" : ` (${line.trim()})`}.`);
  }
};

const checkedPlayground = (lesson: Lesson, path: string): ShownPlayground =>
  inFile(path, () => {
    const venue = playgroundOf(lesson)!;
    checkPlayground(venue);
    return shownPlayground(venue);
  });

/**
 * A fault in a playground that the lecturer wrote refuses the lesson. Any other obstacle only removes the playground,
 * because the lesson's steps still work.
 */
const playgroundFor = async (
  lesson: Lesson,
  path: string,
): Promise<{ readonly playground?: ShownPlayground; readonly module?: LessonModule }> => {
  if (lesson.playground === false) return {};
  const written = lesson.playground && checkedPlayground(lesson, path);
  try {
    return { playground: written ?? checkedPlayground(lesson, path), module: await compileLessonFile(path) };
  } catch (thrown) {
    const cause = (thrown as Error).message;
    complain(
      `The lesson "${lesson.id}" is shown without a playground. ${cause} To accept that, set playground: false.`,
    );
    return {};
  }
};

const isLesson = (value: unknown): value is Lesson =>
  typeof value === "object" && value !== null && ("runs" in value || ("problem" in value && "scenario" in value));

const loadLesson = async (
  lesson: Lesson,
  path: string,
): Promise<readonly [Omit<OwnLesson, "exercises">, LessonModule | undefined]> => {
  const steps = inFile(path, () => showSteps(lesson, sourceBeside(path)));
  const unknown = steps.terms.find((term) => entryOf(term) === undefined);
  if (unknown !== undefined)
    throw usage(`${path}: the glossary has no term "${unknown}": correct it, or move it to keywords.`);
  const positions = inFile(path, () =>
    steps.frames.flatMap(({ play }, index) => (play === undefined ? [] : positionsOf(lesson, index))),
  );
  const { playground, module } = await playgroundFor(lesson, path);
  const outline = { ...outlineOf(lesson), goals: playground?.goals.map(({ id }) => id) ?? [] };
  return [{ ...steps, playground, module: module?.path, positions, outline, text: textOf(lesson) }, module];
};

/** A lecturer's lessons, the code of their playgrounds by its path, and the lecturer's exercises. */
export interface OwnCourse {
  readonly lessons: readonly OwnLesson[];
  readonly modules: ReadonlyMap<string, string>;
  readonly exercises: readonly OwnExercise[];
}

/** Loads and runs the lessons that some files export. Throws a usage error if one is broken. */
export const ownCourse = async (
  paths: readonly string[],
  exercises: readonly OwnExercise[] = [],
): Promise<OwnCourse> => {
  const shown: OwnLesson[] = [];
  const modules = new Map<string, string>();
  for (const path of new Set(paths)) {
    if (!isModulePath(path))
      throw usage(`${path} is not a module: give the path of a .ts or .js file that exports a lesson.`);
    const { exports } = await importUserFile(resolve(path), path);
    const found = new Set(Object.values(exports).filter(isLesson));
    if (found.size === 0) throw usage(`${path} exports no lesson: see docs/learn/writing-a-lesson.md for an example.`);
    for (const lesson of found) {
      if ([...lessons, ...shown].some(({ id }) => id === lesson.id))
        throw usage(`${path}: there is already a lesson "${lesson.id}". Give this one another id.`);
      const [own, module] = await loadLesson(lesson, path);
      const taught = exercises.map(({ exercise }) => exercise).filter((one) => one.lesson === own.id);
      shown.push({ ...own, exercises: taught.map(({ name, title }) => ({ name, title })) });
      if (module !== undefined) modules.set(module.path, module.code);
    }
  }
  return { lessons: shown.toSorted((one, other) => one.number - other.number), modules, exercises };
};
