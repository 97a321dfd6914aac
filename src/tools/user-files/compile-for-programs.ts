/*
 * Node evaluates an ES module once in a thread, but a simulated program is evaluated anew at each start. So each module
 * becomes the body of a function. A first pass of esbuild removes types, and leaves only plain imports and one list of
 * exports, which are then blanked out. A second pass, which knows the scopes, turns each use of an imported name into
 * a read of the other module. That keeps bindings live.
 */
import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { type ImportSpecifier, parse } from "es-module-lexer/minimal";
import type { TransformOptions, TransformResult } from "esbuild";
import { builtMapOf, inlineMapComment, mapComment } from "./built-map.ts";
import { withSyncEsbuild } from "./esbuild-service.ts";
import { checkTsconfig } from "./incomplete-tsconfig.ts";
import { isUsersFile } from "./library-imports.ts";
import { packageType } from "./module-format.ts";
import { project } from "./module-hooks.ts";
import { needsCompiler } from "./module-path.ts";
import { isScript } from "./named-imports.ts";

/** An `import` statement, or an `export * from`. The module's code reads its namespace as `$import0$`, and so on. */
export interface ModuleRequest {
  readonly specifier: string;
  readonly names: readonly string[];
  readonly isStar: boolean;
}

/** A file of a program. Its code calls `$load$` in place of `import()`. */
export type ProgramFile = {
  readonly code: string;
  /** Leads from the code to the file. */
  readonly map?: string | undefined;
  /** For the output of a build, leads from the code to the build's sources, since debuggers follow only one map. */
  readonly debuggerMap?: string | undefined;
} & (
  | { readonly kind: "commonjs" }
  /**
   * Its code has `$meta$` for `import.meta`, and a function `$exports$` that returns a getter for each export. Its first
   * line is free for the head of a function.
   */
  | { readonly kind: "module"; readonly requests: readonly ModuleRequest[]; readonly awaits: boolean }
);

const inlineMap = /(?:^|\n)\/\/# sourceMappingURL=data:[^,]*,(.*)\n?$/;

const transform = (code: string, options: TransformOptions): TransformResult =>
  withSyncEsbuild(({ transformSync }) => transformSync(code, { charset: "utf8", logLevel: "silent", ...options }));

/** Replaces parts of the code, and moves nothing else, so that its source map stays valid. */
const overwritten = (code: string, parts: readonly (readonly [from: number, to: number, text?: string])[]): string => {
  let result = "";
  let end = 0;
  for (const [from, to, text = ""] of parts.toSorted(([one], [other]) => one - other)) {
    result += code.slice(end, from) + text + code.slice(from + text.length, to).replace(/[^\n]/g, " ");
    end = to;
  }
  return result + code.slice(end);
};

const dynamicImports = (imports: readonly ImportSpecifier[]): readonly (readonly [number, number, string])[] =>
  imports.flatMap(({ d, ss }) => (d >= 0 ? [[ss, ss + "import".length, "$load$"] as const] : []));

