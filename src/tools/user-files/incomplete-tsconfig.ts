/*
 * If the file that a tsconfig.json extends can't be read, esbuild only warns, and compiles without its settings. A
 * production install would then run another program than the one that was tested. esbuild's other warnings are about
 * single settings, which it ignores on every machine alike.
 */
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { TsconfigRaw } from "esbuild";
import { usage } from "../errors/cli-error.ts";
import { compileFile } from "./compile-module.ts";
import { withSyncEsbuild } from "./esbuild-service.ts";
import { isCommonJs, packageFolderOf } from "./module-format.ts";
import { isInPackage, needsCompiler } from "./module-path.ts";

/** The opposite of each default that changes a file's code. */
const otherSettings: TsconfigRaw["compilerOptions"] = {
  useDefineForClassFields: false,
  verbatimModuleSyntax: true,
  experimentalDecorators: true,
  jsx: "react-jsx",
};

const faults = new Map<string, string | undefined>();

const nearestTsconfig = (folder: string): string | undefined =>
  ["tsconfig.json", "jsconfig.json"].map((name) => join(folder, name)).find(existsSync) ??
  (dirname(folder) === folder ? undefined : nearestTsconfig(dirname(folder)));

/** esbuild applies no tsconfig.json to an installed package. */
const tsconfigOf = (path: string): string | undefined =>
  needsCompiler(path) && !isInPackage(path) ? nearestTsconfig(dirname(path)) : undefined;

const findFault = (tsconfig: string): string | undefined => {
  const folder = dirname(tsconfig);
  // Name the tsconfig.json. Otherwise esbuild also warns of those in parent folders, which don't apply.
  const { warnings } = withSyncEsbuild(({ buildSync }) =>
    buildSync({ stdin: { contents: "" }, tsconfig, absWorkingDir: folder, write: false, logLevel: "silent" }),
  );
  for (const { text, location } of warnings) {
    const [, missing] = /^Cannot find base config file (".*")$/.exec(text) ?? [];
    const [, cyclic] = /^Base config file (".*") forms cycle$/.exec(text) ?? [];
    const file = location === null ? tsconfig : resolve(folder, location.file);
    if (missing !== undefined)
      return `${file} extends ${missing}, which is missing: install or copy that file, also in production, or write its settings in place of "extends".`;
    if (cyclic !== undefined) return `${file} extends ${cyclic}, which forms a cycle: remove that "extends".`;
  }
  return undefined;
};

const faultOf = (tsconfig: string): string | undefined => faults.getOrInsertComputed(tsconfig, findFault);

const dependsOnSettings = (path: string): boolean => {
  try {
    const code = compileFile(path, { tsconfigRaw: {} });
    // `strict` changes only CommonJS.
    return isCommonJs(path, code) || code !== compileFile(path, { tsconfigRaw: { compilerOptions: otherSettings } });
  } catch {
    return true;
  }
};

/** A tsconfig.json outside of a file's package may have nothing to do with it. */
const isOwn = (tsconfig: string, path: string): boolean =>
  dirname(tsconfig).startsWith(packageFolderOf(dirname(path)) ?? dirname(path));

const faultIf = (path: string, matters: (tsconfig: string) => boolean): string | undefined => {
  const tsconfig = tsconfigOf(path);
  const fault = tsconfig && faultOf(tsconfig);
  if (tsconfig === undefined || fault === undefined || !matters(tsconfig)) return undefined;
  return isOwn(tsconfig, path)
    ? fault
    : `${fault} If it is not meant for ${path}, add a tsconfig.json to that project.`;
};

/** What is wrong with the tsconfig.json of a file, and the remedy. Undefined if the file's code can't depend on that. */
export const tsconfigFaultOf = (path: string): string | undefined => faultIf(path, () => dependsOnSettings(path));

/** @throws CliError if a file's code may depend on settings that are missing. */
export const checkTsconfig = (path: string): void => {
  const fault = tsconfigFaultOf(path);
  if (fault !== undefined) throw usage(fault);
};

/**
 * Like `checkTsconfig`, but the tsconfig.json of the file's own package must be complete in any case. Its `paths` may
 * hide a package, or a command may load another file of that package later.
 */
export const checkTsconfigOfReplica = (path: string): void => {
  const fault = faultIf(path, (tsconfig) => isOwn(tsconfig, path) || dependsOnSettings(path));
  if (fault !== undefined) throw usage(fault);
};
