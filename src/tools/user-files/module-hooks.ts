// Module hooks that add the features of tsx. Node itself links and runs a user's modules, so each module has one
// instance, whether it is imported or required.

import type { LoadHookSync, ResolveFnOutput, ResolveHookSync } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isLibraryName, isUsersFile, libraryPath } from "./library-imports.ts";
import { isInPackage, needsCompiler } from "./module-path.ts";
import { importedNames, isScript, withNames } from "./named-imports.ts";
import { Project } from "./project.ts";
import { type ModuleGraph, possibleTypes, withTypes } from "./reexported-types.ts";

/** Resolves an import by Node's own rules. */
type NodeResolver = (specifier: string, parentURL: string | undefined) => ResolveFnOutput;

/** The files that this thread has compiled. */
export const project: Project = new Project();

/** The files that this thread has imported, in that order. */
export const importedFiles: string[] = [];

const pathOf = (url = ""): string => (url.startsWith("file:") ? fileURLToPath(url) : "");

/** The file that a `paths` alias of tsconfig.json names, if it hides a package of the same name. tsx prefers it too. */
const aliasOf = (specifier: string, importer: string, found: string): string | undefined => {
  if (project.compiledSoFar(importer) === undefined || !isInPackage(found)) return undefined;
  const alias = project.resolve(specifier, importer, "import-statement");
  return alias === undefined || isInPackage(alias) ? undefined : alias;
};

const locate = (specifier: string, parentURL: string | undefined, byNode: NodeResolver): ResolveFnOutput => {
  const importer = pathOf(parentURL);
  const at = (path: string): ResolveFnOutput => byNode(pathToFileURL(path).href, parentURL);
  if (isLibraryName(specifier)) return at(libraryPath(specifier, "")!);
  try {
    const found = byNode(specifier, parentURL);
    const alias = aliasOf(specifier, importer, pathOf(found.url));
    return alias === undefined ? found : at(alias);
  } catch (thrown) {
    const path = importer === "" ? undefined : project.resolve(specifier, importer, "import-statement");
    if (path === undefined) throw thrown;
    return at(path);
  }
};

const isCommonJs = (path: string): boolean =>
  needsCompiler(path) ? project.compile(path).format === "commonjs" : isScript(path);

const graphOf = (byNode: NodeResolver): ModuleGraph => ({
  sourceOf(url) {
    const module = needsCompiler(pathOf(url)) ? project.compile(pathOf(url)) : undefined;
    return module?.format === "module" ? module.source : undefined;
  },
  resolve: (specifier, parentURL) => locate(specifier, parentURL, byNode).url,
});

const resolveImport = (specifier: string, parentURL: string | undefined, byNode: NodeResolver): ResolveFnOutput => {
  const importer = project.compiledSoFar(pathOf(parentURL));
  const found = locate(specifier, parentURL, byNode);
  const path = pathOf(found.url);
  const isJson = path.endsWith(".json");
  const names = importer === undefined ? [] : importedNames(importer.source, specifier);
  const types = possibleTypes(pathOf(parentURL), importer?.source ?? "", names);
  if (names.length > 0 && (isJson || isCommonJs(path)))
    return { url: withNames(found.url, names, types), importAttributes: {} };
  const typed = withTypes(found.url, types, graphOf(byNode));
  if (typed !== undefined) return { url: typed };
  return isJson ? { ...found, importAttributes: { type: "json" } } : found;
};

const resolveRequire = (specifier: string, parentURL: string | undefined, byNode: NodeResolver): ResolveFnOutput => {
  const importer = pathOf(parentURL);
  if (importer === "" || !(isUsersFile(importer) || needsCompiler(importer))) return byNode(specifier, parentURL);
  if (isLibraryName(specifier)) return { url: pathToFileURL(libraryPath(specifier, "")!).href };
  try {
    return byNode(specifier, parentURL);
  } catch (thrown) {
    const path = project.resolve(specifier, importer, "require-call");
    if (path === undefined) throw thrown;
    return { url: pathToFileURL(path).href };
  }
};

/** Gets Node's resolver in the next call of the hook. */
let borrower: ((byNode: NodeResolver) => void) | undefined;

/** Resolves as Node does, and as TypeScript does where Node finds nothing. */
export const resolve: ResolveHookSync = (specifier, context, next) => {
  // Copy the fields, since `next` overwrites them with those that it gets.
  const { conditions, importAttributes, parentURL } = context;
  const byNode: NodeResolver = (name, parent) => next(name, { conditions, importAttributes, parentURL: parent });
  const waiting = borrower;
  borrower = undefined;
  waiting?.(byNode);
  const resolveAs = conditions.includes("require") ? resolveRequire : resolveImport;
  return { ...resolveAs(specifier, parentURL, byNode), shortCircuit: true };
};

/** Compiles TypeScript, JSX, and files that have ES module syntax although their package.json declares CommonJS. */
export const load: LoadHookSync = (url, context, next) => {
  const path = pathOf(url);
  if (path === "") return next(url, context);
  if (!context.conditions.includes("require")) importedFiles.push(path);
  const isMislabelled = context.format === "commonjs" && path.endsWith(".js") && !isInPackage(path) && !isScript(path);
  return needsCompiler(path) || isMislabelled ? { ...project.compile(path), shortCircuit: true } : next(url, context);
};

/** Only a hook can ask Node to resolve an import of another file, so this runs `use` inside of one. */
const withNodeResolver = (use: (byNode: NodeResolver) => ResolveFnOutput): string => {
  let url = "";
  let failure: unknown;
  borrower = (byNode) => {
    try {
      ({ url } = use(byNode));
    } catch (thrown) {
      // `import.meta.resolve` would swallow the error for a missing file.
      failure = thrown;
    }
  };
  import.meta.resolve("node:module");
  if (url === "") throw failure;
  return url;
};

/** The URL that an import in a file names. Needs the registered hooks. */
export const urlOfImport = (specifier: string, importer: string): string =>
  withNodeResolver((byNode) => locate(specifier, pathToFileURL(importer).href, byNode));

/** Like `urlOfImport`, but by Node's rules alone. */
export const urlOfImportInNode = (specifier: string, importer: string): string =>
  withNodeResolver((byNode) => byNode(specifier, pathToFileURL(importer).href));
