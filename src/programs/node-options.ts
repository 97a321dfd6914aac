// Checks a host's `cwd` and `nodeOptions` against the real files, before the first run.
import { realpathSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { UsageError } from "../tools/simulator/index.ts";
import { preloaderIn, resolvedImport, resolvedRequire } from "./modules/compiled-files.ts";
import type { NodeOption, Startup } from "./process/machine-site.ts";
import type { ProgramHost } from "./system.ts";

const kinds: ReadonlyMap<string, NodeOption["kind"]> = new Map([
  ["--import", "import"],
  ["--require", "require"],
  ["-r", "require"],
  ["--env-file", "env-file"],
  ["--env-file-if-exists", "env-file-if-exists"],
]);

const unknownOption = (word: string): string => {
  if (!word.startsWith("-"))
    return `"${word}", which is not an option: put the program's file into run, and its arguments into args`;
  if (kinds.has(word.split(/[\s=]/)[0]!))
    return `"${word}", which Node would refuse: give the option and its value as two strings`;
  return `${word}, which is not simulated: remove it. The simulated options are ${[...kinds.keys()].join(", ")}`;
};

const parseOptions = (host: string, words: readonly string[]): readonly NodeOption[] => {
  const [word, ...rest] = words;
  if (word === undefined) return [];
  // Stacks always follow source maps.
  if (word === "--enable-source-maps") return parseOptions(host, rest);
  const [, name = word, joined] = /^(--[^=]+)=(.*)$/s.exec(word) ?? [];
  const kind = kinds.get(name);
  if (kind === undefined) throw new UsageError(`nodeOptions of the host ${host} has ${unknownOption(word)}`);
  const value = joined ?? (rest[0]?.startsWith("-") ? undefined : rest.shift());
  if (!value) throw new UsageError(`nodeOptions of the host ${host} has ${name} without a value: add a file after it`);
  return [{ kind, value }, ...parseOptions(host, rest)];
};

const kindAt = (path: string): "file" | "folder" | undefined => {
  try {
    return statSync(path).isDirectory() ? "folder" : "file";
  } catch {
    return undefined;
  }
};

const workingFolder = (host: string, cwd: string, systemFolder: string): string => {
  const path = resolve(systemFolder, cwd);
  if (kindAt(path) === "folder") return realpathSync(path);
  throw new UsageError(
    `the host ${host} starts in ${cwd}, but there is no folder ${path}: give cwd relative to the system's file`,
  );
};

const envFile = (host: string, { kind, value }: NodeOption, folder: string): readonly string[] => {
  const path = resolve(folder, value);
  if (kindAt(path) === "file") return [path];
  if (kind === "env-file-if-exists") return [];
  throw new UsageError(
    `the host ${host} has --env-file ${value}, but there is no file ${path}: give the path relative to the host's cwd, or use --env-file-if-exists`,
  );
};

const preloadedFile = (host: string, { kind, value }: NodeOption, folder: string): readonly string[] => {
  const importer = preloaderIn(folder);
  try {
    const path = kind === "import" ? resolvedImport(value, importer).path : resolvedRequire(value, importer);
    return path.startsWith("/") ? [path] : [];
  } catch (thrown) {
    const cause = (thrown as Error).message.split(/\n| imported from /)[0];
    throw new UsageError(
      `the host ${host} has --${kind} ${value}, which can't be resolved from ${folder} (${cause}): install the package, or give a path that starts with ./ and is relative to the host's cwd`,
    );
  }
};

/** Throws UsageError for an option that is not simulated, and for a missing folder or file. */
export const startupOf = (host: string, { cwd, nodeOptions = [] }: ProgramHost, systemFolder: string): Startup => {
  const folder = workingFolder(host, cwd ?? ".", systemFolder);
  const options = parseOptions(host, nodeOptions);
  const isEnvFile = ({ kind }: NodeOption): boolean => kind.startsWith("env-file");
  const envFiles = options.filter(isEnvFile).flatMap((option) => envFile(host, option, folder));
  const preloaded = options.flatMap((option) => (isEnvFile(option) ? [] : preloadedFile(host, option, folder)));
  const realFolders = [folder, ...envFiles.map((path) => dirname(path))];
  return { folder, execArgv: nodeOptions, options, realFiles: [...envFiles, ...preloaded], realFolders };
};
