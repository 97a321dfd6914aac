// Handles re-exports of types. A compiler that sees only one file keeps `export { Type } from "./a"`, and Node would
// then refuse the missing export.

import { parse } from "es-module-lexer/minimal";
import { isDeclaredModule, staticImports } from "./module-format.ts";
import { inlineModule } from "./named-imports.ts";

/** Access to a program's modules by their URLs. */
export interface ModuleGraph {
  /** The source of a compiled ES module; undefined for any other module. */
  sourceOf(url: string): string | undefined;
  resolve(specifier: string, parentUrl: string): string;
}

/** The names that a module exports; undefined if they are not all known. */
const exportsOf = (start: string, graph: ModuleGraph): ReadonlySet<string> | undefined => {
  const names = new Set<string>();
  const urls = new Set([start]);
  for (const url of urls) {
    const source = graph.sourceOf(url);
    if (source === undefined) return undefined;
    for (const { n: name } of parse(source)[1]) if (name !== "default" || url === start) names.add(name);
    for (const { n: specifier, ss: at } of staticImports(source))
      if (source.startsWith("export * from", at)) urls.add(graph.resolve(specifier!, url));
  }
  return names;
};

/**
 * The re-exported names that may be types. As with tsx, a file that is declared as an ES module has none, because it
 * must write `export type`.
 */
export const possibleTypes = (path: string, source: string, names: readonly string[]): readonly string[] => {
  const reexported = names.filter((name) => parse(source)[1].some(({ ln: local }) => local === name));
  return reexported.length > 0 && isDeclaredModule(path) ? [] : reexported;
};

/** A module that re-exports `url`, with placeholders for types. Undefined if the importer re-exports no type. */
export const withTypes = (url: string, reexported: readonly string[], graph: ModuleGraph): string | undefined => {
  const values = reexported.length === 0 ? undefined : exportsOf(url, graph);
  const types = reexported.filter((name) => values?.has(name) === false);
  if (types.length === 0) return undefined;
  const from = `from ${JSON.stringify(url)};`;
  return inlineModule(
    `export * ${from} export { ${values!.has("default") ? "default" : ""} } ${from} export var ${types};`,
  );
};
