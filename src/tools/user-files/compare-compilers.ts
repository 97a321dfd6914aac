/*
 * A reader of stored data. A log without the mark of the one compiler was applied by a state machine that was compiled
 * differently: without tsconfig.json, except for `experimentalDecorators`; with its unused imports, if Node could
 * resolve them; and with packages before the aliases of `paths`. Under `--no-strip-types` it had no unused imports,
 * CommonJS in a .ts file was strict, and shadowing names were numbered.
 */
import type { BuildOptions, TsconfigRaw } from "esbuild";
import { compileFile } from "./compile-module.ts";
import { withSyncEsbuild } from "./esbuild-service.ts";
import { type HiddenLoads, hiddenLoadsOf, projectFilesMax, projectFoldersMax } from "./hidden-loads.ts";
import { tsconfigFaultOf } from "./incomplete-tsconfig.ts";
import { isUsersFile } from "./library-imports.ts";
import { type LocatedImport, located, targetsOf } from "./literal-imports.ts";
import { isDeclaredModule, staticImports } from "./module-format.ts";
import { importedFiles, project, urlOfImportInNode } from "./module-hooks.ts";
import { isInPackage, needsCompiler } from "./module-path.ts";

type CompilerOptions = NonNullable<TsconfigRaw["compilerOptions"]>;
type Side = (typeof sides)[number];

/** The static imports of a file under both compilers, and the edits that its other code needs. */
type ComparedFile = { readonly [side in Side]: readonly LocatedImport[] } & { readonly edits: readonly string[] };

const sides = ["before", "now"] as const;
const stripsTypes = Boolean(process.features.typescript);
const strictDirective = /^"use strict";\n/m;

/** The settings of tsconfig.json that change only which imports are kept. */
const importSettings: readonly CompilerOptions[] = [
  {},
  { verbatimModuleSyntax: true },
  { preserveValueImports: true },
  { importsNotUsedAsValues: "preserve" },
  { preserveValueImports: true, importsNotUsedAsValues: "preserve" },
];

const compileWith = (path: string, compilerOptions: CompilerOptions, options: BuildOptions = {}): string =>
  compileFile(path, { tsconfigRaw: { compilerOptions }, ...options });

const specifiersIn = (code: string): readonly string[] => [...new Set(staticImports(code).map(({ n }) => n!))];

const fieldEdits = (path: string, code: string, settings: CompilerOptions): readonly string[] => {
  const sloppy = (text: string): string => text.replace(strictDirective, "");
  const isSame = (imports: CompilerOptions) => sloppy(compileWith(path, { ...settings, ...imports })) === sloppy(code);
  if (!/\bclass\b/.test(code) || importSettings.some(isSame)) return [];
  return [`${path} has class fields: set "useDefineForClassFields": true in the compilerOptions of its tsconfig.json.`];
};

const strictEdits = (path: string, code: string, before: string): readonly string[] => {
  if (project.compile(path).format === "module" || isDeclaredModule(path) || before === "") return [];
  const wasStrict = strictDirective.test(before) || (!stripsTypes && path.endsWith(".ts"));
  if (wasStrict === strictDirective.test(code)) return [];
  if (wasStrict) return [`${path} ran in strict mode: begin it with \`"use strict";\`.`];
  return [`${path} did not run in strict mode: set "alwaysStrict": false in the compilerOptions of its tsconfig.json.`];
};

const nameEdits = (path: string, before: string): readonly string[] =>
  [...before.matchAll(/\b(class|function)\*? ([\w$]+?)(\d+)\b/g)]
    .filter(([, , name, number]) =>
      [`this, "${name}")`, `${name}${number}, "${name}")`].some((end) => before.includes(`__name(${end}`)),
    )
    .map(
      ([, kind, name, number]) => `${path} has a ${kind} ${name} that shadows a name: rename it to ${name}${number}.`,
    );

const aliasEdits = (path: string): readonly string[] =>
  project.importsOf(path).flatMap(({ specifier, kind }) => {
    const [before] = kind === "require-call" ? [] : located([specifier], path, urlOfImportInNode);
    const [now] = before !== undefined && isInPackage(before.path) ? located([specifier], path) : [];
    if (now === undefined || now.path === before!.path) return [];
    return `${path} got the package "${specifier}", not ${now.path}: remove that alias ("paths" or "baseUrl") from its tsconfig.json.`;
  });

