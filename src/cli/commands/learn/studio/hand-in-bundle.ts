import { readFileSync, realpathSync } from "node:fs";
import { basename } from "node:path";
import { toolNames } from "../../../../runners/hand-ins/load-hand-in.ts";
import { type Bundle, hashOfProgram } from "../../../../runners/user-files/build-bundle.ts";
import { withEsbuild } from "../../../../runners/user-files/esbuild-service.ts";
import { libraryPath, urlOf } from "../../../../runners/user-files/library-imports.ts";

/**
 * A hand-in as the module that the studio's worker expects: its top level is a function, so that the worker can reset
 * its variables as the grader does, and `tools` is all that it may import.
 */
export const handInBundle = async (given: string): Promise<Bundle> => {
  const path = realpathSync(given);
  const tools = `{ ${toolNames.join(", ")} }`;
  const library = JSON.stringify(urlOf(libraryPath("quorate", "")!));
  const { code, map } = await withEsbuild(({ transform }) =>
    transform(readFileSync(path, "utf8"), {
      sourcefile: basename(path),
      loader: "ts",
      format: "cjs",
      target: "es2023",
      sourcemap: "external",
      sourcesContent: false,
      logLevel: "silent",
      banner: `import ${tools} from ${library}; export const tools = ${tools}; export function run(require, module) {`,
      footer: "}",
    }),
  );
  const sources = [encodeURIComponent(basename(path))];
  return { code, map: { ...JSON.parse(map), sources }, hash: await hashOfProgram(path, []), inputs: [path] };
};
