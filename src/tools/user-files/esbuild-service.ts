import { createRequire, isBuiltin } from "node:module";
import type { BuildFailure, Message } from "esbuild";
import { type CliError, missing, usage } from "../errors/cli-error.ts";
import { nodeImportError } from "./library-imports.ts";

type Esbuild = typeof import("esbuild");

let loaded: Esbuild | undefined;

/** Why an import fails, and what to do. */
const notFoundText = (specifier: string, place: string): string => {
  const remedy = /^[./]/.test(specifier)
    ? "there is no such file"
    : 'install the package, or check "paths" in tsconfig.json';
  return `Cannot find module "${specifier}"${place}: ${remedy}`;
};

const errorOfMessage = ({ location, text, detail }: Message): CliError => {
  const place = location === null ? "" : ` (${location.file}:${location.line})`;
  if (detail?.nodeEntry !== undefined) return nodeImportError(detail.nodeEntry, place);
  const specifier = /^Could not resolve "(.*)"$/.exec(text)?.[1];
  if (specifier === undefined) return usage(text + place);
  return isBuiltin(specifier) ? nodeImportError(specifier, place) : usage(notFoundText(specifier, place));
};

const errorOf = ({ errors: [first] = [], message = "" }: Partial<BuildFailure>): CliError => {
  if (first !== undefined) return errorOfMessage(first);
  const reason = message.trim().split("\n")[0]!.replace(/\.?$/, ".");
  return missing(`esbuild does not run: ${reason} Install quorate on this machine, with its optional dependencies.`);
};

/** Loads esbuild on demand, with `require`, since the module hooks can't wait for an `import`. */
const esbuild = (): Esbuild => {
  loaded ??= createRequire(import.meta.url)("esbuild") as Esbuild;
  return loaded;
};

/** Calls esbuild. Its errors are written for the command line. */
export const withEsbuild = async <Result>(use: (esbuild: Esbuild) => Promise<Result>): Promise<Result> => {
  try {
    return await use(esbuild());
  } catch (thrown) {
    throw errorOf(thrown as Partial<BuildFailure>);
  }
};

/** Like `withEsbuild`, for its synchronous functions. These work in a simulation too, after `startSyncEsbuild`. */
export const withSyncEsbuild = <Result>(use: (esbuild: Esbuild) => Result): Result => {
  try {
    return use(esbuild());
  } catch (thrown) {
    throw errorOf(thrown as Partial<BuildFailure>);
  }
};

/** Starts the thread in which esbuild serves synchronous calls. That needs the globals that a simulation forbids. */
export const startSyncEsbuild = (): void => {
  try {
    esbuild().transformSync("");
  } catch {
    // JavaScript loads without esbuild. The first file that needs esbuild reports the error.
  }
};

/** Frees esbuild's memory. A later call starts it again. */
export const stopEsbuild = (): void => void loaded?.stop();
