// The functions of the binding that work on names and attributes.
import { Buffer } from "node:buffer";
import { constants } from "node:fs";
import { dirname, join } from "node:path";
import { Errno, fail, type Inode } from "../../disk/inode.ts";
import { running } from "../../process/simulated-process.ts";
import { errnoOf, type NodeFunction, refuse } from "../patch.ts";
import { create, inodeAt, type PathLike, pathText, placeAt, systemCall, withFile } from "./descriptors.ts";
import { direntTypeOf, diskStatsOf, statsOf } from "./stats.ts";

export const encoded = (name: string, encoding?: BufferEncoding | "buffer" | null): string | Buffer =>
  encoding === "buffer" ? Buffer.from(name) : Buffer.from(name).toString(encoding || "utf8");

const onPath = <Result>(name: string, path: PathLike, call: () => Result): Result =>
  systemCall(name, path, undefined, call);

/** The inode at a path; undefined if there is none for one of these reasons. */
export const lookUp = (path: PathLike, followsLast: boolean, reasons: RegExp = /./): Inode | undefined => {
  try {
    return placeAt(path, followsLast).inode;
  } catch (thrown) {
    if (thrown instanceof Errno && reasons.test(thrown.code)) return undefined;
    throw thrown;
  }
};

const stat =
  (name: "stat" | "lstat"): NodeFunction =>
  (path, isBig, _request, throwIfNoEntry) =>
    onPath(name, path, () => {
      const follows = name === "stat";
      const inode = throwIfNoEntry === false ? lookUp(path, follows, /ENOENT|ENOTDIR/) : inodeAt(path, follows);
      return inode && statsOf(inode, isBig);
    });

const internalModuleStat: NodeFunction = (...args) => {
  const inode = lookUp(args.at(-1), true);
  return inode === undefined ? errnoOf("ENOENT") : Number(inode.kind === "directory");
};

const makeDirectory = (path: PathLike, permissions: number): void =>
  create(placeAt(path, false), running().files.newDirectory(permissions & ~running().umask));

/** Returns the first directory that it has made. */
const makeDirectories = (path: string, permissions: number): string | undefined => {
  const known = lookUp(path, true);
  if (known?.kind === "directory") return undefined;
  const lacksParent = known === undefined && dirname(path) !== path && lookUp(dirname(path), true) === undefined;
  const first = lacksParent ? makeDirectories(dirname(path), permissions) : path;
  // A path that ends in `..` exists as soon as its parent does.
  if (lookUp(path, true)?.kind !== "directory") makeDirectory(path, permissions);
  return first;
};

export const mkdir = (path: PathLike, permissions: number, isRecursive: boolean): unknown =>
  onPath("mkdir", path, () => (isRecursive ? makeDirectories : makeDirectory)(pathText(path), permissions & 0o7777));

const nameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

const mkdtemp: NodeFunction = (prefix, encoding) =>
  onPath("mkdtemp", `${pathText(prefix)}XXXXXX`, () => {
    const { random } = running();
    const path =
      pathText(prefix) + Array.from({ length: 6 }, () => nameCharacters[random.below(nameCharacters.length)]).join("");
    makeDirectory(path, 0o700);
    return encoded(path, encoding);
  });

type Entries = readonly (readonly [name: string, inode: Inode])[];

/** The entries of a directory, by name. */
export const entriesAt = (path: PathLike): Entries => {
  const inode = inodeAt(path);
  if (inode.kind !== "directory") return fail("ENOTDIR");
  return [...running().files.entriesOf(inode)].sort(([one], [other]) => (one < other ? -1 : 1));
};

/** A directory and perhaps all below it, level by level, each with its relative path. */
export const foldersAt = (path: PathLike, isRecursive: boolean): readonly { folder: string; entries: Entries }[] => {
  const found = [{ folder: "", entries: entriesAt(path) }];
  for (const { folder: parent, entries } of isRecursive ? found : [])
    for (const [name] of entries.filter(([, { kind }]) => kind === "directory"))
      found.push({ folder: join(parent, name), entries: entriesAt(join(pathText(path), parent, name)) });
  return found;
};

const readdir: NodeFunction = (path, encoding, withTypes) => {
  const entries = onPath("scandir", path, () => entriesAt(path));
  const names = entries.map(([name]) => encoded(name, encoding));
  return withTypes ? [names, entries.map(([, inode]) => direntTypeOf(inode))] : names;
};

