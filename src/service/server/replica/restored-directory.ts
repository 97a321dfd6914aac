import { createHash } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { NodeId } from "../../../model/index.ts";
import type { SnapshotReader, VerifiedSnapshot } from "../../client/backup/snapshot-reader.ts";
import { featuresNeededIn, needFeatures } from "../../host/directory/directory-identity.ts";
import { DirectoryLock } from "../../host/directory/directory-lock.ts";
import { refuseEtcdDirectory } from "../../host/directory/etcd-directory.ts";
import { DirectoryRefusedError } from "../../host/errors.ts";
import type { Files } from "../../host/files/files.ts";
import { NodeFileStore } from "../../host/files/node-file-store.ts";
import { nodeFiles } from "../../host/files/node-files.ts";
import { restoredPrefix } from "../../host/founding/founding.ts";
import { superblockNames } from "../../host/repair/superblock-format.ts";
import { epochsFeature, type Restore } from "../../replication/index.ts";
import type { StateSize } from "../../replication/state-machine.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import type { ServedService } from "./replica-options.ts";
import { unfinishedRestore, writeMarker } from "./restore-marker.ts";
import { RestoredLog } from "./restored-log.ts";
import { restoreState } from "./restored-state.ts";

/** What a replica keeps in its directory, beside `replica.json`. */
const dataNames: readonly string[] = ["log", "files", "members.json", "restored.json", "damaged", ...superblockNames];

/** A digest that all replicas of one restore share. `id` distinguishes two restores of the same file. */
const digestOf = (id: string, sha256: string, voters: readonly NodeId[]): string =>
  createHash("sha256")
    .update(JSON.stringify([id, sha256, [...voters].sort((one, other) => one - other)]))
    .digest("hex")
    .slice(0, 16);

/**
 * The id of a restored directory. It is derived from the restore, so each restored replica knows the ids of all voters
 * in advance. It can then refuse a replica of the old cluster, an empty replica, and a replica that was restored from
 * another file or at another time. The logs of such replicas could agree in index and term, but differ in state.
 */
const directoryId = (restoreId: string, member: NodeId): string => `${restoredPrefix}${restoreId}-${member}`;

/**
 * A data directory that is being restored from a snapshot file. From `begin` until `commit`, its `replica.json`
 * requires a feature that no release has. So after a crash, no replica starts from it, either with partial data or as a
 * new, empty replica.
 */
export class RestoredDirectory implements AsyncDisposable {
  /** Set by `write`, if the state machine reports it. */
  stateSize: StateSize | null = null;
  readonly #configuration: ReplicaConfiguration;
  readonly #files: Required<Files>;
  readonly #lock: DirectoryLock;
  #isUnfinished = false;
  #written: { readonly id: string; readonly features: readonly string[] } | null = null;

  private constructor(configuration: ReplicaConfiguration, files: Files, lock: DirectoryLock) {
    this.#configuration = configuration;
    this.#files = files as Required<Files>;
    this.#lock = lock;
  }

  /** Locks a directory that has no data, or an unfinished restore. @throws DirectoryRefusedError, DirectoryLockedError. */
  static async open(configuration: ReplicaConfiguration, files: Files = nodeFiles): Promise<RestoredDirectory> {
    const { directory } = configuration;
    refuseEtcdDirectory(directory);
    await files.makeDirectory(directory);
    const lock = await DirectoryLock.take(directory);
    try {
      const hasData = (await files.list(directory)).some((name) => name === "replica.json" || dataNames.includes(name));
      if (hasData && !(await featuresNeededIn(files, directory)).includes(unfinishedRestore))
        throw new DirectoryRefusedError(`${directory} has the data of a replica: move it away, then restore again.`);
      return new RestoredDirectory(configuration, files, lock);
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  async begin(): Promise<void> {
    await this.#removeData();
    await this.#identify("unfinished", [unfinishedRestore]);
    this.#isUnfinished = true;
  }

  /**
   * Writes the snapshot into the directory. `restoreAfter` is called with the snapshot's revision.
   *
   * @throws BackupError, and the errors of disks.
   */
  async write(
    reader: SnapshotReader,
    machine: ServedService["machine"],
    restoreAfter: (after: number) => Restore,
    id: string,
  ): Promise<VerifiedSnapshot> {
    const { directory, member, voters } = this.#configuration;
    const { index } = await reader.header();
    let failure: Error | null = null;
    const onFailure = (error: Error | null): void => {
      failure ??= error;
    };
    const checkStore = (): void => {
      if (failure !== null) throw failure;
    };
    await using log = await RestoredLog.create(directory, this.#files);
    const store = await NodeFileStore.open({
      directory: join(directory, "files"),
      files: this.#files,
      onFailure,
    });
    try {
      const target = { machine, store, checkStore, saveChunk: log.add.bind(log) };
      const { files, revision, size } = await restoreState(target, index, reader.chunks());
      this.stateSize = size;
      const verified = await reader.end();
      const restoreId = digestOf(id, verified.sha256, voters);
      const directories = new Map(voters.map((voter) => [voter, directoryId(restoreId, voter)]));
      await log.finish(index, files, member, { founder: Math.min(...voters), voters, directories });
      await writeMarker(this.#files, directory, restoreAfter(revision));
      this.#written = { id: directories.get(member)!, features: [...log.features.add(epochsFeature)] };
      return verified;
    } finally {
      await store.abandon();
    }
  }

  /** After `write`: lets the replica start. */
  async commit(): Promise<void> {
    // Clear the flag before the write: a write that fails may still have taken effect, so disposing must not remove the
    // data.
    this.#isUnfinished = false;
    await this.#identify(this.#written!.id, this.#written!.features);
  }

  /** Whether a replica would refuse the directory, because the restore has begun and is not committed. */
  get isUnfinished(): boolean {
    return this.#isUnfinished;
  }

  /** Frees the space of an unfinished restore, and unlocks the directory. */
  async [Symbol.asyncDispose](): Promise<void> {
    // The next restore removes what is left.
    if (this.#isUnfinished) await this.#removeData().catch(() => undefined);
    await this.#lock.release();
  }

  #identify(id: string, features: readonly string[]): Promise<void> {
    const { directory, cluster, member } = this.#configuration;
    return needFeatures(this.#files, directory, { cluster, member, directory: id }, features);
  }

  async #removeData(): Promise<void> {
    for (const name of dataNames) await rm(join(this.#configuration.directory, name), { recursive: true, force: true });
  }
}
