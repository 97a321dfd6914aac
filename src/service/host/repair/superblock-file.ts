import type { Files, LogFile } from "../files/files.ts";
import type { SyncedEnd } from "../wal/log-options.ts";
import { readOrNull, replaceSmall } from "./small-files.ts";
import {
  contentOffset,
  decodeSuperblock,
  encodeSuperblock,
  encodeSynced,
  isBefore,
  type SuperblockRead,
} from "./superblock-format.ts";

export const readSuperblockFile = async (
  files: Files,
  path: string,
  pageCacheId: string | null = null,
): Promise<SuperblockRead> => decodeSuperblock((await readOrNull(files, path)) ?? new Uint8Array(0), pageCacheId);

/**
 * One of the two files of the superblock. Its owner must run one operation at a time, but may call `noteSynced` at any
 * time.
 */
export class SuperblockFile {
  readonly path: string;
  readonly #files: Files;
  /** Null while the file must be written anew. */
  #open: LogFile | null = null;
  #bytes = 0;
  /** The argument of the last `noteSynced`. */
  #noted: Uint8Array | null = null;

  constructor(files: Files, path: string) {
    this.#files = files;
    this.path = path;
  }

  get isOpen(): boolean {
    return this.#open !== null;
  }

  async open(): Promise<void> {
    const open = await this.#files.open(this.path);
    this.#bytes = await open.size();
    this.#open = open;
  }

  async close(): Promise<void> {
    const open = this.#open;
    this.#open = null;
    await open?.close();
  }

  /** Writes the synced end of the log to the page cache, without a sync. */
  noteSynced(encoded: Uint8Array, onFailure?: (error: Error) => void): void {
    this.#noted = encoded;
    this.#open?.writeNow?.(encoded, 0, onFailure);
  }

  async writeSynced(synced: SyncedEnd | null): Promise<void> {
    // If `noteSynced` has written the position already, only sync it. A write in the thread pool could land after a
    // later write of `noteSynced`, and set the position back.
    if (this.#open?.writeNow !== undefined && synced !== null) await this.#open.sync();
    else await this.#open?.writeDurably(encodeSynced(synced), 0);
  }

  async writeContent(synced: SyncedEnd | null, content: Uint8Array): Promise<void> {
    if (this.#open === null || contentOffset + content.length > this.#bytes) return this.replace(synced, content);
    await this.#open.writeDurably(content, contentOffset);
  }

  /** Writes the whole file anew. If that fails, the old file stays in use. */
  async replace(synced: SyncedEnd | null, content: Uint8Array): Promise<void> {
    await replaceSmall(this.#files, this.path, encodeSuperblock(synced, content));
    await this.close();
    await this.open();
    // The log may have advanced meanwhile. If this write fails, the new file stays unsealed.
    if (this.#noted !== null) this.noteSynced(this.#noted);
  }

  async remove(): Promise<void> {
    await this.close();
    await this.#files.remove(this.path);
  }

  /** Reads the file back. It is `outdated` if it isn't open, or if its position is before `synced`. */
  async verify(synced: SyncedEnd | null): Promise<"whole" | "outdated" | "damaged"> {
    if (this.#open === null) return "outdated";
    const found = await readSuperblockFile(this.#files, this.path);
    if (found.isWhole) return isBefore(found.synced, synced) ? "outdated" : "whole";
    // Read once more before reporting damage. A read may overlap a write of the position, but hardly twice in a row.
    return (await readSuperblockFile(this.#files, this.path)).isWhole ? "whole" : "damaged";
  }
}
