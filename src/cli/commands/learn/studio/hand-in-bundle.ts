import { realpathSync } from "node:fs";
import { basename, dirname } from "node:path";
import type { Plugin } from "esbuild";
import type { Exercise } from "../../../../lab/exercises/exercise.ts";
import { importRule, toolNames } from "../../../../runners/hand-ins/toolkit.ts";
import { type Bundle, hashOfProgram } from "../../../../runners/user-files/build-bundle.ts";
import { withEsbuild } from "../../../../runners/user-files/esbuild-service.ts";
import { libraryPath, urlOf } from "../../../../runners/user-files/library-imports.ts";

const oneFile = (path: string): Plugin => ({
  name: "one-file",
  setup: (build) =>
    build.onResolve({ filter: /^/ }, ({ path: specifier, importer }) => {
      if (importer === "<stdin>") return { path };
      if (specifier === "quorate") return { external: true };
      return { errors: [{ text: `it imports "${specifier}", but ${importRule}` }] };
    }),
});

/**
 * A hand-in as the module that the studio's worker expects: its top level is a function, so that the worker can reset
 * its variables as the grader does, and `tools` is all that it may import.
 */
export const handInBundle = async (given: string, { roles }: Exercise): Promise<Bundle> => {
  const path = realpathSync(given);
  const tools = `{ ${toolNames.join(", ")} }`;
  const library = JSON.stringify(urlOf(libraryPath("quorate", "")!));
  const head = `import ${tools} from ${library}; export const tools = ${tools}, importRule = ${JSON.stringify(importRule)};`;
  const stacks = roles.map((role) => `${role}: file.${role}`).join(", ");
  const { outputFiles } = await withEsbuild(({ build }) =>
    build({
      stdin: { contents: `import * as file from "file"; $handOver({ ${stacks} });` },
      absWorkingDir: dirname(path),
      outfile: "bundle.out",
      bundle: true,
      write: false,
      format: "cjs",
      target: "es2023",
      tsconfigRaw: {},
      sourcemap: "external",
      sourcesContent: false,
      logLevel: "silent",
      banner: { js: `${head} export const run = (require, $handOver) => {` },
      footer: { js: "};" },
      plugins: [oneFile(path)],
    }),
  );
  const output = (extension: string): string => outputFiles.find((file) => file.path.endsWith(extension))!.text;
  const map = JSON.parse(output(".out.map")) as Bundle["map"];
  const sources = map.sources.map(() => encodeURIComponent(basename(path)));
  return { code: output(".out"), map: { ...map, sources }, hash: await hashOfProgram(path, []), inputs: [path] };
};