/** Both compilers obey tsconfig.json in a file with JSX, so an edit of the settings would change such a file. */
const jsxEdits = (paths: readonly string[], edits: readonly string[]): readonly string[] => {
  const [first, ...others] = paths.filter((path) => /\.[jt]sx$/.test(path));
  if (first === undefined || !edits.some((edit) => edit.endsWith("its tsconfig.json."))) return [];
  const files = others.length === 0 ? first : `${first} and the other .tsx and .jsx files`;
  return [
    `First move ${files} to a folder with a copy of the tsconfig.json that applies to each today, and mend the imports. Such files already obey it, so the following edits would change them, and no later start could tell.`,
  ];
};

const compareTypeScript = (path: string): ComparedFile => {
  const code = compileFile(path, {});
  const experimentalDecorators = /^var __decorateClass = /m.test(code);
  const before = compileWith(path, { experimentalDecorators });
  const used = specifiersIn(before);
  const ranUnused = stripsTypes && !experimentalDecorators && project.compile(path).format === "module";
  const written = ranUnused ? specifiersIn(compileWith(path, { verbatimModuleSyntax: true })) : used;
  const first = `${written}` === `${used}` ? [] : located(written, path, urlOfImportInNode);
  const rest = used.filter((name) => !first.some(({ specifier }) => specifier === name));
  return {
    before: [...first, ...located(rest, path)],
    now: located(specifiersIn(code), path),
    edits: [
      ...fieldEdits(path, code, { experimentalDecorators }),
      ...strictEdits(path, code, before),
      ...(stripsTypes ? [] : nameEdits(path, before)),
      ...aliasEdits(path),
    ],
  };
};

const isFollowed = (path: string): boolean => isUsersFile(path) || needsCompiler(path);

/** The files of a `require` or `import()`, which may run later, in a command. */
const lateImportsOf = (path: string): readonly string[] =>
  (isFollowed(path) ? project.importsOf(path) : []).flatMap((one) =>
    one.kind === "import-statement" ? [] : targetsOf(one, path),
  );

const compareFile = (path: string): ComparedFile => {
  const written = isFollowed(path) ? project.importsOf(path).filter(({ kind }) => kind === "import-statement") : [];
  const specifiers = written.map(({ specifier }) => specifier);
  const imports = located(specifiers, path);
  // A file that does not compile has never run.
  if (/\.[cm]?ts$/.test(path) && project.compiledSoFar(path) !== undefined) return compareTypeScript(path);
  return { before: imports, now: imports, edits: isFollowed(path) ? aliasEdits(path) : [] };
};

/**
 * Whether the top level of a file may do more than declare things. What it imports does not count. Node runs all code,
 * so claims such as `@__PURE__` or `"sideEffects": false` count for nothing.
 */
const hasEffects = (path: string): boolean => {
  if (!isFollowed(path)) return true;
  try {
    // In this format, the exports are one list at the end. Without it, esbuild drops all that only declares something.
    const plain = { format: "esm", keepNames: false, ignoreAnnotations: true, jsxSideEffects: true } as const;
    const code = compileFile(path, { ...plain, legalComments: "none" }).replace(/^export \{[^}]*\};$/m, "");
    const own = staticImports(code).reduceRight((text, { ss, se }) => text.slice(0, ss) + text.slice(se), code);
    // In a cycle, `typeof` can tell whether an imported file has run. Unlike it, `void` counts as reading the name.
    const reading = own.replaceAll(/\btypeof\b/g, "void");
    // The only annotations that are left are those that esbuild has proved itself, as for an enum.
    const options = { format: "iife", treeShaking: true, minify: true, legalComments: "none" } as const;
    const shaken = withSyncEsbuild(({ transformSync }) => transformSync(reading, options)).code;
    return shaken.replace('"use strict";', "").trim() !== "(()=>{})();";
  } catch {
    return true;
  }
};

class Comparison {
  readonly files = new Map<string, ComparedFile>();
  readonly #effects = new Map<string, boolean>();
  readonly #cyclic = new Map<string, boolean>();
  readonly #roots = new Set<string>();
  #runsAlike = true;

