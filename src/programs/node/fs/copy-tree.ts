// `fs.cp`, made of the other functions of `node:fs`, so that a fault can strike between any two of its steps.
import { dirname, isAbsolute, join, resolve } from "node:path";
import type { DirectoryInode, Inode } from "../../disk/inode.ts";
import { running } from "../../process/simulated-process.ts";
import { type Calls, copyFile, pathError } from "./contents.ts";
import { inodeAt, type PathLike, pathText, systemCall } from "./descriptors.ts";
import { entriesAt, lookUp, nameFunctions, unlink } from "./names.ts";

interface CopyOptions {
  readonly dereference?: boolean;
  readonly errorOnExist?: boolean;
  readonly force?: boolean;
  readonly mode?: number;
  readonly preserveTimestamps?: boolean;
  readonly recursive?: boolean;
  readonly verbatimSymlinks?: boolean;
  filter?(from: string, to: string): unknown;
}

const reject = (code: string, path: string, text: string): never => {
  throw pathError(`ERR_FS_${code}`, "cp", path, `${text}:`);
};

const checkPair = (from: string, to: string, source: Inode, known: Inode | undefined): void => {
  const isDirectory = source.kind === "directory";
  if (source === known) reject("CP_EINVAL", to, "src and dest cannot be the same");
  if (known !== undefined && isDirectory !== (known.kind === "directory"))
    if (isDirectory) reject("CP_DIR_TO_NON_DIR", to, "Cannot overwrite non-directory with directory");
    else reject("CP_NON_DIR_TO_DIR", to, "Cannot overwrite directory with non-directory");
  if (isDirectory && resolve(to).startsWith(`${resolve(from)}/`))
    reject("CP_EINVAL", to, "Cannot copy a directory to a subdirectory of itself");
  if (source.kind === "socket") reject("CP_SOCKET", to, "Cannot copy a socket file");
};

function* copyDirectory(from: string, to: string, source: DirectoryInode, options: CopyOptions): Calls<void> {
  if (!options.recursive) reject("EISDIR", from, "Recursive option not enabled, cannot copy a directory");
  nameFunctions["mkdir"]!(to, { recursive: true, mode: source.permissions });
  for (const [name] of systemCall("opendir", from, undefined, () => entriesAt(from)))
    yield* copyTree(join(from, name), join(to, name), options);
}

function* copyPlainFile(from: string, to: string, source: Inode, options: CopyOptions): Calls<void> {
  if (lookUp(to, false) !== undefined) {
    if (options.force === false)
      return options.errorOnExist ? reject("CP_EEXIST", to, "Target already exists") : undefined;
    unlink(to);
  }
  yield* copyFile(from, to, options.mode);
  if (options.preserveTimestamps) nameFunctions["utimes"]!(to, source.accessedMs / 1_000, source.modifiedMs / 1_000);
}

const copyLink = (from: string, to: string, target: string, { verbatimSymlinks }: CopyOptions): void => {
  if (lookUp(to, false)?.kind === "symlink") unlink(to);
  const isKept = verbatimSymlinks || isAbsolute(target);
  nameFunctions["symlink"]!(isKept ? target : resolve(running().folder, dirname(from), target), to);
};

export function* copyTree(path: PathLike, dest: PathLike, options: CopyOptions = {}): Calls<void> {
  const [from, to, follows] = [pathText(path), pathText(dest), options.dereference === true];
  if (options.filter !== undefined && !(yield { value: options.filter(from, to) })) return;
  const source = systemCall(follows ? "stat" : "lstat", from, undefined, () => inodeAt(from, follows));
  checkPair(from, to, source, lookUp(to, follows));
  yield;
  nameFunctions["mkdir"]!(dirname(to), { recursive: true });
  if (source.kind === "directory") yield* copyDirectory(from, to, source, options);
  else if (source.kind === "symlink") copyLink(from, to, source.target, options);
  else yield* copyPlainFile(from, to, source, options);
}
