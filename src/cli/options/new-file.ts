import { rmSync, statSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import type { Output } from "../../service/client/backup/export-backup.ts";
import { nodeFiles } from "../../service/host/index.ts";
import { missing, usage } from "../../tools/errors/cli-error.ts";
import { exitCodeOfSignal, stopSignals } from "../process/signals.ts";
import { checkOutputFile } from "./output-file.ts";

/** The standard output, with back-pressure. */
export const standardOutput: Output = {
  write: (bytes) =>
    new Promise((resolve) => {
      if (process.stdout.write(bytes)) resolve();
      else process.stdout.once("drain", resolve);
    }),
};

const isOther = (path: string): boolean => {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats !== undefined && !stats.isFile();
};

const failed = (path: string, error: unknown): Error => {
  const { code = "", message } = error as NodeJS.ErrnoException;
  return code === "ENOSPC" || code === "EDQUOT"
    ? missing(`${path} cannot be written: the disk is full`)
    : usage(`${path} cannot be written: ${message}`);
};

/**
 * Writes a file atomically: it gets its name once everything is on disk, and until then an existing file stays as it
 * is. Only the owner may read it.
 *
 * @throws CliError if it cannot be written; what `write` throws.
 */
export const writeNewFile = async <T>(path: string, write: (output: Output) => Promise<T>): Promise<T> => {
  checkOutputFile(path);
  if (isOther(path)) throw usage(`${path} is not a regular file: write to the standard output instead`);
  const unfinished = `${path}.${process.pid}.part`;
  const removeIt = (): void => rmSync(unfinished, { force: true });
  const interrupted = (signal: NodeJS.Signals): never => {
    removeIt();
    process.exit(exitCodeOfSignal(signal));
  };
  for (const signal of stopSignals) process.once(signal, interrupted);
  let file: FileHandle | null = null;
  const attempt = <R>(work: Promise<R>): Promise<R> =>
    work.catch((error: unknown) => {
      throw failed(path, error);
    });
  try {
    const handle = await attempt(open(unfinished, "w", 0o600));
    file = handle;
    const result = await write({ write: (bytes) => attempt(handle.appendFile(bytes)) });
    await attempt(handle.sync());
    await attempt(nodeFiles.rename(unfinished, path));
    return result;
  } catch (error) {
    removeIt();
    throw error;
  } finally {
    await file?.close();
    for (const signal of stopSignals) process.off(signal, interrupted);
  }
};
