// Turns a user's scenario file into a module that a browser can import. None of its code runs in this process.
import { statSync } from "node:fs";
import { SourceMap } from "node:module";
import { basename } from "node:path";
import { usage } from "../../../../runners/cli-error.ts";
import { type Bundle, buildBundle } from "../../../../runners/user-files/build-bundle.ts";
import { loadError } from "../../../../runners/user-files/load-error.ts";

/** A scenario file and its imports as JavaScript. */
export interface CompiledFile {
  /** For the page: the argument, its id in replay strings, its path on the server, and the chosen export. */
  readonly description: {
    readonly path: string;
    readonly id: string;
    readonly url: string;
    readonly name: string | undefined;
    readonly sourceLines: readonly (string | null)[];
  };
  readonly code: string;
}

const sourceLinesOf = ({ code, map }: Bundle): readonly (string | null)[] => {
  const sourceMap = new SourceMap(map);
  return code.split("\n").map((text, line) => {
    const entry = sourceMap.findEntry(line, text.length - text.trimStart().length);
    if (!("originalSource" in entry) || entry.originalSource === undefined) return null;
    const folder = entry.originalSource.includes("/node_modules/") ? "node_modules/" : "";
    return `${folder}${decodeURIComponent(basename(entry.originalSource))}:${entry.originalLine + 1}`;
  });
};

/** Compiles `FILE.ts` or `FILE.ts#NAME`. Throws a usage error if it cannot run in a browser. */
export const compileScenarioFile = async (argument: string): Promise<CompiledFile> => {
  const [path = "", name] = argument.split("#", 2);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true)
    throw usage(`there is no file ${path}: give the path of a .ts file that exports a scenario.`);
  try {
    const bundle = await buildBundle(path);
    const url = `/file/${bundle.hash}/${encodeURIComponent(basename(path))}`;
    const description = { path: argument, id: `file:${bundle.hash}`, url, name, sourceLines: sourceLinesOf(bundle) };
    return { description, code: bundle.code };
  } catch (thrown) {
    throw loadError(basename(path), thrown);
  }
};
