// Node finds only some named exports of CommonJS and none of JSON. With tsx, TypeScript can import all of them.

import { readFileSync } from "node:fs";
import { parse } from "es-module-lexer/minimal";
import { staticImports } from "./module-format.ts";

/** The URL of a module with this code. */
export const inlineModule = (code: string): string => `data:text/javascript,${encodeURIComponent(code)}`;

/** The names that esbuild's output imports from a module. Its import lists have no comments. */
export const importedNames = (code: string, specifier: string): readonly string[] => {
  const names = staticImports(code)
    .filter(({ n }) => n === specifier)
    .flatMap(
      ({ ss: start, s: end }) => code.slice(start, end).match(/(?<=\{\s*|\{[^}]*,\s*)(?:[\w$]|\\u\{\w+\}|\\u)+/g) ?? [],
    );
  return [...new Set(names)].filter((name) => name !== "default");
};

const hasModuleSyntax = (code: string): boolean => {
  const [imports, exports] = parse(code);
  // The lexer's `d` is negative except for a dynamic `import()`, which scripts may have too. The lexer does not report
  // an empty `export {}`.
  return exports.length > 0 || imports.some(({ d }) => d < 0) || /^export\s*\{\s*\}/m.test(code);
};

/** Whether a file is JavaScript without `import` or `export`. */
export const isScript = (path: string): boolean => {
  try {
    return path.endsWith(".cjs") || (path.endsWith(".js") && !hasModuleSyntax(readFileSync(path, "utf8")));
  } catch {
    // Node reports the syntax error, if it is one.
    return true;
  }
};

/**
 * A module that re-exports the one instance of a CommonJS or JSON module, and adds these named exports. Only the
 * `optional` names may be missing.
 */
export const withNames = (url: string, names: readonly string[], optional: readonly string[] = []): string => {
  const from = JSON.stringify(url) + (url.endsWith(".json") ? ' with { type: "json" }' : "");
  const named = names.map(
    (name) => `const $${name} = ("${name}" in all ? all : all.default).${name}; export { $${name} as ${name} };`,
  );
  const complaint = JSON.stringify(`The requested module '${url}' does not provide an export named `);
  const checks = names
    .filter((name) => !optional.includes(name))
    .map(
      (name) => `if (!("${name}" in all || "${name}" in Object(all.default)) && all.default?.${name} === undefined)
      throw new SyntaxError(${complaint} + "'${name}'");`,
    );
  return inlineModule(
    `import * as all from ${from}; export * from ${from}; export default all.default; ${[...checks, ...named].join("")}`,
  );
};
