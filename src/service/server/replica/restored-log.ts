import { join } from "node:path";
import type { LocalFiles } from "../../../model/files/checked-file.ts";
import { applyFrame, type Frame, type NodeId, type Write } from "../../../model/index.ts";
import { configurationOf } from "../../consensus/raft/configuration.ts";
import type { StoredSnapshot, TermAndVote } from "../../consensus/raft/raft-state.ts";
import { chained, checksumOf } from "../../consensus/raft/snapshot-store.ts";
import { HostRecords } from "../../host/directory/host-records.ts";
import type { Files } from "../../host/files/files.ts";
import type { FoundingRecord } from "../../host/founding/founding.ts";
import { defaultStorage } from "../../host/host-defaults.ts";
import { WriteAheadLog } from "../../host/wal/write-ahead-log.ts";
import { featureOfStored, type SnapshotChunk } from "../../replication/index.ts";
import { plainBytes } from "../../replication/plain-bytes.ts";
import { raftPath as path } from "./raft-path.ts";

/** The restored cluster has no earlier terms. */
const term = 1;
/** Chunks are synced together up to this size, and leave memory after that. */
const batchBytes = 4_194_304;

/** Writes a new log that holds one Raft snapshot and no entries, as if a leader had sent it. */
export class RestoredLog implements AsyncDisposable {
  /** The features that a release needs in order to read the chunks. */
  readonly features: Set<string> = new Set();
  readonly #log: WriteAheadLog;
  readonly #pending: Write[] = [];
  #pendingBytes = 0;
  #chunks = 0;
  #bytes = 0;
  #checksum = 0;

  private constructor(log: WriteAheadLog) {
    this.#log = log;
  }

  static async create(directory: string, files: Files): Promise<RestoredLog> {
    // No callbacks are needed, since `writeDurably` reports success and failure itself.
    const events = { onDurable: () => undefined, onFailure: () => undefined };
    const storage = { ...defaultStorage, files, residentBytesMax: batchBytes };
    return new RestoredLog(await WriteAheadLog.open({ directory: join(directory, "log"), ...storage, ...events }));
  }

  async add(chunk: SnapshotChunk): Promise<void> {
    const value = { chunk, checksum: checksumOf(chunk) };
    const feature = featureOfStored(value);
    if (feature !== undefined) this.features.add(feature);
    const bytes = plainBytes(chunk);
    this.#chunks++;
    this.#bytes += bytes;
    this.#checksum = chained(this.#checksum, value.checksum);
    this.#pending.push({ kind: "append", path, name: "chunks", value });
    this.#pendingBytes += bytes;
    if (this.#pendingBytes >= batchBytes) await this.#flush();
  }

  /** Completes the snapshot, records the voters and their directories, and closes the log. */
  async finish(index: number, files: LocalFiles | undefined, self: NodeId, founding: FoundingRecord): Promise<void> {
    const snapshot: StoredSnapshot = {
      head: {
        lastIncludedIndex: index,
        lastIncludedTerm: term,
        configuration: configurationOf(founding.voters, []),
        chunks: this.#chunks,
        bytes: this.#bytes,
        checksum: this.#checksum,
        ...(files && { files: { lastFile: files.lastFile, heads: files.heads } }),
      },
      from: 0,
      ...(files && { folder: files.folder }),
    };
    this.#pending.push(
      { kind: "set", path, name: "snapshot", value: snapshot },
      { kind: "set", path, name: "termAndVote", value: { term, votedFor: null } satisfies TermAndVote },
      { kind: "cut-before", path, name: "entries", index: index + 1 },
    );
    await this.#flush();
    await (await HostRecords.open(this.#log, "restore")).found(founding, self);
    await this.#log.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#log.abandon();
  }

  async #flush(): Promise<void> {
    const frame: Frame = this.#pending.splice(0);
    this.#pendingBytes = 0;
    applyFrame(this.#log.image, frame);
    await this.#log.writeDurably(frame);
  }
}
