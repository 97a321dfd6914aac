/*
 * Packages hide `import()` from their compiler in `new Function("name", "return import(name)")`. V8 would pass it to a hook,
 * but shares such functions between files, and so forgets the importer. Hence these calls of `Function` are replaced.
 */
import { parse } from "es-module-lexer/minimal";

type Load = (specifier: unknown) => Promise<unknown>;

const literal = String.raw`(?:"[^"\n]*"|'[^'\n]*')`;
const hidingCall = new RegExp(
  String.raw`(?<![\w$.])Function(?=\((?:\s*${literal}\s*,)*\s*["'\x60][^"'\x60]*\bimport\()`,
  "g",
);

/** The replacement is as long as the word, so the file's map stays true. */
export const withEvaluatedImports = (code: string): string =>
  code.includes("import(") ? code.replace(hidingCall, () => "$load$.F") : code;

const withLoad = (body: string): string =>
  parse(body)[0]
    .filter(({ d }) => d >= 0)
    .reduceRight((text, { ss }) => `${text.slice(0, ss)}$load$${text.slice(ss + "import".length)}`, body);

/** Gives a file's `import()` its member `F`, which works like `Function`. */
export const withFunction = <Own extends Load>(load: Own): Own => {
  function F(...parts: readonly string[]): unknown {
    const source = String(new Function(...parts.slice(0, -1), withLoad(String(parts.at(-1)))));
    return new Function("$load$", `return ${source}`)(load);
  }
  return Object.assign(load, { F });
};
