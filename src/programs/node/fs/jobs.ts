// Node 26 reads or writes a small file, and copies a folder, in one job of its thread pool.
import { closeSync, fstatSync, openSync } from "node:fs";
import { builtin, type FileJob, fileBinding } from "../node-internals.ts";
import { type NodeFunction, patch, patchAll, patchProperty, refusing } from "../patch.ts";
import { inPool } from "./call-forms.ts";
import { OpenHandle, readAll } from "./contents.ts";
import { cpSyncCopyDir } from "./trees.ts";

/** A larger file goes back to Node as a descriptor. */
const readBytesMax = 512 * 1_024;

/** The arguments of a job can't be read back. But a job runs within the call that creates it, which is the latest one. */
let latest: { readonly sync: NodeFunction; readonly args: Parameters<NodeFunction> };

const noteCalls = (): void => {
  const fs = builtin<Record<string, NodeFunction>>("fs");
  for (const owner of [fs, builtin("fs/promises")])
    for (const name of ["readFile", "writeFile", "appendFile"]) {
      const sync = fs[`${name}Sync`]!;
      const real = patch(owner, name, (...args) => {
        latest = { sync, args };
        return real(...args);
      });
    }
};

function runRead(this: FileJob): void {
  const [path, options] = latest.args;
  const readSmall = (): readonly unknown[] => {
    const fd = openSync(path, options?.flag || "r");
    const stats = fstatSync(fd);
    if (!stats.isFile() || stats.size > readBytesMax) return [undefined, fd, stats.isFile() ? stats.size : 0];
    const bytes = readAll(fd);
    closeSync(fd);
    return [bytes, -1];
  };
  inPool(readSmall, (error, result = []) => this.ondone(error, ...(result as unknown[])));
}

function runWrite(this: FileJob): void {
  const { sync, args } = latest;
  inPool(
    () => sync(...args),
    (error) => this.ondone(error),
  );
}

function CopyJob(this: FileJob, ...args: unknown[]): void {
  this.run = () =>
    inPool(
      () => cpSyncCopyDir(...args),
      (error) => this.ondone(error),
    );
}

export const simulateJobs = (): void => {
  const runs: { readonly [name: string]: NodeFunction } = { ReadFileJob: runRead, WriteFileJob: runWrite };
  const jobs = Object.keys(fileBinding).filter((name) => name.endsWith("Job"));
  for (const name of jobs)
    patchAll(Reflect.get(fileBinding, name).prototype, { run: runs[name] ?? refusing(`Node's ${name}`) });
  if (jobs.length === 0) return;
  noteCalls();
  patchProperty(fileBinding, "FileHandle", () => OpenHandle);
  patchProperty(fileBinding, "CpDirJob", () => CopyJob);
};
