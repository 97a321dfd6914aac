// The functions of `node:fs` that work on names and attributes, in their synchronous form.
import { Buffer } from "node:buffer";
import { constants, Dirent } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pageBytes } from "../../disk/file-contents.ts";
import { Errno, fail, type Inode } from "../../disk/inode.ts";
import { diskPages } from "../../disk/space.ts";
import { running } from "../../process/simulated-process.ts";
import { type NodeFunction, refuse } from "../patch.ts";
import {
  create,
  inodeAt,
  type PathLike,
  pathText,
  permissionsOf,
  placeAt,
  systemCall,
  withFile,
  wrongValue,
} from "./descriptors.ts";
import { Directory } from "./directory.ts";
import { asBigInts, kindTests, statsOf } from "./stats.ts";

/** A string stands for the encoding. */
export const optionsOf = <Options extends object>(given: Options | string | null | undefined): Partial<Options> => {
  const options: { readonly encoding?: string } = typeof given === "string" ? { encoding: given } : (given ?? {});
  const { encoding } = options;
  if (encoding && encoding !== "buffer" && !Buffer.isEncoding(encoding)) throw wrongValue("encoding", encoding);
  return options as Partial<Options>;
};

type Encoded = { readonly encoding?: BufferEncoding | "buffer" | null } | string;

const encoded = (name: string, options?: Encoded): string | Buffer => {
  const { encoding } = optionsOf(options);
  return encoding === "buffer" ? Buffer.from(name) : Buffer.from(name).toString(encoding ?? "utf8");
};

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
  (path, options) =>
    onPath(name, path, () => {
      const follows = name === "stat";
      const inode =
        options?.throwIfNoEntry === false ? lookUp(path, follows, /ENOENT|ENOTDIR/) : inodeAt(path, follows);
      return inode && statsOf(inode, options);
    });

const makeDirectory = (path: PathLike, permissions: number): void =>
  create(placeAt(path, false), running().files.newDirectory(permissions & ~running().umask));

/** Returns the first directory that it has made. */
const makeDirectories = (path: string, permissions: number): string | undefined => {
  const known = lookUp(path, true);
  if (known?.kind === "directory") return undefined;
  const first =
    known === undefined && lookUp(dirname(path), true) === undefined
      ? makeDirectories(dirname(path), permissions)
      : path;
  makeDirectory(path, permissions);
  return first;
};

const mkdir: NodeFunction = (path, options) =>
  onPath("mkdir", path, () => {
    const { recursive = false, mode = undefined } = typeof options === "object" ? (options ?? {}) : { mode: options };
    const permissions = permissionsOf(mode, 0o777);
    return recursive
      ? makeDirectories(resolve(running().folder, pathText(path)), permissions)
      : makeDirectory(path, permissions);
  });

const nameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

const mkdtemp: NodeFunction = (prefix, options) =>
  onPath("mkdtemp", `${pathText(prefix)}XXXXXX`, () => {
    const { random } = running();
    const path =
      pathText(prefix) + Array.from({ length: 6 }, () => nameCharacters[random.below(nameCharacters.length)]).join("");
    makeDirectory(path, 0o700);
    return encoded(path, options);
  });

/** The entries of a directory, by name. */
export const entriesAt = (path: PathLike): readonly (readonly [string, Inode])[] => {
  const inode = inodeAt(path);
  if (inode.kind !== "directory") return fail("ENOTDIR");
  return [...running().files.entriesOf(inode)].sort(([one], [other]) => (one < other ? -1 : 1));
};

const direntOf = (name: string | Buffer, { kind }: Inode, parentPath: string): object => ({
  __proto__: { __proto__: Dirent.prototype, ...kindTests(kind) },
  name,
  parentPath,
  path: parentPath,
});

const readdir: NodeFunction = (path, options, syscall = "scandir") =>
  onPath(syscall, path, () => {
    const { withFileTypes, recursive } = optionsOf<{ withFileTypes: boolean; recursive: boolean }>(options);
    const [found, folders]: [unknown[], string[]] = [[], [""]];
    for (const folder of folders) {
      const parent = folder === "" ? pathText(path) : join(pathText(path), folder);
      for (const [name, inode] of entriesAt(parent)) {
        found.push(
          withFileTypes ? direntOf(encoded(name, options), inode, parent) : encoded(join(folder, name), options),
        );
        if (recursive && inode.kind === "directory") folders.push(join(folder, name));
      }
    }
    return found;
  });

