import { join } from "node:path";
import { DirectoryLock } from "./directory/directory-lock.ts";
import { refuseEtcdDirectory } from "./directory/etcd-directory.ts";
import { HostRecords } from "./directory/host-records.ts";
import { NodeDiskSpace } from "./files/node-disk-space.ts";
import { NodeFileStore } from "./files/node-file-store.ts";
import type { NodeHostOptions, StorageOptions } from "./node-host-options.ts";
import { GuardedDirectory, reportDamage } from "./repair/guarded-directory.ts";
import { repairOptionsOf } from "./repair/repair-options.ts";
import { type Credentials, readCredentials } from "./tls/credentials.ts";
import { reserveBytesFor } from "./wal/space-reserver.ts";
import type { WriteAheadLog } from "./wal/write-ahead-log.ts";

/** Receives the events of the log. */
export interface LogListener {
  readonly onDurable: (position: number, syncMs: number) => void;
  readonly onFailure: (error: unknown) => void;
}

/** What a node acquires before its stack can run: the locked data directory with its log, and the credentials. */
export interface NodeResources {
  readonly lock: DirectoryLock;
  readonly guarded: GuardedDirectory;
  readonly credentials: Credentials | null;
  readonly log: WriteAheadLog;
  readonly space: NodeDiskSpace;
  readonly records: HostRecords;
  /** Undefined if the file system can't be read synchronously. */
  readonly fileStore: NodeFileStore | undefined;
  /** Sets the listener of the log. Earlier events are ignored. */
  readonly listenToLog: (listener: LogListener) => void;
}

/** Closes the log like a crash, and unlocks the directory. */
export const releaseResources = async (
  lock: DirectoryLock,
  guarded: GuardedDirectory | null,
  log: WriteAheadLog | null,
  space: NodeDiskSpace | null,
): Promise<void> => {
  await log?.abandon();
  await guarded?.close();
  await space?.close();
  await lock.release();
};

/** Locks the directory, checks its identity, reads credentials and log, and records the boot. A failure unlocks it. */
export const acquireResources = async (options: NodeHostOptions, storage: StorageOptions): Promise<NodeResources> => {
  const { self, cluster, directory, security, signal } = options;
  refuseEtcdDirectory(directory);
  await storage.files.makeDirectory(directory);
  const lock = await DirectoryLock.take(directory);
  let listener: LogListener | null = null;
  let guarded: GuardedDirectory | null = null;
  let log: WriteAheadLog | null = null;
  let space: NodeDiskSpace | null = null;
  try {
    guarded = await GuardedDirectory.open(options, storage.files);
    // Report a narrow lock only now. If the directory is unusable, opening it has already thrown the real cause.
    if (lock.narrow !== null) options.onEvent?.({ kind: "lock narrow", cause: lock.narrow });
    const credentials = security.kind === "tls" ? await readCredentials(security, cluster, self) : null;
    space = await NodeDiskSpace.open({
      directory,
      files: storage.files,
      aheadBytes: reserveBytesFor(storage.segmentBytes),
      onSpace: (cause) => options.onEvent?.(cause === null ? { kind: "space back" } : { kind: "space low", cause }),
      onFailure: (error) => listener?.onFailure(error),
    });
    log = await guarded.logGuard.open({
      ...storage,
      onDurable: (position, syncMs) => listener?.onDurable(position, syncMs),
      onFailure: (error) => listener?.onFailure(error),
      space,
      onTornTail: (file, bytes) => options.onEvent?.({ kind: "torn tail cut", file, bytes }),
    });
    signal?.throwIfAborted();
    const { damage, onDamage, hasOneCompiler = false, machine } = repairOptionsOf(options);
    const records = await HostRecords.open(log, hasOneCompiler ? "serve" : "application", machine);
    const { files } = storage;
    const fileStore =
      files.readNow &&
      (await NodeFileStore.open({
        directory: join(directory, "files"),
        files: files as Required<typeof files>,
        damage,
        onDamage,
        onFinding: (finding) => reportDamage(options, "peers", finding),
        onFailure: (error) => listener?.onFailure(error),
        space,
      }));
    const listenToLog = (next: LogListener): void => {
      listener = next;
    };
    return { lock, guarded, credentials, log, space, records, fileStore, listenToLog };
  } catch (error) {
    await releaseResources(lock, guarded, log, space);
    throw error;
  }
};
