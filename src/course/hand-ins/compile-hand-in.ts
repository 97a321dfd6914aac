import { SourceMap, type SourceMapPayload } from "node:module";
import { basename, dirname } from "node:path";
import vm from "node:vm";
import type { Plugin } from "esbuild";
import { isError } from "../../model/plain/realm.ts";
import { withEsbuild } from "../../tools/user-files/esbuild-service.ts";
import { handInScript } from "../../tools/workers/hand-in-script.ts";
import type { HandInExports } from "../lab/exercises/hand-in.ts";
import { evaluateHandIn, importRule, type TopLevel } from "../lab/exercises/toolkit.ts";
import { handInText } from "./hand-in-text.ts";

/** A hand-in that is ready to run. */
export interface CompiledHandIn {
  /** Runs the top level of the file anew. */
  readonly evaluate: () => HandInExports;
  /**
   * Maps the stack trace of an error to the lines of the source file. Node does this by itself only for modules, and a
   * hand-in runs as a script.
   */
  readonly locate: (thrown: unknown) => unknown;
}

const oneFile = (path: string): Plugin => ({
  name: "one-file",
  setup: (build) => {
    build.onResolve({ filter: /^/ }, ({ path: specifier, importer }) => {
      if (importer === "<stdin>") return { path };
      if (specifier === "quorate") return { external: true };
      return { errors: [{ text: `it imports "${specifier}", but ${importRule}` }] };
    });
    build.onLoad({ filter: /^/ }, () => ({ contents: handInText(path), loader: "ts" }));
  },
});

/**
 * Compiles a file to code that consists of `prefix` and an expression for the file's `TopLevel`. The bundle has no
 * exports, because the getters of exports would make each evaluation many times slower.
 */
export const bundleHandIn = async (
  path: string,
  names: readonly string[],
  prefix: string,
): Promise<{ readonly code: string; readonly map: string }> => {
  const fields = names.map((name) => `${name}: file.${name}`).join(", ");
  const { outputFiles } = await withEsbuild(({ build }) =>
    build({
      stdin: { contents: `import * as file from "file"; $handOver({ ${fields} });` },
      absWorkingDir: dirname(path),
      bundle: true,
      write: false,
      format: "cjs",
      target: "es2023",
      tsconfigRaw: {},
      outfile: "bundle.out",
      sourcemap: "external",
      sourcesContent: false,
      logLevel: "silent",
      banner: { js: `${prefix} (require, $handOver) => {` },
      footer: { js: "}" },
      plugins: [oneFile(path)],
    }),
  );
  const output = (extension: string): string => outputFiles.find((file) => file.path.endsWith(extension))!.text;
  return { code: output(".out"), map: output(".out.map") };
};

const locator = (payload: string, file: string): CompiledHandIn["locate"] => {
  const map = new SourceMap(JSON.parse(payload) as SourceMapPayload);
  const place = (frame: string, line: string, column: string): string => {
    const entry = map.findEntry(Number(line) - 1, Number(column) - 1);
    return "originalLine" in entry ? `${file}:${entry.originalLine + 1}:${entry.originalColumn + 1}` : frame;
  };
  return (thrown) => {
    if (isError(thrown) && typeof thrown.stack === "string")
      Reflect.set(thrown, "stack", thrown.stack.replace(new RegExp(`${handInScript}:(\\d+):(\\d+)`, "g"), place));
    return thrown;
  };
};

/** Compiles a file for a realm. Of its exports, only `names` can be read. */
export const compileHandIn = async (
  path: string,
  names: readonly string[],
  realm: vm.Context,
): Promise<CompiledHandIn> => {
  const { code, map } = await bundleHandIn(path, names, '"use strict";');
  // The source map is inline, because the debugger that finds the line of an endless loop reads no other kind.
  const mapped = `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(map).toString("base64")}`;
  const topLevel = vm.runInContext(mapped, realm, { filename: handInScript }) as TopLevel;
  return { evaluate: () => evaluateHandIn(topLevel), locate: locator(map, basename(path)) };
};
