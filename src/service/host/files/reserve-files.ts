import { join } from "node:path";
import type { Files, LogFile } from "./files.ts";
import { fillHoles } from "./fill-holes.ts";
import { SerialQueue } from "./serial-queue.ts";

const prefix = "spare-";

interface Spare {
  readonly path: string;
  bytes: number;
}

/**
 * A write that has found no space: its file must reach `length`, for which it needed about `bytes` more at its first
 * attempt. Retries get the same `Shortage`, so they are admitted to the reserve by the size of the whole write.
 */
export interface Shortage {
  readonly path: string;
  readonly length: number;
  readonly bytes: number;
}

export const blockBytes = 4_096;

/** The space to free for a write: its bytes in whole blocks, plus one block for a directory entry or an index block. */
export const wantedFor = (bytes: number): number => blockBytes * (Math.ceil(bytes / blockBytes) + 1);

const ascending = (one: Spare, other: Spare): number => one.bytes - other.bytes;

/**
 * Spare files that hold disk space for a node. Their content is meaningless, so only their size matters after a crash
 * or damage. Where possible, space enters and leaves the reserve by renaming a file, because another program may take
 * space that is freed.
 */
export class ReserveFiles {
  readonly #files: Files;
  readonly #directory: string;
  #spares: Spare[] = [];
  #lastNumber = 0;
  #hasDirectory = false;
  /** The operations run one after the other. */
  readonly #queue = new SerialQueue();

  private constructor(files: Files, directory: string) {
    this.#files = files;
    this.#directory = directory;
  }

  /** Lists the spare files, and allocates their holes. The directory is created with the first one. */
  static async open(files: Files, directory: string): Promise<ReserveFiles> {
    const reserve = new ReserveFiles(files, directory);
    for (const name of await files.list(directory)) {
      if (!/^spare-\d{1,15}$/.test(name)) continue;
      reserve.#lastNumber = Math.max(reserve.#lastNumber, Number(name.slice(prefix.length)));
      const path = join(directory, name);
      await reserve.#using(path, (file) => fillHoles(file, path, 0, 0));
      await reserve.#add(path);
    }
    return reserve;
  }

  get bytes(): number {
    return this.sum((bytes) => bytes);
  }

