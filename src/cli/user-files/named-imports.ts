// Node finds only some named exports of CommonJS and none of JSON. With tsx, TypeScript can import all of them.
import { readFileSync } from "node:fs";
import { parse } from "es-module-lexer";
import { staticImports } from "./compile-module.ts";

/** The URL of a module with this code. */
export const inlineModule = (code: string): string => `data:text/javascript,${encodeURIComponent(code)}`;

/** The names that esbuild's output imports from a module. Its import lists have no comments. */
export const importedNames = (code: string, specifier: string): readonly string[] => {
  const names = staticImports(code)
    .filter(({ n }) => n === specifier)
    .flatMap(({ ss: start, s: end }) => code.slice(start, end).match(/(?<=\{\s*|\{[^}]*,\s*)[\w$]+/g) ?? []);
  return [...new Set(names)].filter((name) => name !== "default");
};

/** Whether a file is JavaScript without `import` or `export`. */
export const isScript = (path: string): boolean => {
  try {
    return path.endsWith(".cjs") || (path.endsWith(".js") && !parse(readFileSync(path, "utf8"))[3]);
  } catch {
    // Node reports the syntax error, if it is one.
    return true;
  }
};

/** A module that re-exports the one instance of a CommonJS or JSON module, with these names too. */
export const withNames = (url: string, names: readonly string[]): string => {
  const from = JSON.stringify(url) + (url.endsWith(".json") ? ' with { type: "json" }' : "");
  const named = names.map(
    (name) => `const $${name} = ("${name}" in all ? all : all.default).${name}; export { $${name} as ${name} };`,
  );
  return inlineModule(
    `import * as all from ${from}; export * from ${from}; export default all.default; ${named.join("")}`,
  );
};
