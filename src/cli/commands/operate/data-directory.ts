import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { readReplicaConfiguration } from "../../../service/server/index.ts";
import { usage } from "../../../tools/errors/cli-error.ts";

/**
 * The data directory that a path names, either directly or through a replica's configuration file. The directory must
 * contain one of `names`.
 */
export const dataDirectoryOf = (path: string, names: readonly string[]): string => {
  let isDirectory: boolean;
  try {
    isDirectory = statSync(path).isDirectory();
  } catch (error) {
    throw usage(`${path} cannot be read: ${(error as Error).message}`);
  }
  const directory = isDirectory ? path : readReplicaConfiguration(path).directory;
  if (!names.some((name) => existsSync(join(directory, name))))
    throw usage(`${directory} is not the data directory of a replica: it has no ${names[0]}`);
  return directory;
};
