import { join } from "node:path";
import { applyFrame, type DiskImage, type Frame } from "../../../model/index.ts";
import { type DiskLoss, type KeptRecords, lossRecord, worseLoss } from "../../../model/runtime/disk-loss.ts";
import { bootsRecord, hostPath } from "../directory/host-records.ts";
import type { NeededFeatures } from "../directory/needed-features.ts";
import { damageIn, type Finding } from "../errors.ts";
import type { Files } from "../files/files.ts";
import type { NodeDiskSpace } from "../files/node-disk-space.ts";
import { FullDiskWait } from "../wal/full-disk-wait.ts";
import type { LogTail, WriteAheadLogOptions } from "../wal/log-options.ts";
import { WriteAheadLog } from "../wal/write-ahead-log.ts";
import { lossAt } from "./log-loss.ts";
import type { RepairOptions } from "./repair-options.ts";
import { bytesAside, removeDataAside, setAsideName, setDataAside } from "./set-aside.ts";
import type { Superblock } from "./superblock.ts";
import type { KeptRecord } from "./superblock-format.ts";

export interface LogGuardOptions extends Pick<RepairOptions, "isAlone"> {
  /** The data directory. */
  readonly directory: string;
  readonly files: Files;
  readonly superblock: Superblock;
  readonly needed: NeededFeatures;
  readonly kept: KeptRecords;
  /** Called if the node starts although some synced writes are lost. */
  readonly onLoss: (finding: Finding) => void;
  /** Called for damage that the log finds later, and when all such damage is gone. */
  readonly onDamage: NonNullable<WriteAheadLogOptions["onDamage"]>;
}

const bootsIn = (records: readonly KeptRecord[]): number =>
  (records.find(({ path, name }) => path === hostPath && name === bootsRecord)?.value as number | undefined) ?? 0;

/**
 * Whether the log counts more starts than the superblock does. Then a process that did not update the superblock has
 * used the directory since.
 */
export const missesBoots = (records: readonly KeptRecord[], image: DiskImage): boolean =>
  bootsIn(records) < ((image.get(hostPath)?.records.get(bootsRecord) as number | undefined) ?? 0);

/**
 * Opens a log that may have lost synced writes. Also makes sure that the records which must survive damage reach the
 * superblock before they reach the log. A loss is recorded in the superblock before its traces are removed from the
 * log, so no crash can make the node forget it.
 */
export class LogGuard {
  readonly #options: LogGuardOptions;
  #space: NodeDiskSpace | undefined;
  #hasAppended = false;
  #removing: Promise<void> | null = null;

  constructor(options: LogGuardOptions) {
    this.#options = options;
  }

