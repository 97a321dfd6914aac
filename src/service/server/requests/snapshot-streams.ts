import type { BackupStep, Principal } from "../../replication/index.ts";
import { packageVersion } from "../../wire/package-version.ts";
import { type SnapshotHeader, SnapshotWriter } from "../../wire/snapshot-format.ts";
import type { SnapshotRequest, SnapshotResponse } from "../../wire/snapshot-protocol.ts";
import type { ReplicaPort } from "../replica/waiting-replica.ts";

/** Streams are limited, because each keeps an old state and its files alive. */
const streamsMax = 4;
/** A chunk may exceed the limit of a message, so the file is sent in pieces. */
const pieceBytes = 1_048_576;

/** The replica whose state is saved. */
export interface SavedReplica {
  readonly requests: Pick<ReplicaPort["requests"], "beginBackup" | "continueBackup" | "endBackup">;
  readonly identity: Pick<SnapshotHeader, "cluster" | "member">;
}

interface Stream {
  readonly writer: SnapshotWriter;
  unsent: Uint8Array;
  /** `waiting` for the replica, or `sending` its bytes, or sending the `last` ones. */
  phase: "waiting" | "sending" | "last";
  keepsUp: boolean;
  isScheduled: boolean;
}

const joined = (parts: readonly Uint8Array[]): Uint8Array => {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
};

/**
 * Sends snapshot files to operators. The replica reads more of its state only when all earlier bytes are sent and the
 * client keeps up, and at most once per iteration of the event loop. The number of a connection also serves as the id
 * of its backup.
 */
export class SnapshotStreams {
  readonly #replica: SavedReplica;
  readonly #respond: (connection: number, response: SnapshotResponse) => void;
  readonly #streams = new Map<number, Stream>();
  /**
   * The connections that have had a stream. Each gets only one, since a second stream could receive late chunks of the
   * first.
   */
  readonly #used = new Set<number>();

  constructor(replica: SavedReplica, respond: (connection: number, response: SnapshotResponse) => void) {
    this.#replica = replica;
    this.#respond = respond;
  }

  get count(): number {
    return this.#streams.size;
  }

  begin(connection: number, { consistency }: SnapshotRequest, principal: Principal | undefined): void {
    const { requests } = this.#replica;
    if (this.#streams.size >= streamsMax || this.#used.has(connection))
      return this.#respond(connection, { kind: "snapshot refused", why: "busy" });
    if (requests.beginBackup === undefined)
      return this.#respond(connection, { kind: "snapshot refused", why: "not ready" });
    this.#used.add(connection);
    this.#streams.set(connection, {
      writer: new SnapshotWriter(),
      unsent: new Uint8Array(0),
      phase: "waiting",
      keepsUp: true,
      isScheduled: false,
    });
    requests.beginBackup(connection, consistency, principal);
  }

  onStep(connection: number, step: BackupStep): void {
    const stream = this.#streams.get(connection);
    if (stream === undefined) return;
    if (step.kind === "refused") return this.#refuse(connection, { ...step, kind: "snapshot refused" });
    try {
      stream.unsent = joined(this.#encoded(stream.writer, step));
    } catch (error) {
      const detail = (error as Error).message;
      return this.#refuse(connection, { kind: "snapshot refused", why: "machine failed", detail });
    }
    stream.phase = step.kind === "chunks" && step.isLast ? "last" : "sending";
    this.#schedule(connection, stream);
  }

  setKeepsUp(connection: number, keepsUp: boolean): void {
    const stream = this.#streams.get(connection);
    if (stream === undefined) return;
    stream.keepsUp = keepsUp;
    if (keepsUp) this.#schedule(connection, stream);
  }

  close(connection: number): void {
    this.#used.delete(connection);
    this.#end(connection);
  }

  #encoded(writer: SnapshotWriter, step: Exclude<BackupStep, { readonly kind: "refused" }>): readonly Uint8Array[] {
    if (step.kind === "chunks")
      return [...step.chunks.flatMap((chunk) => writer.add(chunk)), ...(step.isLast ? writer.end() : [])];
    const { index, machine, version, size } = step;
    const numbers = { entries: size?.entries, bytes: size?.bytes, revision: size?.counts?.["revision"] };
    const header = {
      ...this.#replica.identity,
      release: packageVersion,
      savedAt: new Date().toISOString(),
      index,
      machine,
      version,
      ...Object.fromEntries(Object.entries(numbers).filter(([, value]) => typeof value === "number")),
    };
    return writer.begin(header, step.hasChanges);
  }

  #schedule(connection: number, stream: Stream): void {
    if (stream.isScheduled) return;
    stream.isScheduled = true;
    setImmediate(() => {
      stream.isScheduled = false;
      if (this.#streams.has(connection) && stream.keepsUp && stream.phase !== "waiting") this.#send(connection, stream);
    });
  }

  #send(connection: number, stream: Stream): void {
    const bytes = stream.unsent.subarray(0, pieceBytes);
    stream.unsent = stream.unsent.subarray(pieceBytes);
    const isSent = stream.unsent.length === 0;
    const isLast = isSent && stream.phase === "last";
    this.#respond(connection, { kind: "snapshot bytes", bytes, isLast });
    if (isLast) return this.#end(connection);
    if (!isSent) return this.#schedule(connection, stream);
    stream.phase = "waiting";
    this.#replica.requests.continueBackup?.(connection);
  }

  #refuse(connection: number, refusal: SnapshotResponse): void {
    this.#end(connection);
    this.#respond(connection, refusal);
  }

  #end(connection: number): void {
    if (this.#streams.delete(connection)) this.#replica.requests.endBackup?.(connection);
  }
}