  /** Compares what a load of this file runs, at once or later. */
  add(root: string): void {
    const roots = new Set([root]);
    for (const next of roots) {
      if (this.#roots.has(next)) continue;
      this.#roots.add(next);
      const before = this.#order(next, "before");
      const now = this.#order(next, "now");
      this.#runsAlike &&= `${before}` === `${now}` || `${this.#withEffects(before)}` === `${this.#withEffects(now)}`;
      for (const path of [...new Set([...before, ...now])].flatMap(lateImportsOf)) roots.add(path);
    }
  }

  edits(): readonly string[] {
    const all = [...this.files].flatMap(([path, { edits }]) => [
      tsconfigFaultOf(path) ?? [],
      edits,
      this.#runsAlike ? [] : this.#importEdits(path),
    ]);
    const edits = [...new Set(all.flat())];
    return [...jsxEdits([...this.files.keys()], edits), ...edits];
  }

  /** The files in the order in which an import of `root` runs them. */
  #order(root: string, side: Side, seen = new Set<string>()): readonly string[] {
    if (seen.has(root)) return [];
    seen.add(root);
    return [...this.#compared(root)[side].flatMap(({ path }) => this.#order(path, side, seen)), root];
  }

  /** The edits that give a file the imports that it had, in their order. */
  #importEdits(path: string): readonly string[] {
    const file = this.files.get(path)!;
    const names = (imports: readonly LocatedImport[]): readonly string[] =>
      imports.map(({ specifier }) => JSON.stringify(specifier));
    const mattering = (side: Side): readonly string[] =>
      names(file[side].filter((one) => this.#withEffects(this.#order(one.path, side)).length > 0));
    const before = mattering("before");
    const now = mattering("now");
    const edits = now
      .filter((name) => !names(file.before).includes(name))
      .map((name) => `${path} did not run its unused import of ${name}: delete it, or write \`import type\`.`);
    if (`${before}` === `${now.filter((name) => before.includes(name))}`) return edits;
    const lines = before.map((name) => `import ${name};`).join(" ");
    return [...edits, `${path} ran unused imports too, or had another order: begin it with \`${lines}\`.`];
  }

  /** The files whose position in the order can matter. */
  #withEffects(paths: readonly string[]): readonly string[] {
    return paths.filter((path) => this.#hasEffects(path) || this.#mayBeReadEarly(path));
  }

  #hasEffects(path: string): boolean {
    return this.#effects.getOrInsertComputed(path, hasEffects);
  }

  /** In a cycle, a file may read the declarations of another one before that has run. */
  #mayBeReadEarly(path: string): boolean {
    return this.#cyclic.getOrInsertComputed(path, () =>
      sides.some((side) => {
        const reached = this.#reachedFrom(path, side);
        return reached.has(path) && reached.values().some((other) => this.#hasEffects(other));
      }),
    );
  }

  #reachedFrom(root: string, side: Side): ReadonlySet<string> {
    const importsOf = (path: string): readonly string[] => this.#compared(path)[side].map((one) => one.path);
    const reached = new Set(importsOf(root));
    for (const path of reached) for (const imported of importsOf(path)) reached.add(imported);
    return reached;
  }

  #compared(path: string): ComparedFile {
    return this.files.getOrInsertComputed(path, compareFile);
  }
}

const editForLargeProject = ({ loader }: HiddenLoads): string =>
  `${loader} can load any file, and the project has more than ${projectFilesMax} TypeScript files or ${projectFoldersMax} folders to compare: use only imports with literal paths, or move the state machine and its files to a folder with its own package.json.`;

/**
 * The edits after which a state machine behaves as it did under the other compiler. It needs none if the compilers'
 * outputs can't behave differently. Call it after its file was loaded, with its real path.
 */
export const editsForOlderLog = (file: string): readonly string[] => {
  // Only the loader knows the files that were imported by a computed path.
  const loaded = [file, ...importedFiles, ...project.compiledFiles].filter(isFollowed);
  const comparison = new Comparison();
  for (const path of loaded) if (!comparison.files.has(path)) comparison.add(path);
  const hidden = hiddenLoadsOf([...comparison.files.keys()]);
  if (hidden?.candidates === null) return [editForLargeProject(hidden)];
  // Each of these may be loaded on its own, also if another one imports it. The loaded files don't run again.
  for (const path of new Set(hidden?.candidates).difference(new Set(importedFiles))) comparison.add(path);
  return comparison.edits();
};
