import { basename, join } from "node:path";
import { crc32 } from "node:zlib";
import type { FileDamage, FileStore } from "../../../model/files/file-store.ts";
import { extended, type GrowingBytes, noBytes } from "../../../model/files/growing-bytes.ts";
import { damageIn, type Finding, LogCorruptError } from "../errors.ts";
import { type FileExtent, wrongBlockText } from "../repair/verify-parts.ts";
import { FullDiskWait } from "../wal/full-disk-wait.ts";
import type { Files, LogFile, Reader } from "./files.ts";
import { MappedBlocks } from "./mapped-blocks.ts";
import type { NodeDiskSpace } from "./node-disk-space.ts";
import { storageError } from "./node-files.ts";

/** Appended bytes are written once they reach this size, or after this time. Each write is a sync, so fewer are better. */
const writeBytes = 1024 * 1024;
const writeAfterMs = 200;
const backlogBytesMax = 16 * 1024 * 1024;
/**
 * The backlog limit while a write waits for disk space. It is higher because the entries that are already in the log
 * must still be applied, or reads would wait for them.
 */
const fullBacklogBytesMax = 256 * 1024 * 1024;
const cacheBytes = 16 * 1024 * 1024;
/** The most files that are open for reading. */
const readersMax = 128;

export interface FileStoreOptions {
  readonly directory: string;
  readonly files: Files & Required<Pick<Files, "readNow">>;
  /** The damage that ended the previous incarnation. */
  readonly damage?: FileDamage | undefined;
  /** Receives the damage that ends this incarnation. Called before `onFailure`. */
  readonly onDamage?: ((damage: FileDamage) => void) | undefined;
  /** Receives damage with which the node continues. */
  readonly onFinding?: (finding: Finding) => void;
  /** Must stop the node before it returns. */
  readonly onFailure: (error: Error) => void;
  /** Is notified of a full disk, and lends space from the reserve. Without it, a full disk is a failure. */
  readonly space?: NodeDiskSpace;
}

/** A file: its first `written` bytes are on disk, and `queued` and `buffered` follow them. */
interface OpenFile {
  written: number;
  readonly queued: Uint8Array[];
  buffered: GrowingBytes;
  length: number;
  /** False until its first write is queued. */
  hasName: boolean;
  /**
   * The checksum of the file's last block, and the checksum of the last block that is on disk. Unknown until a module
   * uses the file.
   */
  tailSum: number | undefined;
  writtenTailSum: number | undefined;
}

const fileOf = (length: number, hasName = false): OpenFile => ({
  written: length,
  queued: [],
  buffered: noBytes(),
  length,
  hasName,
  tailSum: undefined,
  writtenTailSum: undefined,
});

/** How the blocks of the files are checked. */
export const blockFormat: Pick<Required<FileStore>, "blockBytes" | "crc32"> = {
  blockBytes: 1_024,
  crc32: (before, bytes, from, to) => crc32(bytes.subarray(from, to), before),
};

/** The files of a node, in a directory. Writes reach the disk one after the other, off the event loop. */
export class NodeFileStore implements FileStore {
  readonly blockBytes: number = blockFormat.blockBytes;
  readonly cache: MappedBlocks = new MappedBlocks(this.blockBytes, cacheBytes);
  readonly crc32: NonNullable<FileStore["crc32"]> = blockFormat.crc32;
  damage: FileDamage | null;
  readonly space: NodeDiskSpace | undefined;
  readonly #options: FileStoreOptions;
  readonly #readers = new Map<string, Reader>();
  readonly #open = new Map<string, OpenFile>();
  readonly #fullDisk: FullDiskWait;
  #work: Promise<void> = Promise.resolve();
  #removals: Promise<void> = Promise.resolve();
  /** The last change of each file that is queued in `#work`, until that change is done. */
  readonly #changes = new Map<string, Promise<void>>();
  #timer: NodeJS.Timeout | undefined;
  #bufferedBytes = 0;
  #queuedBytes = 0;
  #syncs = 0;
  #synced = 0;
  #hasDirectory = false;
  #isOver = false;

