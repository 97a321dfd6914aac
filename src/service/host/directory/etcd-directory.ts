import { existsSync } from "node:fs";
import { join } from "node:path";
import { DirectoryRefusedError } from "../errors.ts";

/** Paths that identify etcd's `--data-dir`, or its subfolder `member`. */
const etcdPaths: readonly string[] = ["member/snap", "member/wal", "snap/db"];

/**
 * Refuses to start a new replica in a data directory of etcd, where it would serve an empty store and look healthy. A
 * replica that already has data of its own there may start.
 *
 * @throws DirectoryRefusedError.
 */
export const refuseEtcdDirectory = (directory: string): void => {
  const has = (path: string): boolean => existsSync(join(directory, path));
  if (etcdPaths.some(has) && !has("replica.json"))
    throw new DirectoryRefusedError(
      `${directory} is a data directory of etcd, which quorate can't read. Run etcd on it, copy its keys with \`quorate snapshot from-etcd\`, and restore that file into another directory.`,
    );
};
