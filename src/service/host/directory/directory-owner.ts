import { lchownSync, lstatSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { smallFileNames } from "../repair/small-files.ts";
import { superblockNames } from "../repair/superblock-format.ts";

const folderNames: readonly string[] = ["log", "files", "reserve"];

const returnFilesToOwner = (directory: string): void => {
  if (process.geteuid?.() !== 0) return;
  // The directory itself may be a mount point of root's, but the replica has created the log's folder.
  const owner = [join(directory, "log"), directory]
    .map((path) => statSync(path, { throwIfNoEntry: false }))
    .find((stats) => stats !== undefined && stats.uid !== 0);
  if (owner === undefined) return;
  const giveBack = (path: string): void => {
    // That user controls the directory, so no link may lead to another file of root's.
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (stats?.isDirectory() === true) for (const name of readdirSync(path)) giveBack(join(path, name));
    if (stats?.uid === 0 && (stats.isDirectory() || stats.nlink === 1)) lchownSync(path, owner.uid, owner.gid);
  };
  for (const name of [...folderNames, ...smallFileNames, ...superblockNames]) giveBack(join(directory, name));
};

/**
 * For a command that may run as root in the data directories of another user. At its end, that user gets the replicas'
 * files that belong to root. The replicas could not open them otherwise.
 */
export const keepingOwner = (...directories: readonly string[]): Disposable => ({
  [Symbol.dispose]: () => directories.forEach(returnFilesToOwner),
});