const asCommonJs = (source: string): ProgramFile => ({
  kind: "commonjs",
  code: /\bimport\s*[(/]/.test(source) ? overwritten(source, dynamicImports(parse(source)[0])) : source,
});

/** The names that esbuild's form of an import statement binds: the local one, and the exported one or `*`. */
const bindingsIn = (head: string): readonly (readonly [local: string, exported: string])[] => {
  const [, main] = /^import ([^\s,{*"']+)/.exec(head) ?? [];
  const [, all] = /\* as (\S+) from/.exec(head) ?? [];
  const [, list = ""] = /\{(.*)\}/s.exec(head) ?? [];
  const listed = [...list.matchAll(/("(?:[^"\\]|\\.)*"|[^\s,]+)(?: as ([^\s,]+))?/g)].map(
    ([, name, local]) => [local ?? name!, name!.startsWith('"') ? JSON.parse(name!) : name!] as const,
  );
  return [...(main ? [[main, "default"] as const] : []), ...(all ? [[all, "*"] as const] : []), ...listed];
};

const isIdentifier = (name: string): boolean => /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u.test(name);

/** `define` takes only plain names after a dot. So a quoted name passes as a longer plain one, and is put back later. */
const propertyOf = (name: string): string =>
  isIdentifier(name) ? name : `$quoted${Buffer.from(JSON.stringify(name)).toString("hex")}$`;

const withQuotedNames = (code: string): string =>
  code.replace(/\.\$quoted([\da-f]+)\$/g, (all, hex) => `[${Buffer.from(hex, "hex")}]`.padEnd(all.length));

/** The expression that replaces a local name that holds an import. */
const readOf = (request: number, name: string): string =>
  name === "*" ? `$import${request}$` : `$import${request}$.${propertyOf(name)}`;

const asModule = (path: string, source: string): ProgramFile => {
  const [imports, exports] = parse(source);
  const statements = imports.filter(({ d }) => d === -1);
  const bindings = statements.map(({ ss, s }) => bindingsIn(source.slice(ss, s)));
  const requests = statements.map(({ n, ss }, at) => ({
    specifier: n!,
    names: bindings[at]!.flatMap(([, name]) => (name === "*" ? [] : name)),
    isStar: source.startsWith("export", ss),
  }));
  const list =
    exports.length === 0
      ? []
      : [[source.lastIndexOf("export {", exports[0]!.s), source.indexOf("}", exports.at(-1)!.e) + 1] as const];
  const getters = exports.map(({ n, ln }) => `[${JSON.stringify(n)}]: () => ${ln ?? n}`);
  const blank = overwritten(source, [
    ...statements.map(({ ss, se }) => [ss, se] as const),
    ...list,
    ...dynamicImports(imports),
  ]);
  const body = blank.replace(inlineMap, (map) => `\n;function $exports$() { return { ${getters} }; }\n${map}`);
  const reads = bindings.flatMap((bound, at) => bound.map(([local, name]) => [local, readOf(at, name)]));
  const define = { "import.meta": "$meta$", ...Object.fromEntries(reads) };
  const compiled = (awaits: boolean): ProgramFile => {
    const { code, map } = transform(body, {
      define,
      banner: ";",
      sourcemap: "external",
      sourcesContent: isUsersFile(path),
      supported: { "top-level-await": awaits },
    });
    return { kind: "module", code: withQuotedNames(code), map, requests, awaits };
  };
  try {
    return compiled(false);
  } catch {
    return compiled(true);
  }
};

/**
 * esbuild appends a number to a name that hides another one, and gives an anonymous default export the name of its
 * file. Keeping all names would slow down every closure.
 */
const renames = (text: string, code: string): boolean =>
  [...code.matchAll(/\bclass ([\w$]+\d)\b|\b(?:class|function\*?) ([\w$]+_default)\b/g)].some(
    ([, numbered, anonymous]) => !text.includes(numbered ?? anonymous!),
  );

const normalized = (path: string, text: string): string => {
  const options = {
    format: "esm",
    target: `node${process.versions.node}`,
    sourcefile: pathToFileURL(path).href,
    sourcemap: "inline",
    sourcesContent: isUsersFile(path),
  } as const;
  const { code } = transform(text, options);
  return renames(text, code) ? transform(text, { ...options, keepNames: true }).code : code;
};

const compileJavaScriptModule = (path: string, text: string): ProgramFile => {
  // Without an export, esbuild would take a file that mentions `module` for CommonJS.
  const compile = (comment: string): ProgramFile =>
    asModule(path, normalized(path, `${text.replace(mapComment, "")}\n;export {};${comment}`));
  const builtMap = isUsersFile(path) ? builtMapOf(path) : undefined;
  const debuggerMap = builtMap && compile(inlineMapComment(JSON.stringify(builtMap))).map;
  return { ...compile(""), debuggerMap };
};

/** Compiles a file by Node's rules, and by those of tsx if it is TypeScript. */
export const compileForPrograms = (path: string): ProgramFile => {
  if (needsCompiler(path)) {
    checkTsconfig(path);
    const { format, source } = project.compile(path);
    if (format === "module") return asModule(path, source);
    const map = Buffer.from(inlineMap.exec(source)![1]!, "base64").toString();
    return { ...asCommonJs(source.replace(inlineMap, "")), map };
  }
  const text = readFileSync(path, "utf8").replace(/^#!/, "//");
  const isDeclared = path.endsWith(".mjs") || (!path.endsWith(".cjs") && packageType(dirname(path)) === "module");
  const isModule = isDeclared || (path.endsWith(".js") && !isScript(path));
  return isModule ? compileJavaScriptModule(path, text) : asCommonJs(text);
};
