// The programs of this machine that database hosts need.
import { Buffer } from "node:buffer";
import type { SpawnOptions } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync, readdirSync, readSync, realpathSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { activity } from "../../model/index.ts";
import { programAt } from "../../tools/child-processes/find-program.ts";
import { startedProgram } from "../../tools/child-processes/start-program.ts";
import { missing, usage } from "../../tools/errors/cli-error.ts";

const variable = "QUORATE_DATABASE_PATH";

/** The longest that a compiler, `initdb` or `psql` may take. */
const toolMsMax = 600_000;
const versionMsMax = 20_000;

export const checkPlatform = (platform: string): void => {
  if (platform !== "linux")
    throw missing("postgres and redis hosts need Linux: run quorate on Linux, in WSL 2 or in a container.");
};

const foldersIn = (list = ""): readonly string[] => list.split(delimiter).flatMap((one) => (one ? resolve(one) : []));

/** Debian's and Red Hat's packages keep Postgres out of the PATH. The newest version comes first. */
const distributionFolders = (): readonly string[] =>
  [
    { parent: "/usr/lib/postgresql", pattern: /^\d/ },
    { parent: "/usr", pattern: /^pgsql-\d/ },
  ].flatMap(({ parent, pattern }) =>
    (existsSync(parent) ? readdirSync(parent) : [])
      .filter((name) => pattern.test(name))
      .sort((one, other) => other.localeCompare(one, "en", { numeric: true }))
      .map((name) => join(parent, name, "bin")),
  );

const searchedFolders = (): readonly string[] => {
  const chosen = foldersIn(process.env[variable]);
  const absent = chosen.find((folder) => !existsSync(folder));
  if (absent !== undefined) throw usage(`${variable} names ${absent}, which does not exist: correct it, or unset it.`);
  return [...chosen, ...foldersIn(process.env["PATH"]), ...distributionFolders()];
};

/** Finds a program by any of its names. One in the folder of the program `beside` comes first. */
export const findTool = (names: readonly string[], packageName: string, beside?: string): string => {
  const folders = [...(beside === undefined ? [] : [dirname(realpathSync(beside))]), ...searchedFolders()];
  const path = folders
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find((one) => programAt(one) !== undefined);
  if (path !== undefined) return path;
  throw missing(
    `${names.join(" or ")} is not installed: install it (apt install ${packageName}), or name its folder in ${variable}.`,
  );
};

/** A program has ended with an error. The message is its complaint. */
export interface ToolFailure extends Error {
  readonly exitCode: number | null;
}

/** Resolves with what a program prints, or rejects with its complaint. The watchdog of the worker keeps waiting. */
export const runTool = async (
  program: string,
  args: readonly string[],
  options: SpawnOptions = {},
  inheritedFds: readonly number[] = [],
): Promise<string> => {
  const { timeout = toolMsMax } = options;
  const child = await startedProgram(program, args, {
    ...options,
    stdio: ["ignore", "pipe", "pipe", ...inheritedFds],
    timeout,
  });
  const beats = setInterval(() => activity.beat(), 250);
  const ends = Promise.all([text(child.stdout!), text(child.stderr!), once(child, "close")]);
  const [stdout, stderr, [code]] = await ends.finally(() => clearInterval(beats));
  if (code === 0) return stdout;
  const complaint = child.killed ? `it takes over ${timeout / 1_000} seconds` : lastLines(stderr);
  throw Object.assign(new Error(complaint), { exitCode: code }) satisfies ToolFailure;
};

/** What a server prints for `--version`. */
export const versionTextOf = (program: string): Promise<string> =>
  runTool(program, ["--version"], { timeout: versionMsMax }).catch(({ message }: Error) => {
    throw missing(
      `${program} --version fails (${message}): repair its installation, or name the folder of another in ${variable}.`,
    );
  });

/** The first bytes of a file, with one character for each. */
export const startOf = (path: string, length: number): string => {
  const start = Buffer.alloc(length);
  const fd = openSync(path, "r");
  readSync(fd, start);
  closeSync(fd);
  return start.toString("latin1");
};

const linesMax = 8;

export const lastLines = (text: string): string => text.trim().split("\n").slice(-linesMax).join("\n");
