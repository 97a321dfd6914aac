// The work on whole trees that Node has moved into its binding since version 20.
import { cpSync, statSync, utimesSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { NodeFunction } from "../patch.ts";
import { copyFile } from "./contents.ts";
import { inodeAt, type PathLike, systemCall } from "./descriptors.ts";
import { encoded, entriesAt, foldersAt, lookUp, mkdir, rmdir, unlink } from "./names.ts";
import { direntTypeOf } from "./stats.ts";

const removeTree = (path: string): void => {
  const inode = lookUp(path, false);
  if (inode === undefined) return;
  if (inode.kind !== "directory") return unlink(path);
  for (const [name] of entriesAt(path)) removeTree(join(path, name));
  rmdir(path);
};

const readdirRecursive: NodeFunction = (path, encoding, withTypes) => {
  const folders = systemCall("scandir", path, undefined, () => foldersAt(path, true));
  const nameOf = (name: string) => encoded(name, encoding);
  if (!withTypes) return folders.flatMap(({ folder, entries }) => entries.map(([name]) => nameOf(join(folder, name))));
  const all = folders.flatMap(({ entries }) => entries);
  return [
    all.map(([name]) => nameOf(name)),
    all.map(([, inode]) => direntTypeOf(inode)),
    folders.map(({ entries }) => entries.length),
    folders.map(({ folder }) => nameOf(folder)),
  ];
};

const cpSyncCheckPaths: NodeFunction = (from: PathLike, to: PathLike, follows, recursive) => {
  const reject = (code: string, text: string): never => {
    throw Object.assign(new Error(`${text}: ${from} to ${to}`), { code: `ERR_FS_${code}` });
  };
  const source = systemCall(follows ? "stat" : "lstat", from, undefined, () => inodeAt(from, follows));
  const known = lookUp(to, follows);
  const isDirectory = source.kind === "directory";
  if (source === known) reject("CP_EINVAL", "src and dest cannot be the same");
  if (known !== undefined && isDirectory !== (known.kind === "directory"))
    if (isDirectory) reject("CP_DIR_TO_NON_DIR", "Cannot overwrite non-directory with directory");
    else reject("CP_NON_DIR_TO_DIR", "Cannot overwrite directory with non-directory");
  if (isDirectory && resolve(`${to}`).startsWith(`${resolve(`${from}`)}/`))
    reject("CP_EINVAL", "Cannot copy a directory to a subdirectory of itself");
  if (isDirectory && !recursive) reject("EISDIR", "Recursive option not enabled, cannot copy a directory");
  if (source.kind === "socket") reject("CP_SOCKET", "Cannot copy a socket file");
  mkdir(dirname(`${to}`), 0o777, true);
};

const cpSyncOverrideFile: NodeFunction = (from, to, mode, preserveTimestamps) => {
  unlink(to);
  copyFile(from, to, mode);
  const { atime, mtime } = statSync(from);
  if (preserveTimestamps) utimesSync(to, atime, mtime);
};

/** With a filter, Node walks the tree in JavaScript. */
export const cpSyncCopyDir: NodeFunction = (from, to, ...flags) => {
  const [force, dereference, errorOnExist, verbatimSymlinks, preserveTimestamps] = flags;
  const options = { force, dereference, errorOnExist, verbatimSymlinks, preserveTimestamps };
  cpSync(from, to, { ...options, recursive: true, filter: () => true });
};

export const treeCalls: { readonly [name: string]: NodeFunction } = {
  rmSync: (path) => removeTree(`${path}`),
  readdirRecursive,
  cpSyncCheckPaths,
  cpSyncOverrideFile,
  cpSyncCopyDir,
};
