// Turns a user's scenario file into modules that a browser can import. None of its code runs in this process.
import { readFileSync, statSync } from "node:fs";
import nodeModule, { createRequire, SourceMap } from "node:module";
import { basename, dirname, resolve } from "node:path";
import { missing, usage } from "./cli-error.ts";
import { findTsx } from "./search/import-user-file.ts";
import { sourceHash } from "./search/source-hash.ts";

/** A scenario file and its imports as JavaScript. */
export interface CompiledFile {
  /** For the page: the argument, its id in replay strings, its first module, and the chosen export. */
  readonly description: {
    readonly path: string;
    readonly id: string;
    readonly url: string;
    readonly name: string | undefined;
    readonly sourceLines: { readonly [url: string]: readonly number[] };
  };
  /** Code by its path on the server. */
  readonly modules: ReadonlyMap<string, string>;
}

const filesMax = 1_000;
const pureEntry = /^quorate(?:\/(model|protocols|check|simulate|explore|machines|scenarios|trace))?$/;
const importDeclaration = /((?:^|;)[ \t]*(?:(?:import|export)\b[^"'`;()=]*?\bfrom|import)\s*)["']([^"'\n]+)["']/gm;

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

const { stripTypeScriptTypes } = nodeModule as { readonly stripTypeScriptTypes?: (source: string) => string };

interface JavaScript {
  readonly code: string;
  /** Its source map, unless it has the lines of the source. */
  readonly map?: string;
}

const sourceLinesOf = ({ code, map }: JavaScript): readonly number[] => {
  if (map === undefined) return [];
  const sourceMap = new SourceMap(JSON.parse(map));
  return code.split("\n").map((text, line) => {
    const entry = sourceMap.findEntry(line, text.length - text.trimStart().length);
    return ("originalLine" in entry ? entry.originalLine : line) + 1;
  });
};

const compilerFor = (path: string): ((source: string) => JavaScript) => {
  if (!/\.m?ts$/.test(path)) return (code) => ({ code });
  if (stripTypeScriptTypes !== undefined) return (source) => ({ code: stripTypeScriptTypes(source) });
  const tsx = findTsx(path);
  if (tsx === undefined)
    throw missing(
      `Node ${process.versions.node} does not read TypeScript: run \`npm install --save-dev tsx\`, or use Node 22.18 or newer.`,
    );
  const esbuild = createRequire(tsx)("esbuild") as {
    transformSync(source: string, options: object): JavaScript;
  };
  return (source) =>
    esbuild.transformSync(source, {
      loader: "ts",
      target: "es2023",
      sourcefile: basename(path),
      logLevel: "silent",
      sourcemap: true,
    });
};

const javaScriptOf = (path: string): JavaScript => {
  const compile = compilerFor(path);
  try {
    return compile(readFileSync(path, "utf8").replace(/^\uFEFF/, ""));
  } catch (thrown) {
    throw usage(`${basename(path)} cannot be loaded: ${(thrown as Error).message.replaceAll("\n", " ")}`);
  }
};

/** Compiles `FILE.ts` or `FILE.ts#NAME`. Throws a usage error if it cannot run in a browser. */
export const compileScenarioFile = (argument: string): CompiledFile => {
  const [path = "", name] = argument.split("#", 2);
  if (!isFile(path)) throw usage(`there is no file ${path}: give the path of a .ts file that exports a scenario.`);
  const files = [resolve(path)];
  const hash = sourceHash(files[0]!);
  const urlOf = (file: string): string => `/file/${hash}/${files.indexOf(file)}/${encodeURIComponent(basename(file))}`;
  const link = (specifier: string, importer: string): string => {
    const entry = pureEntry.exec(specifier);
    if (entry !== null) return `/entries/${entry[1] ?? "quorate"}.js`;
    const what = `${basename(importer)} imports "${specifier}"`;
    if (!/^\.{1,2}\/.*\.m?[jt]s$/.test(specifier))
      throw usage(
        `${what}, but the studio only loads the pure entries of quorate and your own .ts and .js files. Open a trace instead: \`quorate run ${argument} --trace FILE\`.`,
      );
    const file = resolve(dirname(importer), specifier);
    if (!isFile(file)) throw usage(`${what}, but there is no such file.`);
    if (!files.includes(file) && files.push(file) > filesMax)
      throw usage(`${path} imports more than ${filesMax} files.`);
    return urlOf(file);
  };
  const modules = new Map<string, string>();
  const sourceLines: { [url: string]: readonly number[] } = {};
  for (const file of files) {
    const compiled = javaScriptOf(file);
    sourceLines[urlOf(file)] = sourceLinesOf(compiled);
    const code = compiled.code.replace(
      importDeclaration,
      (_all, head, specifier) => `${head}"${link(specifier, file)}"`,
    );
    modules.set(urlOf(file), code);
  }
  return { description: { path: argument, id: `file:${hash}`, url: urlOf(files[0]!), name, sourceLines }, modules };
};
