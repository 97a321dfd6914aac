// A program can load files that its literal imports don't show, as with `require(name)`. Any file of its project may
// then be one of them.
import { readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { compileFile } from "./compile-module.ts";
import { isUsersFile } from "./library-imports.ts";
import { literalFiles } from "./literal-imports.ts";
import { packageFolderOf } from "./module-format.ts";
import { needsCompiler } from "./module-path.ts";

export const projectFilesMax = 1_000;
export const projectFoldersMax = 10_000;

/** A call whose file is known, or a use of `require` that loads nothing. Only text has a word after `require`. */
const harmlessUse =
  /(?<!\w\.)\b(?:require|import)\s*\(\s*(["'`])[^"'`$\n]+\1\s*[,)]|\btypeof require\b|\brequire(?: \w|\.(?:main|resolve|cache)\b)/g;
const loader = /\b(?:require|createRequire|_load|eval)\b|\bimport\s*\(/;

const namesLoader = (code: string): boolean => loader.test(code.replace(harmlessUse, " "));

/** A wrong "yes" only makes more files count. */
const mayLoadUnseen = (path: string): boolean => {
  if (path.endsWith(".node")) return false;
  try {
    // The compiler removes comments and types. It takes milliseconds, and packages have hundreds of files.
    if (!needsCompiler(path) && !namesLoader(readFileSync(path, "utf8"))) return false;
    return namesLoader(compileFile(path, { minifyWhitespace: true, legalComments: "none" }));
  } catch {
    return true;
  }
};

/** The folders above a file's own that its strings name, such as `../shared` in `../shared/${name}.ts`. */
const foldersNamedIn = (path: string): readonly string[] =>
  [...readFileSync(path, "utf8").matchAll(/(?<=["'`])\.\.\/(?:[^"'`$\n]*\/)?/g)].map(([name]) =>
    resolve(dirname(path), name),
  );

const isTypeScript = (path: string): boolean => needsCompiler(path) && !/\.d\.[cm]?ts$/.test(path);

/** The real paths of the folders and of the TypeScript files in a folder. What can't be read can't be loaded. */
const entriesOf = (folder: string): { readonly folders: readonly string[]; readonly files: readonly string[] } => {
  const folders: string[] = [];
  const files: string[] = [];
  try {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name);
      const target = entry.isSymbolicLink() ? statSync(path, { throwIfNoEntry: false }) : entry;
      if (target?.isDirectory() && !["node_modules", ".git"].includes(entry.name)) folders.push(realpathSync(path));
      else if (target?.isFile() && isTypeScript(path)) files.push(realpathSync(path));
    }
  } catch {
    // Keep the entries so far.
  }
  return { folders, files };
};

const typeScriptBelow = (roots: readonly string[]): readonly string[] | null => {
  const folders = new Set(roots);
  const files = new Set<string>();
  for (const folder of folders) {
    const entries = entriesOf(folder);
    for (const inner of entries.folders) folders.add(inner);
    for (const file of entries.files) files.add(file);
    if (files.size > projectFilesMax || folders.size > projectFoldersMax) return null;
  }
  return [...files].sort();
};

export interface HiddenLoads {
  /** A file that can load others without naming them. */
  readonly loader: string;
  /** The TypeScript files of the program's projects; null if they exceed the limits. */
  readonly candidates: readonly string[] | null;
}

/** What a program with these files may load besides its literal imports. Undefined if it has only such imports. */
export const hiddenLoadsOf = (files: readonly string[]): HiddenLoads | undefined => {
  const own = files.filter(isUsersFile);
  const ownLoaders = own.filter(mayLoadUnseen);
  const first = ownLoaders[0] ?? literalFiles(files, () => true).find(mayLoadUnseen);
  if (first === undefined) return undefined;
  const projects = own.map((file) => packageFolderOf(dirname(file)) ?? dirname(file));
  return { loader: first, candidates: typeScriptBelow([...projects, ...ownLoaders.flatMap(foldersNamedIn)]) };
};
