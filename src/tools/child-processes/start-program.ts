/*
 * Starts programs on every system. It hides two traps of Node's `spawn`: some failures are thrown and others are
 * events, and on Windows a batch file starts only through cmd.exe.
 */
import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from "node:child_process";
import { batchCommandLine, isBatchFile } from "./batch-file.ts";
import { findProgram } from "./find-program.ts";

const outputBytesMax = 256 * 1024 * 1024;

/** Starts a program with `how`, which is `spawn` or `spawnSync`. Returns the error that Node would throw. */
const start = <Result>(
  how: (file: string, args: readonly string[], options: SpawnOptions) => Result,
  command: string,
  args: readonly string[],
  options: SpawnOptions,
): { readonly result: Result; readonly error?: never } | { readonly error: Error } => {
  try {
    const file = process.platform === "win32" ? (findProgram(command) ?? command) : command;
    if (process.platform !== "win32" || !isBatchFile(file)) return { result: how(file, args, options) };
    const shell = process.env["ComSpec"] ?? "cmd.exe";
    return { result: how(shell, batchCommandLine(file, args), { ...options, windowsVerbatimArguments: true }) };
  } catch (error) {
    return { error: error as Error };
  }
};

/**
 * Starts a program, and never throws. If the program can't be started, this returns undefined, and calls `onFailure`
 * soon afterwards.
 */
export const startProgram = (
  command: string,
  args: readonly string[],
  options: SpawnOptions,
  onFailure: (error: NodeJS.ErrnoException) => void,
): ChildProcess | undefined => {
  const started = start<ChildProcess>(spawn, command, args, options);
  if (started.error !== undefined) return void process.nextTick(onFailure, started.error);
  const child = started.result;
  if (child.pid === undefined) return void child.on("error", onFailure);
  // A running child reports an error only if a signal can't be sent to it. Its exit is reported in any case.
  return child.on("error", () => undefined);
};

/** `startProgram` as a promise, which rejects if the program can't be started. */
export const startedProgram = (
  command: string,
  args: readonly string[],
  options: SpawnOptions,
): Promise<ChildProcess> =>
  new Promise((resolve, reject) => {
    const child = startProgram(command, args, options, reject);
    if (child !== undefined) resolve(child);
  });

/** Runs a tool of the system, and blocks until it ends. Returns its output, which is empty if it can't be started. */
export const outputOfProgram = (command: string, args: readonly string[]): string => {
  const started = start(
    (file, words, options) => spawnSync(file, words, { ...options, encoding: "utf8", maxBuffer: outputBytesMax }),
    command,
    args,
    { windowsHide: true },
  );
  return started.error === undefined ? (started.result.stdout ?? "") : "";
};