  private constructor(options: FileStoreOptions) {
    this.#options = options;
    this.damage = options.damage ?? null;
    const { space } = options;
    this.space = space;
    this.#fullDisk = new FullDiskWait(async (error, shortage) => {
      space?.noteFull(error);
      const isUrgent = this.#syncs > this.#synced || this.isBacklogged;
      return !this.#isOver && (await space?.lendToFiles(shortage, isUrgent)) === true;
    });
    this.#fullDisk.set(space !== undefined);
    if (space !== undefined) space.files = this;
  }

  /** Lists the files. The directory is created only when something is written. */
  static async open(options: FileStoreOptions): Promise<NodeFileStore> {
    const store = new NodeFileStore(options);
    for (const name of await options.files.list(options.directory))
      store.#open.set(name, fileOf(await store.#using(name, (file) => file.size()), true));
    if (store.damage !== null && store.lengthOf(store.damage.name) <= store.damage.offset) store.damage = null;
    return store;
  }

  get synced(): number {
    return this.#synced;
  }

  get isBacklogged(): boolean {
    return this.#queuedBytes > (this.#fullDisk.isWaiting ? fullBacklogBytesMax : backlogBytesMax);
  }

  /** Whether a write waits for space. */
  get isWaiting(): boolean {
    return this.#fullDisk.isWaiting;
  }

  get unwrittenBytes(): number {
    return this.#bufferedBytes + this.#queuedBytes;
  }

  names(): readonly string[] {
    return [...this.#open.keys()];
  }

  lengthOf(name: string): number {
    return this.#open.get(name)?.length ?? 0;
  }

  /** The part of a file that a scan can verify, or null if there is none. */
  extentOf(name: string): FileExtent | null {
    const file = this.#open.get(name);
    if (file?.writtenTailSum === undefined || this.#isOver) return null;
    return { name, path: this.#pathOf(name), end: file.written, tailSum: file.writtenTailSum };
  }

  adopt(name: string, tailSum: number): void {
    const file = this.#open.get(name);
    if (file !== undefined) file.writtenTailSum = tailSum;
  }

  append(name: string, bytes: Uint8Array, tailSum?: number): void {
    const file = this.#open.get(name) ?? fileOf(0);
    if (file.length === 0) this.#open.set(name, file);
    file.buffered = file.buffered.length === 0 ? { bytes, length: bytes.length } : extended(file.buffered, bytes);
    file.length += bytes.length;
    file.tailSum = tailSum;
    this.#bufferedBytes += bytes.length;
    if (this.#bufferedBytes >= writeBytes) this.#flush();
    else this.#timer ??= setTimeout(() => this.#flush(), writeAfterMs).unref();
  }

  read(name: string, offset: number, length: number): Uint8Array {
    const { written, queued, buffered, length: fileLength } = this.#open.get(name) ?? fileOf(0);
    const end = Math.max(offset, Math.min(fileLength, offset + length));
    const onDisk = offset < written ? this.#readNow(name, offset, Math.min(end, written) - offset) : new Uint8Array(0);
    if (end <= written || offset + onDisk.length < written) return onDisk;
    const bytes = new Uint8Array(end - offset);
    bytes.set(onDisk);
    let start = written;
    for (const part of [...queued, buffered.bytes.subarray(0, buffered.length)]) {
      const from = Math.max(start, offset);
      const to = Math.min(start + part.length, end);
      if (from < to) bytes.set(part.subarray(from - start, to - start), from - offset);
      start += part.length;
    }
    return bytes;
  }

  /** Only for a file to which this process has not appended yet. */
  truncate(name: string, length: number): void {
    this.#open.set(name, fileOf(length, true));
    if (this.damage?.name === name && this.damage.offset >= length) this.damage = null;
    this.#enqueue(name, () => this.#using(name, (file) => file.truncate(length)));
  }

  remove(name: string): void {
    if (this.damage?.name === name) this.damage = null;
    this.#closeReader(name);
    const file = this.#open.get(name);
    this.#open.delete(name);
    for (const { length } of file?.queued ?? []) this.#queuedBytes -= length;
    // If the file never reached the disk, its directory may not exist either.
    if (file?.hasName !== true) return;
    const remove = async (): Promise<void> =>
      this.#isOver ? undefined : (this.space ?? this.#options.files).remove(this.#pathOf(name));
    if (this.#changes.has(name)) return this.#enqueue(name, remove);
    // Bypass the queue of writes: one of them may be waiting for the space that this removal frees.
    this.#removals = this.#removals.then(remove).catch((error: Error) => void this.fail(error));
  }

  sync(): number {
    const number = ++this.#syncs;
    this.#flush();
    this.#enqueue("", async () => {
      // Each write was durable already. Removing a file that doesn't exist syncs the directory, which makes the names
      // durable too.
      await this.#options.files.remove(this.#pathOf("none"));
      this.#synced = number;
    });
    this.#fullDisk.retry();
    return number;
  }

  reportDamage(name: string, offset: number): void {
    this.#options.onFinding?.(new LogCorruptError(this.#pathOf(name), offset, wrongBlockText));
  }

  damaged(name: string, offset: number): never {
    throw this.fail(new LogCorruptError(this.#pathOf(name), offset, wrongBlockText));
  }

  /** Ends the node, and returns the error. */
  fail(error: Error): Error {
    if (this.#isOver) return error;
    const { onDamage, onFailure } = this.#options;
    if (error instanceof LogCorruptError)
      onDamage?.({ name: basename(error.file), offset: error.offset, isRepeated: this.damage !== null });
    onFailure(error);
    this.#isOver = true;
    return error;
  }

  /**
   * Stops after the current write, like a crash. The next start rebuilds from the log whatever the last checkpoint
   * lacks.
   */
  async abandon(): Promise<void> {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#fullDisk.set(false);
    for (const name of this.#readers.keys()) this.#closeReader(name);
    await Promise.all([this.#work, this.#removals]);
  }

  #pathOf(name: string): string {
    return join(this.#options.directory, name);
  }

  #readNow(name: string, offset: number, length: number): Uint8Array {
    try {
      const { files } = this.#options;
      if (files.openReader === undefined || this.#isOver) return files.readNow(this.#pathOf(name), offset, length);
      if (!this.#readers.has(name)) {
        if (this.#readers.size >= readersMax) this.#closeReader(this.#readers.keys().next().value!);
        this.#readers.set(name, files.openReader(this.#pathOf(name)));
      }
      return this.#readers.get(name)!.read(offset, length);
    } catch (cause) {
      throw this.fail(damageIn(cause, this.#pathOf(name), offset) ?? storageError("read", this.#pathOf(name), cause));
    }
  }

  #closeReader(name: string): void {
    this.#readers.get(name)?.close();
    this.#readers.delete(name);
  }

  async #using<T>(name: string, use: (file: LogFile) => Promise<T>): Promise<T> {
    const file = await this.#options.files.open(this.#pathOf(name));
    try {
      return await use(file);
    } finally {
      await file.close();
    }
  }

  #flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#bufferedBytes = 0;
    for (const [name, file] of this.#open) if (file.buffered.length > 0) this.#write(name, file);
  }

  #write(name: string, file: OpenFile): void {
    const bytes = file.buffered.bytes.subarray(0, file.buffered.length);
    const { tailSum } = file;
    file.buffered = noBytes();
    file.hasName = true;
    file.queued.push(bytes);
    this.#queuedBytes += bytes.length;
    const write = async (): Promise<void> => {
      const isRemoved = this.#open.get(name) !== file;
      if (!isRemoved) await this.#using(name, (disk) => disk.writeDurably(bytes, file.written));
      file.written += file.queued.shift()!.length;
      file.writtenTailSum = tailSum;
      if (this.#open.get(name) === file) this.#queuedBytes -= bytes.length;
    };
    this.#enqueue(name, write, file.length, bytes.length);
  }

  #enqueue(name: string, change: () => Promise<void>, length = 0, bytes = 0): void {
    const { files, directory } = this.#options;
    const attempt = async (): Promise<void> => {
      if (!this.#hasDirectory) await files.makeDirectory(directory);
      this.#hasDirectory = true;
      await change();
    };
    const work: Promise<void> = Promise.all([this.#work, this.#removals])
      .then(() =>
        this.#isOver ? undefined : this.#fullDisk.write({ path: this.#pathOf(name), length, bytes }, attempt),
      )
      .catch((error: Error) => void this.fail(error))
      .finally(() => this.#changes.get(name) === work && this.#changes.delete(name));
    this.#work = work;
    this.#changes.set(name, work);
  }
}
