// The open files of a process, and the system calls on them.
import { Buffer } from "node:buffer";
import { constants } from "node:fs";
import { fileURLToPath } from "node:url";
import { inspect } from "node:util";
import type { FileSystem } from "../../disk/file-system.ts";
import { Errno, type FileInode, fail, type Inode, sizeOf } from "../../disk/inode.ts";
import type { Place } from "../../disk/path-walk.ts";
import { perProcess, running } from "../../process/simulated-process.ts";
import { systemError, wrongType } from "../patch.ts";

const { O_RDONLY, O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_SYNC, O_DSYNC, O_DIRECTORY, O_NOFOLLOW } =
  constants;

interface OpenFile {
  readonly files: FileSystem;
  readonly inode: Inode;
  readonly flags: number;
  position: number;
}

const table = perProcess((process) => {
  const { files } = process.machine;
  const standard = (["null", "output", "output"] as const).map((device) => files.newDevice(device));
  const open = new Map<number, OpenFile>(
    standard.map((inode, fd) => [fd, { files, inode, flags: O_RDWR, position: 0 }]),
  );
  process.onDispose(() => {
    for (const file of open.values()) file.files.count(file.inode, "opens", -1);
  });
  return open;
});
/** Node itself has the lower ones. */
const firstDescriptor = 17;

export type PathLike = string | Uint8Array | URL;

/** An error as Node throws it for an argument with a wrong value. */
export const wrongValue = (name: string, value: unknown): Error =>
  Object.assign(new TypeError(`The argument '${name}' is invalid. Received ${inspect(value)}`), {
    code: "ERR_INVALID_ARG_VALUE",
  });

const textOf = (path: unknown): string => {
  if (typeof path === "string") return path;
  if (path instanceof Uint8Array) return Buffer.from(path).toString();
  if (path instanceof URL) return fileURLToPath(path);
  throw wrongType("path", "string or an instance of Buffer or URL");
};

export const pathText = (path: unknown): string => {
  const text = textOf(path);
  if (text.includes("\0")) throw wrongValue("path", text);
  return text;
};

/** Runs a system call of the running process, and throws Node's error if it fails. */
export const systemCall = <Result>(
  name: string,
  path: PathLike | undefined,
  dest: PathLike | undefined,
  call: () => Result,
): Result => {
  if (!running().isRetryingAfterEnd) running().assertAlive();
  try {
    return call();
  } catch (thrown) {
    if (!(thrown instanceof Errno)) throw thrown;
    throw systemError(thrown.code, name, ...[path, dest].map((one) => (one === undefined ? undefined : pathText(one))));
  }
};

export const placeAt = (path: PathLike, followsLast = true): Place => {
  const { files, folder } = running();
  const text = pathText(path);
  return text === "" ? fail("ENOENT") : files.find(text.startsWith("/") ? text : `${folder}/${text}`, followsLast);
};

export const inodeAt = (path: PathLike, followsLast = true): Inode =>
  placeAt(path, followsLast).inode ?? fail("ENOENT");

/** Gives a new inode its first name. A directory takes a page. */
export const create = ({ directory, name, inode: known }: Place, inode: Inode): void => {
  const process = running();
  if (known !== undefined) fail("EEXIST");
  process.moment();
  if (inode.kind === "directory" && process.files.freePages === 0) fail("ENOSPC");
  process.files.rename([directory, name, inode]);
};

export const permissionsOf = (mode: number | string | undefined | null, usual: number): number => {
  if (typeof mode === "string" && !/^[0-7]+$/.test(mode)) throw wrongValue("mode", mode);
  return (typeof mode === "string" ? Number.parseInt(mode, 8) : (mode ?? usual)) & 0o7777;
};

const flagsOf = (flags: string | number): number => {
  if (typeof flags === "number") return flags;
  if (!/^(?:rs?|sr|wx?|xw|a[xs]?|[xs]a)\+?$/.test(flags)) throw wrongValue("flags", flags);
  const base = flags.replace(/[xs+]/g, "");
  const access = flags.includes("+") ? O_RDWR : base === "r" ? O_RDONLY : O_WRONLY;
  const creation = base === "r" ? 0 : O_CREAT | (base === "w" ? O_TRUNC : O_APPEND);
  return access | creation | (flags.includes("x") ? O_EXCL : 0) | (flags.includes("s") ? O_SYNC : 0);
};

const isWritable = (flags: number): boolean => (flags & (O_WRONLY | O_RDWR)) !== 0;

