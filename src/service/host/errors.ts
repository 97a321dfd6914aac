import type { NodeId } from "../../model/index.ts";

/** A write or sync of the log failed. The incarnation ends, and output that waited for it is dropped. */
export class StorageFailedError extends Error {
  readonly code: string = "STORAGE_FAILED";
  override readonly name: string = "StorageFailedError";
}

/** The disk or the quota of this process is full. Acknowledged writes are safe. The incarnation ends. */
export class DiskFullError extends Error {
  readonly code: string = "DISK_FULL";
  override readonly name: string = "DiskFullError";
  /** The disk has free blocks, but can't hold another file. */
  declare readonly lacksInodes?: true;
}

/** Synced bytes are damaged or missing. A replica that can't repair them from other replicas ends with this error. */
export class LogCorruptError extends Error {
  readonly code: string = "LOG_CORRUPT";
  override readonly name: string = "LogCorruptError";
  /** The damaged file, and the position in it. */
  readonly file: string;
  readonly offset: number;
  /** The place and the kind of damage, without the remedy. */
  readonly finding?: string;

  constructor(file: string, offset: number, what: string) {
    const finding = `${file}, byte ${offset}: ${what}`;
    super(
      `${finding}. These bytes had been synced, so this is damage and not a torn write. ` +
        "Do not truncate the file: this replica may have voted or acknowledged what is lost. It can't repair that by itself: " +
        'replace it, or if it is the only voter, recover from a learner or restore a snapshot. See "When a replica needs you" in docs/store/disks.md.',
    );
    this.file = file;
    this.offset = offset;
    this.finding = finding;
  }
}

/** A damaged file, and the sentence that describes its damage. */
export type Finding = Pick<LogCorruptError, "file" | "finding">;

/** The codes with which systems report a missing file, a bad sector, or a wrong checksum of the file system. */
const unreadableCodes: ReadonlySet<unknown> = new Set(["ENOENT", "EIO", "EBADMSG", "EUCLEAN"]);

const systemCodeOf = (error: unknown): unknown =>
  ((error instanceof StorageFailedError ? error.cause : error) as { readonly code?: unknown } | undefined)?.code;

/** Whether a read has failed because the data is lost, and not for lack of rights or resources. */
export const isUnreadable = (error: unknown): boolean => unreadableCodes.has(systemCodeOf(error));

/** The damage that a failed read of `file` shows; null if it has failed for another reason. */
export const damageIn = (error: unknown, file: string, offset = 0): LogCorruptError | null => {
  if (error instanceof LogCorruptError) return error;
  if (!isUnreadable(error)) return null;
  const code = systemCodeOf(error);
  return new LogCorruptError(file, offset, code === "ENOENT" ? "the file is missing" : `it can't be read (${code})`);
};

/** Another process uses the data directory. */
export class DirectoryLockedError extends Error {
  readonly code: string = "DIRECTORY_LOCKED";
  override readonly name: string = "DirectoryLockedError";
  /** The process that holds it, if known. */
  readonly processId: number | null;

  constructor(directory: string, processId: number | null) {
    const who = processId === null ? "another process" : `process ${processId}`;
    super(`${directory} is in use by ${who}. Stop it first: two replicas on one directory would destroy it.`);
    this.processId = processId;
  }
}

/** The data directory belongs to another cluster or member, or has an unsupported format. */
export class DirectoryRefusedError extends Error {
  readonly code: string = "DIRECTORY_REFUSED";
  override readonly name: string = "DirectoryRefusedError";
}

/** A certificate or key is missing, unreadable or expired, or names another owner. Never contains the key. */
export class CertificateError extends Error {
  readonly code: string = "CERTIFICATE";
  override readonly name: string = "CertificateError";
}

/** A connection sent invalid bytes or a frame over the limit. Only this connection ends. */
export class FrameError extends Error {
  readonly code: string = "FRAME";
  override readonly name: string = "FrameError";
}

/** Why a connection was refused before it became a session. */
export type RefusalReason =
  | "protocol"
  | "cluster"
  | "member"
  | "certificate"
  | "directory"
  /** Its directory is an older copy, which lacks its latest votes. */
  | "older copy"
  /** It lacks a feature that this release or its data needs. */
  | "older release"
  /** It was removed from the cluster. */
  | "removed"
  | "timeout"
  | "full";

/** A connection was refused before it became a session. */
export class HandshakeError extends Error {
  readonly code: string = "HANDSHAKE";
  override readonly name: string = "HandshakeError";
  /** Why the connection was refused. */
  readonly reason: RefusalReason;
  /** The peer's id, if it was known. */
  readonly peer: NodeId | null;
  /** Whether the peer refused this node, not the other way round. */
  readonly isByPeer: boolean;

  constructor(reason: RefusalReason, message: string, peer: NodeId | null = null, isByPeer = false) {
    super(message);
    this.reason = reason;
    this.peer = peer;
    this.isByPeer = isByPeer;
  }
}

/** It is not possible to listen on the address. */
export class ListenError extends Error {
  readonly code: string = "LISTEN";
  override readonly name: string = "ListenError";
}

/** The node is closed, or was stopped by a failure. */
export class HostClosedError extends Error {
  readonly code: string = "HOST_CLOSED";
  override readonly name: string = "HostClosedError";
}