const remove = (path: PathLike, check: (inode: Inode) => void): void => {
  const { directory, name, inode } = placeAt(path, false);
  check(inode ?? fail("ENOENT"));
  if (/(?:^|\/)\.$/.test(pathText(path))) fail("EINVAL");
  running().moment();
  running().files.rename([directory, name, undefined]);
};

const checkEmpty = (inode: Inode): void => {
  if (inode.kind !== "directory") fail("ENOTDIR");
  else if (running().files.entriesOf(inode).size > 0) fail("ENOTEMPTY");
};

export const unlink = (path: PathLike): void =>
  onPath("unlink", path, () => remove(path, ({ kind }) => (kind === "directory" ? fail("EISDIR") : undefined)));

export const rmdir = (path: PathLike, options?: { readonly recursive?: boolean }): void =>
  options?.recursive
    ? refuse("the option recursive of fs.rmdir", "use fs.rm")
    : onPath("rmdir", path, () => remove(path, checkEmpty));

const rename: NodeFunction = (path, dest) =>
  systemCall("rename", path, dest, () => {
    const [from, to] = [placeAt(path, false), placeAt(dest, false)];
    const { inode = fail("ENOENT") } = from;
    if (to.inode === inode) return;
    if (inode.kind !== "directory" && pathText(dest).endsWith("/")) fail("ENOTDIR");
    if (to.path.startsWith(`${from.path}/`)) fail("EINVAL");
    if (inode.kind === "directory" && to.inode !== undefined) checkEmpty(to.inode);
    else if (to.inode?.kind === "directory") fail("EISDIR");
    running().moment();
    running().files.rename([to.directory, to.name, inode], [from.directory, from.name, undefined]);
  });

const link: NodeFunction = (path, dest) =>
  systemCall("link", path, dest, () => {
    const inode = inodeAt(path, false);
    create(placeAt(dest, false), inode.kind === "directory" ? fail("EPERM") : inode);
  });

const readlink: NodeFunction = (path, options) =>
  onPath("readlink", path, () => {
    const inode = inodeAt(path, false);
    return inode.kind === "symlink" ? encoded(inode.target, options) : fail("EINVAL");
  });

const statfs: NodeFunction = (path, options) =>
  onPath("statfs", path, () => {
    inodeAt(path);
    const free = running().files.freePages;
    const numbers = {
      type: 0xef53,
      bsize: pageBytes,
      blocks: diskPages,
      bfree: free,
      bavail: free,
      files: 1e7,
      ffree: 1e7,
    };
    return options?.bigint === true ? asBigInts(numbers) : numbers;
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
  };
  return {
    [name]: (path, ...args) => onPath(syscall, path, () => apply(inodeAt(path), args)),
    [`l${name}`]: (path, ...args) => onPath(`l${syscall}`, path, () => apply(inodeAt(path, false), args)),
    [`f${name}`]: (fd, ...args) => withFile(`f${syscall}`, fd, ({ inode }) => apply(inode, args)),
  };
};

const timeMsOf = (time: Date | number | string): number =>
  typeof time === "object" ? time.getTime() : Number(time) * 1_000;

export const nameFunctions: { readonly [name: string]: NodeFunction } = {
  access,
  stat: stat("stat"),
  lstat: stat("lstat"),
  fstat: (fd, options) => withFile("fstat", fd, ({ inode }) => statsOf(inode, options)),
  statfs,
  mkdir,
  mkdtemp,
  readdir: (path, options) => readdir(path, options),
  opendir: (path, options) =>
    new Directory(pathText(path), readdir(path, { ...optionsOf(options), withFileTypes: true }, "opendir")),
  unlink,
  rmdir,
  rename,
  link,
  readlink,
  symlink: (target, path) =>
    systemCall("symlink", target, path, () => create(placeAt(path, false), running().files.newLink(pathText(target)))),
  realpath: (path, options) => onPath("realpath", path, () => inodeAt(path) && encoded(placeAt(path).path, options)),
  ...attributeChanges("chmod", (inode, mode: number) => {
    inode.permissions = permissionsOf(mode, 0);
  }),
  ...attributeChanges("chown", (_, uid: number, gid: number) => {
    if (uid > 0 || gid > 0) refuse("a file owner other than root");
  }),
  ...attributeChanges(
    "utimes",
    (inode, accessed: Date, modified: Date) => {
      inode.accessedMs = timeMsOf(accessed);
      inode.modifiedMs = timeMsOf(modified);
    },
    "utime",
  ),
};
