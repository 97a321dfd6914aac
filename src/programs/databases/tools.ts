// The programs of this machine that database hosts need.
import { type ExecFileOptions, execFile } from "node:child_process";
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { activity } from "../../model/index.ts";
import { missing, usage } from "../../tools/errors/cli-error.ts";

const variable = "QUORATE_DATABASE_PATH";

/** The longest that a compiler, `initdb` or `psql` may take. */
const toolMsMax = 600_000;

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
export const findProgram = (names: readonly string[], packageName: string, beside?: string): string => {
  const folders = [...(beside === undefined ? [] : [dirname(realpathSync(beside))]), ...searchedFolders()];
  const path = folders.flatMap((folder) => names.map((name) => join(folder, name))).find(existsSync);
  if (path !== undefined) return path;
  throw missing(
    `${names.join(" or ")} is not installed: install it (apt install ${packageName}), or name its folder in ${variable}.`,
  );
};

/** Resolves with what a program prints, or rejects with its complaint. The watchdog of the worker keeps waiting. */
export const runTool = (program: string, args: readonly string[], options: ExecFileOptions = {}): Promise<string> =>
  new Promise((done, fail) => {
    const beats = setInterval(() => activity.beat(), 250);
    const all = { ...options, encoding: "utf8", timeout: toolMsMax, maxBuffer: 1 << 28 } as const;
    execFile(program, args, all, (error, stdout, stderr) => {
      clearInterval(beats);
      if (error === null) done(stdout);
      else
        fail(
          new Error(error.killed ? `it takes over ${toolMsMax / 60_000} minutes` : lastLines(stderr) || error.message),
        );
    }).stdin!.end();
  });

const linesMax = 8;

export const lastLines = (text: string): string => text.trim().split("\n").slice(-linesMax).join("\n");
