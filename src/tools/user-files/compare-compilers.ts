/*
 * A reader of stored data. A log from before the mark `hasOneCompiler` was applied by a state machine that was compiled
 * differently: without tsconfig.json, except for `experimentalDecorators`; with its unused imports, if Node could
 * resolve them; and with packages before the aliases of `paths`. Under `--no-strip-types` it had no unused imports,
 * CommonJS in a .ts file was strict, and shadowing names were numbered.
 */
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import type { BuildOptions, TsconfigRaw } from "esbuild";
import { compileFile } from "./compile-module.ts";
import { withSyncEsbuild } from "./esbuild-service.ts";
import { isUsersFile, libraryPath } from "./library-imports.ts";
import { isDeclaredModule, staticImports } from "./module-format.ts";
import { importedFiles, project, urlOfImport, urlOfImportInNode } from "./module-hooks.ts";
import { isInPackage, needsCompiler } from "./module-path.ts";
import { installedPackageOf, manifestOf } from "./package-sources.ts";

type CompilerOptions = NonNullable<TsconfigRaw["compilerOptions"]>;
type Side = "before" | "now";

interface Import {
  readonly specifier: string;
  readonly path: string;
}

/** The static imports of a file under both compilers, and the edits that its other code needs. */
type ComparedFile = { readonly [side in Side]: readonly Import[] } & { readonly edits: readonly string[] };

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

/** Leaves out what can't change a state: missing modules, JSON, and the modules of Node and of this package. */
const located = (specifiers: readonly string[], importer: string, urlOf = urlOfImport): readonly Import[] =>
  specifiers.flatMap((specifier) => {
    try {
      const path = fileURLToPath(urlOf(specifier, importer));
      return path.endsWith(".json") || libraryPath(path, "") !== undefined ? [] : { specifier, path };
    } catch {
      return [];
    }
  });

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

const specifiersOf = (path: string, isStatic: boolean): readonly string[] =>
  (isFollowed(path) ? project.importsOf(path) : [])
    .filter(({ kind }) => (kind === "import-statement") === isStatic)
    .map(({ specifier }) => specifier);

const compareFile = (path: string): ComparedFile => {
  const imports = located(specifiersOf(path, true), path);
  // A file that does not compile has never run.
  if (/\.[cm]?ts$/.test(path) && project.compiledSoFar(path) !== undefined) return compareTypeScript(path);
  return { before: imports, now: imports, edits: isFollowed(path) ? aliasEdits(path) : [] };
};

/** Whether the top level of a file may do more than declare things. What it imports does not count. */
const hasEffects = (path: string): boolean => {
  if (!isFollowed(path)) return Object(manifestOf(installedPackageOf(path) ?? dirname(path))).sideEffects !== false;
  try {
    // In this format, the exports are one list at the end. Without it, esbuild drops all that only declares something.
    const code = compileFile(path, { format: "esm", keepNames: false }).replace(/^export \{[^}]*\};$/m, "");
    const own = staticImports(code).reduceRight((text, { ss, se }) => text.slice(0, ss) + text.slice(se), code);
    const options = { format: "iife", treeShaking: true, minify: true, legalComments: "none" } as const;
    const shaken = withSyncEsbuild(({ transformSync }) => transformSync(own, options)).code;
    return shaken.replace('"use strict";', "").trim() !== "(()=>{})();";
  } catch {
    return true;
  }
};

class Comparison {
  readonly files = new Map<string, ComparedFile>();
  readonly #effects = new Map<string, boolean>();

  /** The files in the order in which an import of `root` runs them. */
  order(root: string, side: Side, seen = new Set<string>()): readonly string[] {
    if (seen.has(root)) return [];
    seen.add(root);
    if (!this.files.has(root)) this.files.set(root, compareFile(root));
    return [...this.files.get(root)![side].flatMap(({ path }) => this.order(path, side, seen)), root];
  }

  runsAlike(root: string): boolean {
    const before = this.order(root, "before");
    const now = this.order(root, "now");
    return `${before}` === `${now}` || `${this.#withEffects(before)}` === `${this.#withEffects(now)}`;
  }

  /** The edits that give a file the imports that it had, in their order. */
  importEdits(path: string): readonly string[] {
    const file = this.files.get(path)!;
    const names = (imports: readonly Import[]): readonly string[] =>
      imports.map(({ specifier }) => JSON.stringify(specifier));
    const mattering = (side: Side): readonly string[] =>
      names(file[side].filter((one) => this.#withEffects(this.order(one.path, side)).length > 0));
    const before = mattering("before");
    const now = mattering("now");
    const edits = now
      .filter((name) => !names(file.before).includes(name))
      .map((name) => `${path} did not run its unused import of ${name}: delete it, or write \`import type\`.`);
    if (`${before}` === `${now.filter((name) => before.includes(name))}`) return edits;
    const lines = before.map((name) => `import ${name};`).join(" ");
    return [...edits, `${path} ran unused imports too, or had another order: begin it with \`${lines}\`.`];
  }

  #withEffects(paths: readonly string[]): readonly string[] {
    for (const path of paths) if (!this.#effects.has(path)) this.#effects.set(path, hasEffects(path));
    return paths.filter((path) => this.#effects.get(path));
  }
}

/**
 * The edits after which a state machine behaves as it did under the other compiler. It needs none if the compilers'
 * outputs can't behave differently. Call it after its file was loaded, with its real path.
 */
export const editsForOlderLog = (file: string): readonly string[] => {
  const comparison = new Comparison();
  let runsAlike = true;
  // Only the loader knows the files that were imported by a computed path.
  for (const path of [file, ...importedFiles, ...project.compiledFiles].filter(isFollowed))
    if (!comparison.files.has(path)) runsAlike = comparison.runsAlike(path) && runsAlike;
  // A `require` or `import()` may run later, in a command. This loop also visits the files that it adds.
  for (const importer of comparison.files.keys())
    for (const { path } of located(specifiersOf(importer, false), importer))
      runsAlike = comparison.runsAlike(path) && runsAlike;
  return [...comparison.files].flatMap(([path, { edits }]) => [
    ...edits,
    ...(runsAlike ? [] : comparison.importEdits(path)),
  ]);
};
