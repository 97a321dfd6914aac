import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Exercise } from "../../src/course/textbook/exercise.setup.ts";

/** A solution with some of its text replaced. */
export interface Variation {
  /** What the student did. */
  readonly name: string;
  /** The file of the solution. */
  readonly of: string;
  /** Each first text must occur exactly once. */
  readonly replaces: readonly (readonly [string, string])[];
}

/** A typical mistake. */
export interface Mistake extends Variation {
  /** A test that catches it, and the property that this test names. */
  readonly test: string;
  readonly property: string;
}

/** What `NAME/cases.ts` exports as `cases`. */
export interface Cases {
  /** Files in the same folder. */
  readonly solutions: readonly string[];
  /** Correct solutions in an unusual style. */
  readonly styles?: readonly Variation[];
  readonly mistakes: readonly Mistake[];
}

export const casesOf = async ({ name }: Pick<Exercise, "name">): Promise<Cases> =>
  (await import(`./${name}/cases.ts`)).cases;

/** The solutions of all exercises, as `NAME/FILE`. */
export const solutionFiles = async (): Promise<readonly string[]> => {
  const folders = readdirSync(new URL(".", import.meta.url), { withFileTypes: true }).filter((one) =>
    one.isDirectory(),
  );
  const files = folders.map(async ({ name }) => (await casesOf({ name })).solutions.map((file) => `${name}/${file}`));
  return (await Promise.all(files)).flat().sort();
};

export const solutionText = (exercise: string, file: string): string =>
  readFileSync(new URL(`${exercise}/${file}`, import.meta.url), "utf8");

export const replaced = (source: string, replaces: Variation["replaces"]): string =>
  replaces.reduce((text, [before, after]) => {
    if (text.split(before).length !== 2) throw new Error(`this text must occur exactly once: ${before}`);
    return text.replace(before, () => after);
  }, source);

/** Writes a hand-in, and returns its path. */
export const writeHandIn = (folder: string, file: string, text: string): string => {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, file), text);
  return join(folder, file);
};
