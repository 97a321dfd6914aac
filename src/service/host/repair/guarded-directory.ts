import { keptRecordsOf } from "../../../model/runtime/disk-loss.ts";
import { type DirectoryIdentity, identify } from "../directory/directory-identity.ts";
import { NeededFeatures } from "../directory/needed-features.ts";
import type { Finding, LogCorruptError } from "../errors.ts";
import type { Files } from "../files/files.ts";
import type { NodeFileStore } from "../files/node-file-store.ts";
import type { HostEvent, NodeHostOptions } from "../node-host-options.ts";
import type { WriteAheadLog } from "../wal/write-ahead-log.ts";
import { CopiedFiles } from "./copied-files.ts";
import { DiskScan } from "./disk-scan.ts";
import { assertEndIsKnown, findSuperblock } from "./found-superblock.ts";
import { LogGuard } from "./log-guard.ts";
import { repairOptionsOf } from "./repair-options.ts";
import { Superblock } from "./superblock.ts";

type Source = Extract<HostEvent, { readonly kind: "disk damaged" }>["source"];

export const reportDamage = ({ onEvent }: NodeHostOptions, source: Source, { file, finding }: Finding): void =>
  onEvent?.({ kind: "disk damaged", finding: finding!, file, source });

/** A locked data directory, together with the parts that detect damage to its files and recover from it. */
export class GuardedDirectory {
  readonly identity: DirectoryIdentity;
  readonly needed: NeededFeatures;
  readonly logGuard: LogGuard;
  readonly #options: NodeHostOptions;
  readonly #files: Files;
  readonly #superblock: Superblock;
  readonly #smallFiles: CopiedFiles;
  #scan: DiskScan | undefined;
  #isLogDamaged = false;
  /** The superblock or a JSON file was damaged, and may not be written again yet, as on a full disk. */
  #isCopyDamaged = false;

  private constructor(
    options: NodeHostOptions,
    files: Files,
    superblock: Superblock,
    smallFiles: CopiedFiles,
    identity: DirectoryIdentity,
  ) {
    const { directory, featureOf, stack } = options;
    this.#options = options;
    this.#files = files;
    this.#superblock = superblock;
    this.#smallFiles = smallFiles;
    this.identity = identity;
    this.needed = new NeededFeatures(smallFiles, directory, identity, featureOf);
    this.logGuard = new LogGuard({
      ...repairOptionsOf(options),
      directory,
      files,
      superblock,
      needed: this.needed,
      kept: keptRecordsOf(stack),
      onLoss: (finding) => reportDamage(options, "peers", finding),
      onDamage: (error) => this.#onLogDamage(error),
    });
  }

  /** Replaces damaged small files by their copies, and reads the identity. @throws LogCorruptError, and what `identify` throws. */
  static async open(options: NodeHostOptions, files: Files): Promise<GuardedDirectory> {
    const { directory, cluster, self } = options;
    const found = await findSuperblock(files, directory);
    assertEndIsKnown(found);
    const superblock = await Superblock.open(files, directory, found);
    try {
      const smallFiles = new CopiedFiles(files, directory, superblock);
      const damaged = [...found.damaged, ...(await smallFiles.mend())];
      const identity = await identify(smallFiles, directory, cluster, self);
      repairOptionsOf(options).onLocked?.(smallFiles);
      const guarded = new GuardedDirectory(options, files, superblock, smallFiles, identity);
      guarded.#onMended(damaged);
      return guarded;
    } catch (error) {
      await superblock.close();
      throw error;
    }
  }

  /** Complete passes of the scan. */
  get scans(): number {
    return this.#scan?.passes ?? 0;
  }

  startScan(log: WriteAheadLog, fileStore: NodeFileStore | undefined, onFailure: (error: unknown) => void): void {
    // The first write of the log has replaced a damaged file of the superblock.
    this.#onMended([]);
    const read = this.#files.readPart?.bind(this.#files);
    if (read === undefined) return;
    this.#scan = new DiskScan({
      read,
      superblock: this.#superblock,
      smallFiles: this.#smallFiles,
      log,
      fileStore,
      onMended: (paths) => this.#onMended(paths),
      onFailure,
    });
    this.#scan.start();
  }

  /** Call it after the log is closed. Resolves once no more files will change. */
  async close(): Promise<void> {
    await this.#scan?.stop();
    await this.logGuard.settled();
    await this.#smallFiles.close();
    await this.#superblock.close();
  }

  #onMended(paths: readonly string[]): void {
    if (paths.length === 0 && !this.#isCopyDamaged) return;
    this.#isCopyDamaged = !this.#superblock.isComplete || !this.#smallFiles.isComplete;
    this.#reportRewriting();
    for (const path of paths)
      reportDamage(this.#options, "copy", { file: path, finding: `${path} is damaged or missing` });
  }

  #onLogDamage(error: LogCorruptError | null): void {
    this.#isLogDamaged = error !== null;
    this.#reportRewriting();
    if (error !== null) reportDamage(this.#options, "memory", error);
  }

  /** Call it before reporting a finding, since the listener of that event may ask for the status. */
  #reportRewriting(): void {
    repairOptionsOf(this.#options).onRewriting?.(this.#isLogDamaged || this.#isCopyDamaged);
  }
}
