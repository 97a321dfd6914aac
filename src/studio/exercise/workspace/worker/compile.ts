// Compiles a hand-in for the sandbox: the command line's bundle, with a counter in each loop.
import { decode } from "@jridgewell/sourcemap-codec";
import { type Build, type Bundled, bundleFiles } from "../../../../course/bundler/bundle-files.ts";
import { declaredExercise } from "../../../../course/textbook/exercise.setup.ts";
import { type Assignment, type Compiled, type Files, folderOf, handInNames, mainFileOf } from "../assignment.ts";
import { guardLoops } from "./guard-loops.ts";

const sourceLinesOf = ({ code, map, files }: Bundled): readonly (string | null)[] => {
  const { mappings, sources }: { mappings: string; sources: readonly string[] } = JSON.parse(map);
  const segments = decode(mappings);
  return code.split("\n").map((text, at) => {
    // esbuild attributes the indentation of a line to the line before it.
    const [, source, line] = segments[at]?.find(([column]) => column >= text.search(/\S/)) ?? [];
    const name = source === undefined ? "" : decodeURIComponent(sources[source]!);
    return files.has(name) ? `${name}:${line! + 1}` : null;
  });
};

/** Why the teacher would not get these files as a hand-in, or undefined. */
const downloadRefusal = (assignment: Assignment, files: Files, bundled: Bundled): string | undefined => {
  if (declaredExercise(files[mainFileOf(assignment)]!) !== assignment.name)
    return `it needs the line \`export const exercise = "${assignment.name}";\`, and no other such line`;
  const downloaded = handInNames(assignment, files);
  const lacking = [...bundled.files.keys()].find((name) => !downloaded.includes(name));
  return lacking && `the download would lack ${lacking}: import it at the top of the file`;
};

/** `files` must have the exercise's file. */
export const compile = async (build: Build, assignment: Assignment, files: Files): Promise<Compiled> => {
  const refused = (reason: string, place?: string | null): Compiled => ({
    kind: "refused",
    sentence: `${mainFileOf(assignment)} cannot be loaded: ${reason.replace(/(?<![.?])$/, ".")}`,
    ...(place != null && { place }),
  });
  const bundled = await bundleFiles(build, folderOf(assignment, files), assignment, "");
  if (bundled.kind === "refused") return refused(bundled.reason, bundled.place);
  const reason = downloadRefusal(assignment, files, bundled);
  if (reason !== undefined) return refused(reason);
  const sourceLines = sourceLinesOf(bundled);
  const { supplied } = bundled;
  try {
    const code = guardLoops(bundled.code);
    return { kind: "compiled", code, sourceLines, files: Object.fromEntries(bundled.files), supplied };
  } catch (thrown) {
    // esbuild leaves a few errors to the engine, such as those in regular expressions.
    if (!(thrown instanceof SyntaxError)) throw thrown;
    return refused(thrown.message.replace(/ \(\d+:\d+\)$/, ""), sourceLines[Reflect.get(thrown, "loc").line - 1]);
  }
};