const remove = (path: PathLike, check: (inode: Inode) => void): void => {
  const { directory, name, inode } = placeAt(path, false);
  check(inode ?? fail("ENOENT"));
  if (/(?:^|\/)\.$/.test(pathText(path))) fail("EINVAL");
  running().moment(`remove ${name}`);
  running().files.rename([directory, name, undefined]);
};

const checkEmpty = (inode: Inode): void => {
  if (inode.kind !== "directory") fail("ENOTDIR");
  else if (running().files.entriesOf(inode).size > 0) fail("ENOTEMPTY");
};

export const unlink = (path: PathLike): void =>
  onPath("unlink", path, () => remove(path, ({ kind }) => (kind === "directory" ? fail("EISDIR") : undefined)));

export const rmdir = (path: PathLike): void => onPath("rmdir", path, () => remove(path, checkEmpty));

const rename: NodeFunction = (path, dest) =>
  systemCall("rename", path, dest, () => {
    const from = placeAt(path, false);
    const to = placeAt(dest, false);
    const { inode = fail("ENOENT") } = from;
    if (to.inode === inode) return;
    if (inode.kind !== "directory" && pathText(dest).endsWith("/")) fail("ENOTDIR");
    if (to.path.startsWith(`${from.path}/`)) fail("EINVAL");
    if (inode.kind === "directory" && to.inode !== undefined) checkEmpty(to.inode);
    else if (to.inode?.kind === "directory") fail("EISDIR");
    running().moment(`rename ${to.name}`);
    running().files.rename([to.directory, to.name, inode], [from.directory, from.name, undefined]);
  });

const link: NodeFunction = (path, dest) =>
  systemCall("link", path, dest, () => {
    const inode = inodeAt(path, false);
    create(placeAt(dest, false), inode.kind === "directory" ? fail("EPERM") : inode);
  });

const readlink: NodeFunction = (path, encoding) =>
  onPath("readlink", path, () => {
    const inode = inodeAt(path, false);
    return inode.kind === "symlink" ? encoded(inode.target, encoding) : fail("EINVAL");
  });

/** Programs run as root, so only the right to execute can be missing. */
const access: NodeFunction = (path, mode) =>
  onPath("access", path, () => {
    const { permissions } = inodeAt(path);
    if ((mode & constants.X_OK) !== 0 && (permissions & 0o111) === 0) fail("EACCES");
  });

/** A change of attributes in its three forms: by path, by the path of a link, and by descriptor. */
const attributeChanges = (
  name: string,
  change: (inode: Inode, ...args: never[]) => void,
  syscall = name,
): Record<string, NodeFunction> => {
  const apply = (inode: Inode, args: readonly unknown[]): void => {
    change(inode, ...(args as never[]));
    inode.changedMs = Date.now();
    running().files.tellWatches(inode);
  };
  return {
    [name]: (path, ...args) => onPath(syscall, path, () => apply(inodeAt(path), args)),
    [`l${name}`]: (path, ...args) => onPath(`l${syscall}`, path, () => apply(inodeAt(path, false), args)),
    [`f${name}`]: (fd, ...args) => withFile(`f${syscall}`, fd, ({ inode }) => apply(inode, args)),
  };
};

export const nameCalls: { readonly [name: string]: NodeFunction } = {
  access,
  existsSync: (path) => lookUp(path, true) !== undefined,
  internalModuleStat,
  stat: stat("stat"),
  lstat: stat("lstat"),
  fstat: (fd, isBig) => withFile("fstat", fd, ({ inode }) => statsOf(inode, isBig)),
  statfs: (path, isBig) => onPath("statfs", path, () => inodeAt(path) && diskStatsOf(running().files.freePages, isBig)),
  mkdir,
  mkdtemp,
  readdir,
  unlink,
  rmdir,
  rename,
  link,
  readlink,
  symlink: (target, path) =>
    systemCall("symlink", target, path, () => create(placeAt(path, false), running().files.newLink(pathText(target)))),
  realpath: (path, encoding) => onPath("realpath", path, () => inodeAt(path) && encoded(placeAt(path).path, encoding)),
  ...attributeChanges("chmod", (inode, mode: number) => {
    inode.permissions = mode & 0o7777;
  }),
  ...attributeChanges("chown", (_, uid: number, gid: number) => {
    if (uid > 0 || gid > 0) refuse("a file owner other than root");
  }),
  ...attributeChanges(
    "utimes",
    (inode, accessedSeconds: number, modifiedSeconds: number) => {
      inode.accessedMs = accessedSeconds * 1_000;
      inode.modifiedMs = modifiedSeconds * 1_000;
    },
    "utime",
  ),
};