  /** @throws LogCorruptError if the loss can't be repaired. The log is then unchanged. */
  async open(logOptions: Omit<WriteAheadLogOptions, "directory">): Promise<WriteAheadLog> {
    const { directory, files, superblock, onDamage } = this.#options;
    this.#space = logOptions.space;
    const log = await this.#openOrReplace({
      ...logOptions,
      directory: join(directory, "log"),
      onDamage,
      onFrame: (frame) => this.#inspect(frame),
      before: () => this.#pending,
      onSynced: (synced) => superblock.noteSynced(synced),
    });
    if (this.#loss === null) return log;
    const frame: Frame = superblock.records.map((record) => ({ kind: "set", ...record }));
    applyFrame(log.image, frame);
    try {
      await log.writeDurably(frame);
      if (this.#space !== undefined) this.#space.asideBytes = await bytesAside(files, directory);
    } catch (error) {
      await log.abandon();
      throw error;
    }
    return log;
  }

  /** Resolves when the guard changes no more files. */
  async settled(): Promise<void> {
    await this.#removing;
  }

  /** The writes that must be durable before the next batch of the log. Null if there are none. */
  get #pending(): Promise<void> | null {
    const { superblock, needed } = this.#options;
    if (superblock.exists) needed.markSuperblock();
    return superblock.pending ?? needed.pending;
  }

  /** The loss that is not repaired yet. */
  get #loss(): DiskLoss | null {
    const losses = this.#options.superblock.records.filter(
      ({ path, name }) => path !== hostPath && name === lossRecord,
    );
    return (losses.find(({ value }) => value !== null)?.value as DiskLoss | undefined) ?? null;
  }

  /**
   * Whether the node can repair a loss from its peers. A repair needs the superblock's records: without them, the node
   * may have forgotten a vote.
   */
  get #canRepair(): boolean {
    const { kept, isAlone, superblock } = this.#options;
    return kept.size > 0 && isAlone !== true && bootsIn(superblock.records) > 0;
  }

  async #openOrReplace(logOptions: WriteAheadLogOptions): Promise<WriteAheadLog> {
    const { files, directory, superblock, onLoss } = this.#options;
    try {
      return await WriteAheadLog.open({ ...logOptions, onRead: (tail, image) => this.#judge(tail, image) });
    } catch (error) {
      const damage = damageIn(error, logOptions.directory);
      if (damage === null || !this.#canRepair) throw error;
      const finding = `${damage.finding}. The log and the files move to ${join(directory, setAsideName)}`;
      onLoss({ file: damage.file, finding });
    }
    // Continue the numbering, so that if the new segments are set aside too, they don't overwrite the old ones.
    const firstSequence = (superblock.synced?.sequence ?? 0) + 1;
    await this.#recordLoss("certain");
    await this.#withRoom(() => setDataAside(files, directory));
    return WriteAheadLog.open({ ...logOptions, firstSequence });
  }

  /**
   * Decides whether the log has lost synced writes, and records a loss. Runs after the log is read, and before it is
   * changed.
   */
  async #judge(tail: LogTail | null, image: DiskImage): Promise<void> {
    const { directory, superblock, needed, onLoss } = this.#options;
    const logged = this.#keptIn(image);
    const loss = lossAt(join(directory, "log"), tail, {
      synced: superblock.synced,
      isExact: superblock.wasExact,
      hasStarted: bootsIn(superblock.records) > 0 || needed.names.size > 0,
    });
    if (missesBoots(superblock.records, image)) superblock.replaceRecords(loss?.kind === "certain" ? [] : logged);
    else if (loss === null && this.#loss === null) superblock.replaceRecords(logged);
    if (loss?.kind === "certain") {
      if (!this.#canRepair) throw loss.error;
      onLoss(loss.error);
    }
    if (loss !== null) return this.#recordLoss(loss.kind);
    needed.markRepair(this.#loss === "certain");
  }

  async #recordLoss(loss: DiskLoss): Promise<void> {
    const { superblock, needed, kept } = this.#options;
    const value = worseLoss(loss, this.#loss);
    for (const path of kept.keys()) superblock.setRecord({ path, name: lossRecord, value });
    await superblock.pending;
    needed.markRepair(this.#loss === "certain");
    await this.#withRoom(async () => needed.pending);
    await superblock.forgetSynced();
  }

  /** Runs a write of the repair. On a full disk, the reserve provides the few blocks that it needs. */
  #withRoom(work: () => Promise<unknown>): Promise<void> {
    const fullDisk = new FullDiskWait(async (_error, shortage) => (await this.#space?.lendToLog(shortage)) === true);
    return fullDisk.write({ path: this.#options.directory, length: 0, bytes: 0 }, async () => void (await work()));
  }

  #isKept(path: string, name: string): boolean {
    return path === hostPath || this.#options.kept.get(path)?.includes(name) === true;
  }

  #keptIn(image: DiskImage): readonly KeptRecord[] {
    return [...image].flatMap(([path, { records }]) =>
      [...records].flatMap(([name, value]) => (this.#isKept(path, name) ? [{ path, name, value }] : [])),
    );
  }

  async #removeDataAside(): Promise<void> {
    const { files, directory } = this.#options;
    // Ignore a failure: the next start tries again.
    await removeDataAside(files, directory, this.#space ?? files).catch(() => undefined);
    if (this.#space !== undefined) this.#space.asideBytes = 0;
  }

  #inspect(frame: Frame): void {
    const { superblock, needed } = this.#options;
    needed.inspect(frame);
    for (const write of frame) {
      if (write.kind === "append" && !this.#hasAppended) {
        this.#hasAppended = true;
        this.#removing = this.#removeDataAside();
      }
      if (write.kind !== "set" || !this.#isKept(write.path, write.name)) continue;
      superblock.setRecord({ path: write.path, name: write.name, value: write.value });
      if (write.name === lossRecord) needed.markRepair(this.#loss === "certain");
    }
  }
}