const resize = (files: FileSystem, file: FileInode, size: number): void => {
  running().moment();
  files.change(file, (contents) => contents.truncate(size));
};

const inodeToOpen = (path: PathLike, flags: number, permissions: number): Inode => {
  const { files, umask } = running();
  const place = placeAt(path, (flags & (O_NOFOLLOW | O_EXCL)) === 0);
  const { inode } = place;
  if ((flags & O_CREAT) !== 0 && (inode === undefined || (flags & O_EXCL) !== 0)) {
    if (pathText(path).endsWith("/")) fail("EISDIR");
    const file = files.newFile(permissions & ~umask);
    create(place, file);
    return file;
  }
  if (inode === undefined) return fail("ENOENT");
  if (inode.kind === "directory") return isWritable(flags) ? fail("EISDIR") : inode;
  if (inode.kind === "device") return inode;
  if (inode.kind !== "file") return fail(inode.kind === "symlink" ? "ELOOP" : "ENXIO");
  if ((flags & O_DIRECTORY) !== 0) fail("ENOTDIR");
  if ((flags & O_TRUNC) !== 0 && isWritable(flags)) resize(files, inode, 0);
  return inode;
};

export const open = (path: PathLike, given?: string | number | null, mode?: number | string | null): number =>
  systemCall("open", path, undefined, () => {
    const process = running();
    const flags = flagsOf(given ?? "r");
    if (process.descriptors >= process.machine.descriptorsMax) fail("EMFILE");
    const inode = inodeToOpen(path, flags, permissionsOf(mode, 0o666));
    let fd = firstDescriptor;
    while (table().has(fd)) fd++;
    table().set(fd, { files: process.files, inode, flags, position: 0 });
    process.files.count(inode, "opens", 1);
    process.descriptors++;
    return fd;
  });

/** Runs a system call on an open file. */
export const withFile = <Result>(name: string, fd: number, call: (file: OpenFile) => Result): Result => {
  if (typeof fd !== "number") throw wrongType("fd", "number");
  return systemCall(name, undefined, undefined, () => call(table().get(fd) ?? fail("EBADF")));
};

export const close = (fd: number): void =>
  withFile("close", fd, ({ files, inode }) => {
    table().delete(fd);
    files.count(inode, "opens", -1);
    if (fd >= firstDescriptor) running().descriptors--;
  });

export const sync = (fd: number): void =>
  withFile("fsync", fd, ({ files, inode }) => {
    running().moment();
    files.sync(inode);
  });

/** Whether each write to a descriptor is a sync. */
export const isSynchronous = (fd: unknown): boolean => ((table().get(fd as number)?.flags ?? 0) & O_DSYNC) !== 0;

type Position = number | bigint | null | undefined;
const offsetOf = (position: Position): number | undefined =>
  (typeof position === "number" || typeof position === "bigint") && position >= 0 ? Number(position) : undefined;

export const read = (fd: number, into: Uint8Array, position: Position): number =>
  withFile("read", fd, (file) => {
    const { files, inode, flags } = file;
    if (inode.kind !== "file") return inode.kind === "device" ? 0 : fail("EISDIR");
    if ((flags & O_WRONLY) !== 0) fail("EBADF");
    const count = files.contentsOf(inode).read(into, offsetOf(position) ?? file.position);
    if (offsetOf(position) === undefined) file.position += count;
    return count;
  });

/** Returns the number of bytes written, which is less than all if the disk fills up. */
export const write = (fd: number, bytes: Uint8Array, position: Position): number =>
  withFile("write", fd, (file) => {
    const { files, inode, flags } = file;
    if (inode.kind === "device" && inode.device === "output") running().machine.print(Buffer.from(bytes).toString());
    if (inode.kind === "device") return bytes.length;
    if (inode.kind !== "file" || !isWritable(flags)) return fail("EBADF");
    if (bytes.length === 0) return 0;
    running().moment();
    const at = (flags & O_APPEND) !== 0 ? sizeOf(inode) : (offsetOf(position) ?? file.position);
    const count = files.change(inode, (contents) => contents.write(bytes, at, files.freePages));
    if (count === 0) fail("ENOSPC");
    if (offsetOf(position) === undefined) file.position = at + count;
    if (isSynchronous(fd)) sync(fd);
    return count;
  });

export const truncate = (fd: number, size = 0): void =>
  withFile("ftruncate", fd, ({ files, inode, flags }) =>
    inode.kind === "file" && isWritable(flags) ? resize(files, inode, Math.max(0, size)) : fail("EINVAL"),
  );
