import { join } from "node:path";
import { DiskFullError } from "../errors.ts";
import type { Files } from "../files/files.ts";
import { SerialQueue } from "../files/serial-queue.ts";
import type { SyncedEnd } from "../wal/log-options.ts";
import type { FoundSuperblock } from "./found-superblock.ts";
import { SuperblockFile } from "./superblock-file.ts";
import { encodeContent, encodeSynced, type KeptRecord, superblockNames } from "./superblock-format.ts";

/**
 * The position of the log's end is synced after this delay. So after a power loss, it is out of date by at most this
 * long plus the duration of a sync.
 */
const syncAfterMs = 200;

const keyOf = ({ path, name }: KeptRecord): string => `${path}\n${name}`;

/**
 * Stores what a replica must still know after damage to any other file: how far its log was synced, the records that no
 * peer can restore, and copies of its small files. Records and copies are durable here before their originals are. The
 * superblock's two files are written one after the other, so a crash tears at most one.
 */
export class Superblock {
  /** Whether the position that the start found covers every write that was acknowledged. */
  readonly wasExact: boolean;
  readonly #pageCacheId: string | null;
  #twins: readonly SuperblockFile[];
  readonly #records = new Map<string, KeptRecord>();
  readonly #copies: Map<string, Uint8Array>;
  #generation: number;
  #synced: SyncedEnd | null;
  #exists: boolean;
  #isDue = false;
  readonly #queue = new SerialQueue();
  #saving: Promise<void> | null = null;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;

  private constructor(files: Files, directory: string, found: FoundSuperblock) {
    const twins = superblockNames.map((name) => new SuperblockFile(files, join(directory, name)));
    // If one file is damaged, write it first, so that a crash can't tear the only intact file.
    this.#twins = found.whole.includes(twins[0]!.path) ? twins.toReversed() : twins;
    this.#synced = found.synced;
    this.wasExact = found.isExact;
    this.#pageCacheId = found.pageCacheId;
    this.#copies = new Map(found.content?.copies);
    this.#generation = found.content?.generation ?? 0;
    this.#exists = found.synced !== null;
    for (const record of found.content?.records ?? []) this.#records.set(keyOf(record), record);
  }

  /** Opens the intact files. Changes to records and copies are written only when the getter `pending` is read. */
  static async open(files: Files, directory: string, found: FoundSuperblock): Promise<Superblock> {
    const superblock = new Superblock(files, directory, found);
    for (const file of superblock.#twins) if (found.whole.includes(file.path)) await file.open();
    return superblock;
  }

  /** False until a file is written, which a full disk can prevent. */
  get exists(): boolean {
    return this.#exists;
  }

  /** False while a file is missing or damaged, and has not been written again. */
  get isComplete(): boolean {
    return this.#twins.every((file) => file.isOpen);
  }

  /** The log was synced at least this far. Null if that is unknown. */
  get synced(): SyncedEnd | null {
    return this.#synced;
  }

  get records(): readonly KeptRecord[] {
    return [...this.#records.values()];
  }

  get copies(): ReadonlyMap<string, Uint8Array> {
    return this.#copies;
  }

  /** Resolves when all changes so far are durable; null if they are. Retries after a failure. */
  get pending(): Promise<void> | null {
    if (this.#isDue && this.#saving === null) this.#track(this.#save());
    return this.#saving;
  }

  setRecord(record: KeptRecord): void {
    this.#records.set(keyOf(record), record);
    this.#isDue = true;
  }

  replaceRecords(records: readonly KeptRecord[]): void {
    this.#records.clear();
    this.#isDue = true;
    for (const record of records) this.#records.set(keyOf(record), record);
  }

  setCopy(name: string, bytes: Uint8Array): void {
    this.#copies.set(name, bytes);
    this.#isDue = true;
  }

  /**
   * Records how far the log is synced. Called after each sync of the log, before the outputs that waited for it leave.
   * The write reaches only the page cache, which outlives the process. If a power loss undoes the write, an earlier
   * position stays recorded, and the log is synced at least that far.
   *
   * @throws if neither file takes the write. Their seals would then vouch for an outdated position, so the outputs must
   * not leave.
   */
  noteSynced(synced: SyncedEnd): void {
    const isNewSegment = synced.sequence !== this.#synced?.sequence;
    this.#synced = synced;
    const encoded = encodeSynced(synced, this.#pageCacheId);
    const failures: Error[] = [];
    for (const file of this.#twins) file.noteSynced(encoded, (error) => failures.push(error));
    if (!this.#exists || this.#isOver) return;
    // A lost last segment would leave no trace in the log. So the superblock must record a new segment durably before
    // any batch goes into it.
    if (isNewSegment) this.#track(this.#writeSynced());
    else this.#timer ??= setTimeout(() => void this.#writeSynced().catch(() => undefined), syncAfterMs).unref();
    if (failures.length === this.#twins.length) throw failures[0];
  }

  /** Erases the recorded position. Call it before the log is truncated or replaced. */
  forgetSynced(): Promise<void> {
    this.#synced = null;
    return this.#writeSynced();
  }

  /** Rewrites each file that is damaged or outdated. Resolves with the paths of the damaged files. */
  async mend(): Promise<readonly string[]> {
    const damaged: string[] = [];
    await this.#writeEach(async (file) => {
      const state = await file.verify(this.#synced);
      if (state === "damaged") damaged.push(file.path);
      if (state !== "whole") await file.replace(this.#synced, this.#content());
    });
    return damaged;
  }

  async close(): Promise<void> {
    if (this.#timer !== undefined) void this.#writeSynced().catch(() => undefined);
    const closed = this.#queue.run(async () => {
      this.#isOver = true;
      clearTimeout(this.#timer);
      for (const file of this.#twins) await file.close();
    });
    await closed.catch(() => undefined);
  }

  /**
   * Makes `pending` wait for this work. Work runs in order, so waiting for the latest also waits for all earlier work.
   */
  #track(work: Promise<void>): void {
    const saving: Promise<void> = work.finally(() => {
      if (this.#saving === saving) this.#saving = null;
    });
    // The next write of the log reports a failure.
    saving.catch(() => undefined);
    this.#saving = saving;
  }

  async #save(): Promise<void> {
    this.#isDue = false;
    try {
      await this.#writeEach((file) => file.writeContent(this.#synced, this.#content()));
    } catch (error) {
      this.#isDue = true;
      throw error;
    }
  }

  #writeSynced(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    return this.#writeEach((file) => file.writeSynced(this.#synced));
  }

  #content(): Uint8Array {
    return encodeContent({ generation: ++this.#generation, records: this.records, copies: this.#copies });
  }

  #writeEach(write: (file: SuperblockFile) => Promise<void>): Promise<void> {
    return this.#queue.run(async () => {
      for (const file of this.#isOver ? [] : this.#twins) {
        await write(file).catch((error: unknown) => this.#onFailure(file, error));
        this.#exists ||= file.isOpen;
      }
    });
  }

  /**
   * Handles a failed write of one file. If the disk has no room to create that file, the replica continues with the
   * other file until the scan can create it. If the replica has never had a superblock, it continues without one.
   */
  async #onFailure(file: SuperblockFile, error: unknown): Promise<void> {
    const other = this.#twins.find((twin) => twin !== file)!;
    if (error instanceof DiskFullError && !file.isOpen) {
      if (!this.#exists) return;
      // Remove what is left of this file, since it would no longer be updated.
      if (other.isOpen) return file.remove();
    }
    // This file may be torn now. Write it first next time, so that a crash can't tear the only intact file.
    this.#twins = [file, other];
    throw error;
  }
}
