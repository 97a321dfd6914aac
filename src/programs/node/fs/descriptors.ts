// The open files of a process, and the system calls on them.
import { Buffer } from "node:buffer";
import { constants } from "node:fs";
import { basename } from "node:path";
import { grouped } from "../../../model/text/numbers.ts";
import { pageBytes } from "../../disk/file-contents.ts";
import type { FileSystem } from "../../disk/file-system.ts";
import { type DeviceInode, Errno, type FileInode, fail, type Inode, sizeOf } from "../../disk/inode.ts";
import type { Place } from "../../disk/path-walk.ts";
import { perProcess, running } from "../../process/simulated-process.ts";
import { systemError } from "../patch.ts";
import { tellRewriting } from "./disk-story.ts";

const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DSYNC, O_DIRECTORY, O_NOFOLLOW } = constants;

interface OpenFile {
  readonly files: FileSystem;
  readonly inode: Inode;
  readonly flags: number;
  /** As the program named it, for the story. */
  readonly path: string;
  position: number;
}

const table = perProcess((process) => {
  const { files } = process.machine;
  const standard = (["null", "output", "output"] as const).map((device) => files.newDevice(device));
  const open = new Map<number, OpenFile>(
    standard.map((inode, fd) => [fd, { files, inode, flags: O_RDWR, path: "", position: 0 }]),
  );
  process.onDispose(() => {
    for (const file of open.values()) file.files.count(file.inode, "opens", -1);
  });
  return open;
});
/** Node itself has the lower ones. */
const firstDescriptor = 17;

/** A path as Node gives it to its binding. */
export type PathLike = string | Uint8Array;

export const pathText = (path: PathLike): string => (typeof path === "string" ? path : Buffer.from(path).toString());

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
  process.moment(`create ${name}`);
  if (inode.kind === "directory" && process.files.freePages === 0) fail("ENOSPC");
  process.files.rename([directory, name, inode]);
};

const isWritable = (flags: number): boolean => (flags & (O_WRONLY | O_RDWR)) !== 0;

const resize = (files: FileSystem, file: FileInode, size: number): void => {
  running().moment("truncate");
  files.change(file, (contents) => contents.truncate(size));
};

const rewrites = (flags: number): boolean => (flags & O_TRUNC) !== 0 && isWritable(flags);

const tellOpen = (path: string, inode: FileInode, flags: number): void => {
  const overlaps = [...table().values()].some((file) => file.inode === inode && rewrites(file.flags));
  if (rewrites(flags)) tellRewriting("truncate", path, undefined, overlaps ? " during another write of it" : "");
  else if (overlaps) tellRewriting("open", path, sizeOf(inode), " during a write of it");
};

const inodeToOpen = (path: PathLike, flags: number, permissions: number): Inode => {
  const { files, umask, machine } = running();
  const place = placeAt(path, (flags & (O_NOFOLLOW | O_EXCL)) === 0);
  const { inode } = place;
  if ((flags & O_CREAT) !== 0 && (inode === undefined || (flags & O_EXCL) !== 0)) {
    if (pathText(path).endsWith("/")) fail("EISDIR");
    const file = files.newFile(permissions & ~umask);
    create(place, file);
    if (machine.isTracing && rewrites(flags) && (flags & O_EXCL) === 0) tellRewriting("create", pathText(path));
    return file;
  }
  if (inode === undefined) return fail("ENOENT");
  if (inode.kind === "directory") return isWritable(flags) ? fail("EISDIR") : inode;
  if (inode.kind === "device") return inode;
  if (inode.kind !== "file") return fail(inode.kind === "symlink" ? "ELOOP" : "ENXIO");
  if ((flags & O_DIRECTORY) !== 0) fail("ENOTDIR");
  if (rewrites(flags)) resize(files, inode, 0);
  if (machine.isTracing) tellOpen(pathText(path), inode, flags);
  return inode;
};

export const open = (path: PathLike, flags: number, mode: number): number =>
  systemCall("open", path, undefined, () => {
    const process = running();
    if (process.descriptors >= process.machine.descriptorsMax) fail("EMFILE");
    const inode = inodeToOpen(path, flags, mode & 0o7777);
    let fd = firstDescriptor;
    while (table().has(fd)) fd++;
    table().set(fd, { files: process.files, inode, flags, path: pathText(path), position: 0 });
    process.files.count(inode, "opens", 1);
    process.descriptors++;
    return fd;
  });

