import { existsSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { delimiter, join } from "node:path";

/** The value of `--NAME VALUE`. */
export const option = (name: string): string | undefined => {
  const at = process.argv.indexOf(`--${name}`);
  return at < 0 ? undefined : process.argv[at + 1];
};

/** Finds the executable of another system: the value of `--NAME PATH`, or else NAME on PATH. */
export const peerProgram = (name: string): string | undefined => {
  const named = option(name);
  if (named !== undefined && !existsSync(named)) throw new Error(`--${name} names ${named}, which does not exist`);
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  return named ?? folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
};

/** Describes the Node version, the CPU and the load. */
export const machineText = (): string =>
  `Node ${process.versions.node}, ${cpus().length} × ${cpus()[0]?.model.trim()}, load average ${loadavg()[0]?.toFixed(1)}`;
