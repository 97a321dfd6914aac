import { type HandInFolder, type HandInRules, resolveImport } from "../../../course/lab/exercises/hand-in-imports.ts";

/** What the workspace needs to know of an exercise. */
export interface Assignment extends HandInRules {
  /** The text of the starting file. */
  readonly starter: string;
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

/** Comments and strings match too, so that an import inside them is skipped. */
const importPattern =
  /\/\/[^\n]*|\/\*.*?(?:\*\/|$)|\b(?:from|import|require)[\s(]*["'](\.[^"'\n]*)["']|"[^"\n]*"|'[^'\n]*'/gs;

/** The exercise's file and all that it imports, even for types only. Syntax errors don't hide an import. */
export const handInNames = (assignment: Assignment, files: Files): readonly string[] => {
  const folder = folderOf(assignment, files);
  const names = new Set([folder.main]);
  for (const name of names)
    for (const [, specifier] of files[name]!.matchAll(importPattern)) {
      const found = specifier === undefined ? undefined : resolveImport(specifier, name, folder, assignment);
      if (found?.kind === "file") names.add(found.name);
    }
  return [...names];
};