/** Runs a system call on an open file. */
export const withFile = <Result>(name: string, fd: number, call: (file: OpenFile) => Result): Result =>
  systemCall(name, undefined, undefined, () => call(table().get(fd) ?? fail("EBADF")));

export const close = (fd: number): void =>
  withFile("close", fd, ({ files, inode, flags, path, position }) => {
    if (running().machine.isTracing && inode.kind === "file" && rewrites(flags))
      tellRewriting("write", path, position || sizeOf(inode));
    table().delete(fd);
    files.count(inode, "opens", -1);
    if (fd >= firstDescriptor) running().descriptors--;
  });

export const sync = (fd: number): void =>
  withFile("fsync", fd, ({ files, inode, path }) => {
    running().moment(`sync ${basename(path)}`);
    files.sync(inode);
  });

/** Whether each write to a descriptor is a sync. */
export const isSynchronous = (fd: unknown): boolean => ((table().get(fd as number)?.flags ?? 0) & O_DSYNC) !== 0;

type Position = number | bigint | null | undefined;
const offsetOf = (position: Position): number | undefined =>
  (typeof position === "number" || typeof position === "bigint") && position >= 0 ? Number(position) : undefined;

const readDevice = ({ device }: DeviceInode, into: Uint8Array): number => {
  if (device === "random") running().random.fill(into);
  else if (device === "zero") into.fill(0);
  else return 0;
  return into.length;
};

export const read = (fd: number, into: Uint8Array, position: Position): number =>
  withFile("read", fd, (file) => {
    const { files, inode, flags } = file;
    if (inode.kind !== "file") return inode.kind === "device" ? readDevice(inode, into) : fail("EISDIR");
    if ((flags & O_WRONLY) !== 0) fail("EBADF");
    const count = files.contentsOf(inode).read(into, offsetOf(position) ?? file.position);
    if (offsetOf(position) === undefined) file.position += count;
    return count;
  });

/** Linux looks for a fatal signal between the pages of a write. So a fault may strike once within a large one. */
const cutOf = (length: number, at: number): number => {
  if (length <= pageBytes) return length;
  const firstBytes = pageBytes - (at % pageBytes);
  return firstBytes + pageBytes * running().timing.below(Math.ceil((length - firstBytes) / pageBytes));
};

const writePages = ({ files, path }: OpenFile, inode: FileInode, bytes: Uint8Array, at: number): number => {
  const process = running();
  const cut = cutOf(bytes.length, at);
  const writePart = (from: number, to: number): number =>
    files.change(inode, (contents) => contents.write(bytes.subarray(from, to), at + from, files.freePages));
  let count = writePart(0, cut);
  if (count === cut && cut < bytes.length) {
    process.machine.moment(`finish ${basename(path)}`);
    if (process.isAlive) count += writePart(cut, bytes.length);
  }
  if (count > 0 && count < bytes.length) {
    const cause = process.isAlive ? "the disk is full" : "the process has ended";
    process.machine.remark(`short write to ${path}, ${grouped(count)} of ${grouped(bytes.length)} bytes: ${cause}`);
  }
  process.assertAlive();
  return count;
};

/** Returns the number of bytes written, which is less than all if the disk fills up. */
export const write = (fd: number, bytes: Uint8Array, position: Position): number =>
  withFile("write", fd, (file) => {
    const { inode, flags } = file;
    if (inode.kind === "device" && inode.device === "output") running().machine.print(Buffer.from(bytes).toString());
    if (inode.kind === "device") return bytes.length;
    if (inode.kind !== "file" || !isWritable(flags)) return fail("EBADF");
    if (bytes.length === 0) return 0;
    running().moment(`write ${basename(file.path)}`);
    const at = (flags & O_APPEND) !== 0 ? sizeOf(inode) : (offsetOf(position) ?? file.position);
    const count = writePages(file, inode, bytes, at);
    if (count === 0) fail("ENOSPC");
    if (offsetOf(position) === undefined) file.position = at + count;
    if (isSynchronous(fd)) sync(fd);
    return count;
  });

export const truncate = (fd: number, size = 0): void =>
  withFile("ftruncate", fd, ({ files, inode, flags }) =>
    inode.kind === "file" && isWritable(flags) ? resize(files, inode, Math.max(0, size)) : fail("EINVAL"),
  );
