// Turns a user's scenario file into a module that a browser can import. None of its code runs in this process.
// Only a teacher's exercise does, because it names the exports of a hand-in.
import { createHash } from "node:crypto";
import { statSync } from "node:fs";
import { SourceMap } from "node:module";
import { basename, resolve } from "node:path";
import { exerciseOf } from "../../../../course/hand-ins/load-hand-in.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { type Bundle, buildBundle } from "../../../../tools/user-files/build-bundle.ts";
import { loadError } from "../../../../tools/user-files/load-error.ts";
import { handInBundle } from "./hand-in-bundle.ts";

/** A scenario file and its imports as JavaScript. */
export interface CompiledFile {
  /** For the page: the argument, its id in replay strings, its path on the server, and the chosen export. */
  readonly description: {
    readonly path: string;
    readonly id: string;
    readonly url: string;
    readonly version: string;
    readonly name: string | undefined;
    readonly exercise: string | undefined;
    readonly sourceLines: readonly (string | null)[];
  };
  readonly code: string;
  /** The files that it was built from. */
  readonly inputs: readonly string[];
}

export const digestOf = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 16);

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
export const compileScenarioFile = async (argument: string, given?: string): Promise<CompiledFile> => {
  const [path = "", name] = argument.split("#", 2);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true)
    throw usage(`there is no file ${path}: give the path of a .ts file that exports a scenario.`);
  const exercise = await exerciseOf(path, given);
  try {
    const bundle = await (exercise === undefined ? buildBundle(path) : handInBundle(path, exercise, given));
    // The version is a digest of the compiled code as well as of the sources' hash. If the file is saved during the
    // build, the hash may describe newer sources than those that were compiled.
    const version = digestOf(bundle.hash + bundle.code);
    const url = `/file/${version}/${encodeURIComponent(basename(path))}`;
    const id = `file:${bundle.hash}`;
    const sourceLines = sourceLinesOf(bundle);
    const description = { path: argument, id, url, version, name, exercise: exercise?.name, sourceLines };
    return { description, code: bundle.code, inputs: [resolve(path), ...bundle.inputs] };
  } catch (thrown) {
    throw loadError(basename(path), thrown);
  }
};
