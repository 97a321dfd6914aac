import { type HandInFolder, resolveImport } from "../../../course/lab/exercises/hand-in-imports.ts";
import type { Exercise } from "../../../course/textbook/exercise.setup.ts";

/** What the workspace needs to know of an exercise. */
export interface Assignment {
  readonly name: string;
  /** The text of the starting file. */
  readonly starter: string;
  /** The names of the stacks that a hand-in exports. */
  readonly roles: readonly string[];
  /** The specifiers that a hand-in may import, besides "quorate" and the student's files. */
  readonly mayImport: readonly string[];
}

/** Texts by the names of their files. */
export interface Files {
  readonly [name: string]: string;
}

export type Compiled =
  | {
      readonly kind: "compiled";
      /** An expression for the hand-in's `TopLevel`. Every loop body calls the free name `$loop`. */
      readonly code: string;
      /** For each line of `code`, its place in the source, such as `raft.ts:12`. */
      readonly sourceLines: readonly (string | null)[];
      /** The files that were linked. */
      readonly files: Files;
      /** The specifiers of `mayImport` that they import. */
      readonly supplied: readonly string[];
    }
  | { readonly kind: "refused"; readonly sentence: string; readonly place?: string };

export const mainFileOf = ({ name }: Pick<Assignment, "name">): string => `${name}.ts`;

export const folderOf = (assignment: Assignment, files: Files): HandInFolder => ({
  main: mainFileOf(assignment),
  textOf: (name) => files[name],
});

/** As much of the exercise as the compiler needs. */
export const rulesOf = ({ name, roles, mayImport }: Assignment): Pick<Exercise, "name" | "roles" | "mayImport"> => ({
  name,
  roles,
  mayImport: Object.fromEntries(mayImport.map((supplied) => [supplied, {}])),
});

/** Comments and strings match too, so that an import inside them is skipped. */
const importPattern =
  /\/\/[^\n]*|\/\*.*?(?:\*\/|$)|\b(?:from|import|require)[\s(]*["'](\.[^"'\n]*)["']|"[^"\n]*"|'[^'\n]*'/gs;

/** The exercise's file and all that it imports, even for types only. Syntax errors don't hide an import. */
export const handInNames = (assignment: Assignment, files: Files): readonly string[] => {
  const folder = folderOf(assignment, files);
  const rules = rulesOf(assignment);
  const names = new Set([folder.main]);
  for (const name of names)
    for (const [, specifier] of files[name]!.matchAll(importPattern)) {
      const found = specifier === undefined ? undefined : resolveImport(specifier, name, folder, rules);
      if (found?.kind === "file") names.add(found.name);
    }
  return [...names];
};