  /** Adds up a function of the sizes of the files. */
  sum(amountOf: (bytes: number) => number): number {
    let sum = 0;
    for (const { bytes } of this.#spares) sum += amountOf(bytes);
    return sum;
  }

  /**
   * Grows an undersized spare file, or a new one, to this size. @throws DiskFullError, but keeps the space that it got.
   */
  grow(fileBytes: number): Promise<void> {
    return this.#queue.run(async () => {
      await this.#makeDirectory();
      const spare = this.#spares.findLast(({ bytes }) => bytes < fileBytes) ?? (await this.#add(this.#nextPath()));
      await this.#extend(spare, fileBytes);
    });
  }

  /** Frees up to `bytes`, from the files that `goesFirst` selects and then from the smallest. Resolves with the amount. */
  release(bytes: number, goesFirst: (bytes: number) => boolean = () => false): Promise<number> {
    return this.#queue.run(async () => {
      const order = this.#spares.toSorted(
        (one, other) => Number(goesFirst(other.bytes)) - Number(goesFirst(one.bytes)) || ascending(one, other),
      );
      let left = bytes;
      for (const spare of order) {
        if (left <= 0) break;
        const part = Math.min(left, spare.bytes);
        left -= part;
        spare.bytes -= part;
        if (spare.bytes > 0) await this.#using(spare.path, (file) => file.truncate(spare.bytes));
        else await this.#files.remove(this.#drop(spare).path);
      }
      return bytes - left;
    });
  }

  /** Frees up to `bytes` of the smallest file, for a write. Resolves with false if the reserve is empty. */
  async lend(bytes: number, { path, length }: Shortage): Promise<boolean> {
    const hasMoved = await this.#queue.run(async () => {
      const spare = this.#spares.toSorted(ascending).find((each) => each.bytes > 0);
      if (this.#files.moveSpace === undefined || spare === undefined || length === 0) return false;
      const before = spare.bytes;
      try {
        // Another spare file may have supplied a part. What is freed beyond the rest could be lost to other programs.
        const restBytes = length - (await this.#using(path, (file) => file.size()));
        const movedBytes = restBytes > 0 ? Math.min(bytes, wantedFor(restBytes)) : bytes;
        this.#files.moveSpace!(spare.path, Math.max(0, before - movedBytes), path, length);
      } catch {
        // Ignore the error: the write is retried, and will report it. A new file may first need space for its directory
        // entry.
      }
      spare.bytes = await this.#using(spare.path, (file) => file.size());
      return spare.bytes < before;
    });
    return hasMoved || (await this.release(bytes)) > 0;
  }

  /**
   * Merges the smallest and the largest of the files below `bytesMin`. Resolves with false if there are fewer than two.
   *
   * @throws DiskFullError if another program takes the space in between.
   */
  join(bytesMin: number): Promise<boolean> {
    return this.#queue.run(async () => {
      const small = this.#spares.filter(({ bytes }) => bytes < bytesMin).sort(ascending);
      if (small.length < 2) return false;
      const from = this.#drop(small[0]!);
      const to = small.at(-1)!;
      const length = to.bytes + from.bytes;
      try {
        this.#files.moveSpace?.(from.path, 0, to.path, length);
      } catch {
        // Ignore the error: the allocation below will report it.
      }
      await this.#files.remove(from.path);
      await this.#extend(to, length);
      return true;
    });
  }

  /** Moves the smallest file with at least `bytesMin` to `path`. Resolves with its size, or with null if there is none. */
  take(path: string, bytesMin: number): Promise<number | null> {
    return this.#queue.run(async () => {
      const spare = this.#spares.toSorted(ascending).find(({ bytes }) => bytes >= bytesMin);
      if (spare === undefined) return null;
      await this.#files.rename(spare.path, path);
      return this.#drop(spare).bytes;
    });
  }

  /** Turns a file that is no longer needed into a spare file. */
  recycle(path: string): Promise<void> {
    return this.#queue.run(async () => {
      try {
        await this.#makeDirectory();
        const to = this.#nextPath();
        await this.#files.rename(path, to);
        await this.#add(to);
      } catch {
        // Fall back to removing the file. The rename fails if the new name needs space or the file is missing. If the
        // disk is broken, the removal reports that.
      }
      // After a rename, this syncs the old directory, so that the old name stays gone after a crash.
      await this.#files.remove(path);
    });
  }

  /** Resolves when no operation is pending. */
  async settled(): Promise<void> {
    await this.#queue.drained();
  }

  #extend(spare: Spare, length: number): Promise<void> {
    return this.#using(spare.path, async (file) => {
      try {
        await file.reserve(spare.bytes, length - spare.bytes);
      } finally {
        spare.bytes = await file.size();
      }
    });
  }

  async #makeDirectory(): Promise<void> {
    if (!this.#hasDirectory) await this.#files.makeDirectory(this.#directory);
    this.#hasDirectory = true;
  }

  #nextPath(): string {
    return join(this.#directory, `${prefix}${++this.#lastNumber}`);
  }

  async #add(path: string): Promise<Spare> {
    const spare = { path, bytes: await this.#using(path, (file) => file.size()) };
    this.#spares.push(spare);
    return spare;
  }

  #drop(spare: Spare): Spare {
    this.#spares = this.#spares.filter((other) => other !== spare);
    return spare;
  }

  async #using<T>(path: string, use: (file: LogFile) => Promise<T>): Promise<T> {
    const file = await this.#files.open(path);
    try {
      return await use(file);
    } finally {
      await file.close();
    }
  }
}
