/*
 * The functions of `node:fs` that work on contents. Those that make several system calls are generators, which yield
 * between the calls. In their asynchronous forms, other work can come in at each such point, as it does on Node.
 */
import { Buffer } from "node:buffer";
import { constants } from "node:fs";
import { join } from "node:path";
import { fail, sizeOf } from "../../disk/inode.ts";
import { running } from "../../process/simulated-process.ts";
import { abortError, errnoOf, type NodeFunction, refuse, wrongType } from "../patch.ts";
import {
  close,
  inodeAt,
  open,
  type PathLike,
  pathText,
  placeAt,
  read,
  sync,
  systemCall,
  truncate,
  withFile,
  write,
} from "./descriptors.ts";
import { entriesAt, lookUp, optionsOf, rmdir, unlink } from "./names.ts";

/** Yields `sync` before a call that waits for the disk. A `value` of the program comes back once it has been awaited. */
export type Calls<Result> = Generator<"sync" | { readonly value: unknown } | undefined, Result, unknown>;

const viewOf = (buffer: unknown, name = "buffer"): Uint8Array => {
  if (!ArrayBuffer.isView(buffer)) throw wrongType(name, "string or an instance of Buffer, TypedArray, or DataView");
  return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength);
};

export const bytesOf = (data: unknown, encoding?: BufferEncoding | null): Uint8Array =>
  typeof data === "string" ? Buffer.from(data, encoding ?? "utf8") : viewOf(data, "data");

/** The part of a buffer and the position in the file, from either form of the arguments of `read` and `write`. */
const rangeOf = (buffer: unknown, args: readonly unknown[]): readonly [Uint8Array, number | null] => {
  const [first, second, third] = args;
  const given =
    typeof first === "object" && first !== null ? first : { offset: first, length: second, position: third };
  const { offset, length, position } = given as { readonly [name: string]: number | null | undefined };
  const all = viewOf(buffer);
  const [from, to] = [offset ?? 0, length === undefined || length === null ? all.length : (offset ?? 0) + length];
  if (from < 0 || to < from || to > all.length)
    throw Object.assign(new RangeError('The value of "length" is out of range.'), { code: "ERR_OUT_OF_RANGE" });
  return [all.subarray(from, to), position ?? null];
};

const readv: NodeFunction = (fd, buffers: readonly unknown[], position?: number | null) => {
  let total = 0;
  for (const buffer of buffers)
    total += read(fd, viewOf(buffer), typeof position === "number" ? position + total : null);
  return total;
};

interface FileOptions {
  readonly encoding: BufferEncoding | null;
  readonly flag: string | number;
  readonly mode: number;
  readonly flush: boolean;
  readonly signal: AbortSignal;
}

/** Opens a path for the time of `work`. A descriptor is used as it is. */
function* withOpen<Result>(
  file: PathLike | number,
  { flag, mode, signal }: Partial<FileOptions>,
  work: (fd: number) => Calls<Result>,
): Calls<Result> {
  if (signal?.aborted) throw abortError(signal);
  if (typeof file === "number") return yield* work(file);
  const fd = open(file, flag, mode);
  try {
    yield;
    if (signal?.aborted) throw abortError(signal);
    return yield* work(fd);
  } finally {
    if (running().isAlive) close(fd);
  }
}

function* readFile(file: PathLike | number, given?: Partial<FileOptions> | string): Calls<string | Buffer> {
  const options = optionsOf(given);
  if ("buffer" in options) refuse("the option buffer of fs.readFile");
  const bytes = yield* withOpen(file, options, function* (fd) {
    const buffer = Buffer.alloc(withFile("fstat", fd, ({ inode }) => sizeOf(inode)));
    yield;
    return buffer.subarray(0, read(fd, buffer, null));
  });
  return options.encoding ? bytes.toString(options.encoding) : bytes;
}

const writeAll = (fd: number, bytes: Uint8Array): void => {
  for (let done = 0; done < bytes.length; ) done += write(fd, bytes.subarray(done), null);
};

