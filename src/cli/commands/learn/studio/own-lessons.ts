// Runs a lecturer's lesson files. The page gets only their results, as data.
import { readFileSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { outlineOf } from "../../../../lab/course/lesson-outline.ts";
import { textOf } from "../../../../lab/course/lesson-text.ts";
import { lessons } from "../../../../lab/course/lessons.ts";
import { type OwnLesson, showGame, showLesson } from "../../../../lab/course/show-lesson.ts";
import type { Lesson } from "../../../../lesson/index.ts";
import { usage } from "../../../../runners/cli-error.ts";
import { importUserFile } from "../../../../runners/user-files/import-user-file.ts";
import { isModulePath } from "../../../../runners/user-files/module-path.ts";
import { UsageError } from "../../../../simulate/index.ts";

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
  return readFileSync(full, "utf8")
    .replace(/^\uFEFF/, "")
    .replaceAll("\r\n", "\n");
};

const shownOf = (lesson: Lesson, path: string): OwnLesson => {
  try {
    const shown = showLesson(lesson, sourceBeside(path));
    const positions = shown.frames.flatMap(({ play }, index) => (play === undefined ? [] : positionsOf(lesson, index)));
    return { ...shown, playground: undefined, positions, outline: outlineOf(lesson), text: textOf(lesson) };
  } catch (thrown) {
    if (thrown instanceof UsageError) throw usage(`${path}: ${thrown.message}.`);
    const { message = String(thrown), stack = "" } = Object(thrown) as Partial<Error>;
    const line = stack.split("\n").find((one) => one.includes(dirname(resolve(path))) && !one.includes("node_modules"));
    throw usage(`${path}: the code of the lesson throws: ${message}${line === undefined ? "" : ` (${line.trim()})`}.`);
  }
};

const isLesson = (value: unknown): value is Lesson =>
  typeof value === "object" && value !== null && ("runs" in value || ("problem" in value && "scenario" in value));

/** Loads and runs the lessons that some files export. Throws a usage error if one is broken. */
export const ownLessons = async (paths: readonly string[]): Promise<readonly OwnLesson[]> => {
  const shown: OwnLesson[] = [];
  for (const path of new Set(paths)) {
    if (!isModulePath(path))
      throw usage(`${path} is not a module: give the path of a .ts or .js file that exports a lesson.`);
    const { exports } = await importUserFile(resolve(path), path);
    const found = new Set(Object.values(exports).filter(isLesson));
    if (found.size === 0) throw usage(`${path} exports no lesson: see docs/learn/lessons.md for an example.`);
    for (const lesson of found) {
      if ([...lessons, ...shown].some(({ id }) => id === lesson.id))
        throw usage(`${path}: there is already a lesson "${lesson.id}". Give this one another id.`);
      shown.push(shownOf(lesson, path));
    }
  }
  return shown.toSorted((one, other) => one.number - other.number);
};
