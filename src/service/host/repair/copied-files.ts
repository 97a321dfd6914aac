import { basename, join } from "node:path";
import { DiskFullError } from "../errors.ts";
import type { Files } from "../files/files.ts";
import { SerialQueue } from "../files/serial-queue.ts";
import { fieldsIn, isDamagedFile, readOrNull, replaceSmall, type SmallFiles, smallFileNames } from "./small-files.ts";
import type { Superblock } from "./superblock.ts";

/**
 * Reads and writes the small files of a locked directory. Each write first updates the file's copy in the superblock.
 */
export class CopiedFiles implements SmallFiles {
  readonly #files: Files;
  readonly #directory: string;
  readonly #superblock: Superblock;
  /** The names of files that a full disk had no room for. Reads use their copies until `mend` can write the files. */
  readonly #unwritten = new Set<string>();
  readonly #queue = new SerialQueue();
  #isOver = false;

  constructor(files: Files, directory: string, superblock: Superblock) {
    this.#files = files;
    this.#directory = directory;
    this.#superblock = superblock;
  }

  /** False while a file exists only as its copy. */
  get isComplete(): boolean {
    return this.#unwritten.size === 0;
  }

  list(path: string): Promise<readonly string[]> {
    return this.#files.list(path);
  }

  async readSmall(path: string): Promise<Uint8Array | null> {
    const name = basename(path);
    return (this.#unwritten.has(name) ? this.#superblock.copies.get(name) : undefined) ?? this.#files.readSmall(path);
  }

  writeSmall(path: string, bytes: Uint8Array): Promise<void> {
    return this.#queue.run(async () => {
      if (smallFileNames.includes(basename(path))) this.#superblock.setCopy(basename(path), bytes);
      await this.#superblock.pending;
      await this.#write(path, bytes);
    });
  }

  /**
   * Replaces damaged files by their copies, and updates the copies of the other files. Resolves with the paths of the
   * damaged files.
   */
  mend(): Promise<readonly string[]> {
    return this.#queue.run(async () => {
      const damaged: string[] = [];
      for (const name of smallFileNames) {
        const path = join(this.#directory, name);
        const copy = this.#superblock.copies.get(name);
        const bytes = await readOrNull(this.#files, path);
        if (copy !== undefined && (this.#unwritten.has(name) || isDamagedFile(bytes, copy))) {
          if (!this.#unwritten.has(name)) damaged.push(path);
          await this.#write(path, copy).catch((error: unknown) => {
            if (!(error instanceof DiskFullError)) throw error;
          });
        } else if (
          bytes !== null &&
          fieldsIn(bytes) !== null &&
          (copy === undefined || Buffer.compare(bytes, copy) !== 0)
        )
          this.#superblock.setCopy(name, bytes);
      }
      return damaged;
    });
  }

  /** Completes the writes so far, and ignores later ones: the directory is about to be unlocked. */
  async close(): Promise<void> {
    await this.#queue.drained();
    this.#isOver = true;
  }

  async #write(path: string, bytes: Uint8Array): Promise<void> {
    if (this.#isOver) return;
    this.#unwritten.add(basename(path));
    await replaceSmall(this.#files, path, bytes);
    this.#unwritten.delete(basename(path));
  }
}
