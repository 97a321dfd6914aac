import { setTimeout as sleep } from "node:timers/promises";
import { DiskFullError, LogCorruptError } from "../errors.ts";
import type { NodeFileStore } from "../files/node-file-store.ts";
import type { WriteAheadLog } from "../wal/write-ahead-log.ts";
import type { CopiedFiles } from "./copied-files.ts";
import type { Superblock } from "./superblock.ts";
import { type ReadPart, type Verification, verifyFile, verifySegment } from "./verify-parts.ts";

const scanBytesPerSecond = 2_621_440;
/** The first pass waits this long, since a node that is starting has other work to do. */
const firstPassAfterMs = 2_000;
const restMs = 10_000;

export interface DiskScanOptions {
  readonly read: ReadPart;
  readonly superblock: Superblock;
  readonly smallFiles: CopiedFiles;
  readonly log: Pick<WriteAheadLog, "extents" | "rewrite">;
  readonly fileStore: NodeFileStore | undefined;
  /** Called in each pass, with the files that were damaged and have been written again from a copy. */
  readonly onMended: (paths: readonly string[]) => void;
  readonly onFailure: (error: unknown) => void;
}

/**
 * Reads the whole data directory again and again, slowly and off the event loop, so that damage doesn't accumulate
 * unnoticed.
 */
export class DiskScan {
  /** The number of complete passes. */
  passes = 0;
  readonly #options: DiskScanOptions;
  readonly #stopped = new AbortController();
  #running: Promise<void> | null = null;

  constructor(options: DiskScanOptions) {
    this.#options = options;
  }

  start(): void {
    this.#running ??= this.#run().catch((error: unknown) => {
      if (!this.#stopped.signal.aborted) this.#options.onFailure(error);
    });
  }

  /** Resolves when the scan changes no more files. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    await this.#running;
  }

  async #run(): Promise<void> {
    for (await this.#pause(firstPassAfterMs); ; await this.#pause(restMs)) {
      await this.#mendSmallFiles();
      await this.#scanLog();
      await this.#scanFiles();
      this.passes++;
    }
  }

  async #mendSmallFiles(): Promise<void> {
    const { superblock, smallFiles, onMended } = this.#options;
    try {
      onMended(await superblock.mend());
      onMended(await smallFiles.mend());
    } catch (error) {
      // The next pass tries again.
      if (!(error instanceof DiskFullError)) throw error;
    }
  }

  async #scanLog(): Promise<void> {
    const { read, log } = this.#options;
    for (const extent of log.extents) {
      const damage = await this.#damageIn(verifySegment(read, extent));
      if (damage !== null && log.extents.some(({ sequence }) => sequence === extent.sequence))
        await log.rewrite(extent.sequence, damage);
    }
  }

  async #scanFiles(): Promise<void> {
    const { read, fileStore: store } = this.#options;
    // Skip the scan if damage is already known: the files are about to be replaced, or there is no replica to replace
    // them from.
    if (store === undefined || store.damage !== null) return;
    for (const name of store.names()) {
      const extent = store.extentOf(name);
      const damage = extent && (await this.#damageIn(verifyFile(read, store, extent)));
      if (damage !== null && store.extentOf(name) !== null) throw store.fail(damage);
    }
  }

  async #damageIn(verification: Verification): Promise<LogCorruptError | null> {
    try {
      for await (const bytes of verification) await this.#pause((1_000 * bytes) / scanBytesPerSecond);
      return null;
    } catch (error) {
      if (error instanceof LogCorruptError) return error;
      throw error;
    }
  }

  #pause(ms: number): Promise<void> {
    return sleep(ms, undefined, { ref: false, signal: this.#stopped.signal });
  }
}
