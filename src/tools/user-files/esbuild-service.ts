import { createRequire, isBuiltin } from "node:module";
import type { BuildFailure, Message } from "esbuild";
import { type CliError, missing, usage } from "../errors/cli-error.ts";
import { nodeImportError } from "./library-imports.ts";

type Esbuild = typeof import("esbuild");

/**
 * esbuild's process ends after this time without work, so that it doesn't hold memory for as long as a replica runs.
 */
const idleMs = 1_000;
let pending = 0;
let idleTimer: NodeJS.Timeout | undefined;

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

/** Starts esbuild on demand. Its errors are written for the command line. */
export const withEsbuild = async <Result>(use: (esbuild: Esbuild) => Promise<Result>): Promise<Result> => {
  let esbuild: Esbuild | undefined;
  pending++;
  clearTimeout(idleTimer);
  try {
    // Load esbuild with `require`: `import` would call the module hooks, which themselves need esbuild.
    esbuild = createRequire(import.meta.url)("esbuild") as Esbuild;
    return await use(esbuild);
  } catch (thrown) {
    throw errorOf(thrown as Partial<BuildFailure>);
  } finally {
    pending--;
    if (pending === 0) idleTimer = setTimeout(() => void esbuild?.stop(), idleMs).unref();
  }
};