/** The chunks of an iterable or a stream, which only the form with promises accepts as data. */
export class Chunks {
  readonly iterator: AsyncGenerator<unknown>;

  constructor(source: Iterable<unknown> | AsyncIterable<unknown>) {
    this.iterator = (async function* () {
      yield* source;
    })();
  }
}

function* writeChunks(fd: number, { iterator }: Chunks, { encoding, signal }: Partial<FileOptions>): Calls<void> {
  try {
    for (;;) {
      const { done, value } = (yield { value: iterator.next() }) as IteratorResult<unknown>;
      if (done) return;
      if (signal?.aborted) throw abortError(signal);
      writeAll(fd, bytesOf(value, encoding));
    }
  } finally {
    iterator.return(undefined).catch(() => undefined);
  }
}

const writingFile = (usualFlag: string) =>
  function* (file: PathLike | number, data: unknown, given?: Partial<FileOptions> | string): Calls<void> {
    const options = optionsOf(given);
    const source = data instanceof Chunks ? data : bytesOf(data, options.encoding);
    yield* withOpen(file, { ...options, flag: options.flag || usualFlag }, function* (fd) {
      if (source instanceof Chunks) yield* writeChunks(fd, source, options);
      else writeAll(fd, source);
      if (options.flush === true) yield* syncing(fd);
    });
  };

export function* copyFile(path: PathLike, dest: PathLike, mode = 0): Calls<void> {
  const isExclusive = (mode & constants.COPYFILE_EXCL) !== 0;
  const source = systemCall("copyfile", path, dest, () => {
    const [from, to] = [inodeAt(path), placeAt(dest).inode];
    if (isExclusive && to !== undefined) fail("EEXIST");
    return from.kind === "directory" || to?.kind === "directory" ? fail("EISDIR") : from;
  });
  if (lookUp(dest, true) === source) return;
  yield* writingFile(isExclusive ? "wx" : "w")(dest, yield* readFile(path));
  const copy = lookUp(dest, true);
  if (copy !== undefined) copy.permissions = source.permissions;
}

/** An error that `rm` or `cp` finds by itself, and not by a system call. */
export const pathError = (code: string, syscall: string, path: string, text: string): Error =>
  Object.assign(new Error(`${text} ${path}`), { name: "SystemError", code, syscall, path });

const isDirectoryText = "Path is a directory: rm returned EISDIR (is a directory)";

function* rm(path: PathLike, options?: { readonly recursive?: boolean; readonly force?: boolean }): Calls<void> {
  const inode = systemCall("lstat", path, undefined, () =>
    options?.force ? lookUp(path, false, /ENOENT/) : inodeAt(path, false),
  );
  if (inode === undefined) return;
  if (inode.kind !== "directory") return unlink(path);
  if (!options?.recursive)
    throw Object.assign(pathError("ERR_FS_EISDIR", "rm", pathText(path), isDirectoryText), {
      errno: -errnoOf("EISDIR"),
    });
  for (const [name] of entriesAt(path)) {
    yield* rm(join(pathText(path), name), { recursive: true, force: true });
    yield;
  }
  rmdir(path);
}

function* syncing(fd: number): Calls<void> {
  yield "sync";
  sync(fd);
}

export const contentFunctions: { readonly [name: string]: NodeFunction } = {
  open,
  close,
  fsync: syncing,
  fdatasync: syncing,
  ftruncate: truncate,
  read: (fd, buffer, ...args) => read(fd, ...rangeOf(buffer, args)),
  readv,
  write: (fd, data, ...args) =>
    typeof data === "string" ? write(fd, bytesOf(data, args[1]), args[0]) : write(fd, ...rangeOf(data, args)),
  writev: (fd, buffers: readonly unknown[], position) =>
    write(fd, Buffer.concat(buffers.map((one) => viewOf(one))), position),
  readFile,
  writeFile: writingFile("w"),
  appendFile: writingFile("a"),
  copyFile,
  rm,
  truncate: (path, size) =>
    withOpen(path, { flag: "r+" }, function* (fd) {
      yield;
      truncate(fd, size);
    }),
};
