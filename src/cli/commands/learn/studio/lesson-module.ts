// Compiles a lecturer's lesson file for the page's worker, which runs its playground.
import { basename } from "node:path";
import { parse } from "es-module-lexer/minimal";
import { buildBundle } from "../../../../tools/user-files/build-bundle.ts";
import { loadError } from "../../../../tools/user-files/load-error.ts";
import { digestOf } from "./studio-modules.ts";

/** A lesson file and its imports as JavaScript. It may be published, so it has no comments and no local paths. */
export interface LessonModule {
  /** From the folder of the studio's modules. */
  readonly path: string;
  readonly code: string;
}

/** A bundle imports this package from the server's root, but a static site may lie under any path. */
const withRelativeImports = (code: string): string =>
  parse(code)[0]
    .filter(({ n: specifier }) => specifier?.startsWith("/"))
    .map(({ s: start }) => code.indexOf("/", start))
    .reduceRight((text, at) => `${text.slice(0, at)}..${text.slice(at)}`, code);

/** Throws a usage error if the file cannot run in a browser. */
export const compileLessonFile = async (path: string): Promise<LessonModule> => {
  try {
    const code = withRelativeImports((await buildBundle(path, { minify: true })).code);
    return { path: `lessons/${digestOf(code)}.js`, code };
  } catch (thrown) {
    throw loadError(basename(path), (thrown as { readonly withoutRemedy?: string }).withoutRemedy ?? thrown);
  }
};
