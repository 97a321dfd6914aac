/*
 * A snapshot file: a signature, then records, then the SHA-256 of everything before it. docs/reference/snapshot-format.md
 * specifies it. Each record has checksums too, so that a reader never acts on a damaged length or chunk.
 */
import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";
import { encodeCompact } from "../../model/index.ts";
import type { SnapshotChunk } from "../replication/index.ts";

/** The first record, in JSON. Readers ignore other fields. */
export interface SnapshotHeader {
  readonly format: number;
  /** "etcd" in a copy of etcd. `cluster` is then the id of that cluster, and `member` is 0. */
  readonly source?: string;
  /** Only in a copy of etcd that includes its users and roles: whether access control is enabled. */
  readonly accessControl?: boolean;
  /** Only in a copy of etcd: the one user whose password was copied, if there is one. */
  readonly login?: string;
  readonly cluster: string;
  /** The replica that wrote it, and its release. */
  readonly member: number;
  readonly release: string;
  /** In ISO 8601, by the clock of that replica. */
  readonly savedAt: string;
  /** The last log entry whose effect it contains. */
  readonly index: number;
  readonly machine: string;
  readonly version: number;
  /** These come from the state machine's `size`, if it has one. */
  readonly entries?: number;
  readonly bytes?: number;
  readonly revision?: number;
}

/** The newest format. It adds chunks of the kind `changes`, so a file without those has format 1. */
export const snapshotFormat = 2;
export const snapshotSignature: Uint8Array = new TextEncoder().encode("quorate snapshot\n");
export const wordBytes = 4;
export const digestBytes = 32;
export const recordBytesMax: number = 2 ** 30;

const sectorBytes = 512;

/** `etcdctl snapshot save` accepts only whole sectors followed by their SHA-256. So zeros fill the last one. */
export const etcdPaddingAfter = (fileBytes: number): Uint8Array =>
  new Uint8Array((sectorBytes - (fileBytes % sectorBytes)) % sectorBytes);

const wordOf = (value: number): Uint8Array => {
  const word = new Uint8Array(wordBytes);
  new DataView(word.buffer).setUint32(0, value, true);
  return word;
};

/** Encodes a snapshot file. Each method returns the next bytes. */
export class SnapshotWriter {
  readonly #hash = createHash("sha256");
  /**
   * A running checksum over the lengths and contents of all records so far, so that a record in the wrong place is
   * detected.
   */
  #checksum = 0;

  begin(header: Omit<SnapshotHeader, "format">, hasChanges = false): readonly Uint8Array[] {
    this.#hash.update(snapshotSignature);
    const json = JSON.stringify({ format: hasChanges ? snapshotFormat : 1, ...header });
    return [snapshotSignature, ...this.#record(new TextEncoder().encode(json))];
  }

  /** @throws PlainDataError, also if the chunk exceeds `recordBytesMax`. */
  add(chunk: SnapshotChunk): readonly Uint8Array[] {
    return this.#record(encodeCompact(chunk, "chunk"));
  }

  end(): readonly Uint8Array[] {
    return [...this.#record(new Uint8Array(0)), new Uint8Array(this.#hash.digest())];
  }

  #record(content: Uint8Array): readonly Uint8Array[] {
    const parts = [wordOf(content.length), content].flatMap((part) => {
      if (part.length > 0) this.#checksum = crc32(part, this.#checksum);
      return [part, wordOf(this.#checksum)];
    });
    for (const part of parts) this.#hash.update(part);
    return parts;
  }
}
