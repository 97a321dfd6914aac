import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";
import { decode, fieldsOf, optional, type Shape, wholeNumber } from "../../../model/index.ts";
import { grouped } from "../../../model/text/numbers.ts";
import type { SnapshotChunk } from "../../replication/index.ts";
import {
  digestBytes,
  etcdPaddingAfter,
  recordBytesMax,
  type SnapshotHeader,
  snapshotFormat,
  snapshotSignature,
  wordBytes,
} from "../../wire/snapshot-format.ts";
import { BackupError } from "./backup-error.ts";

/** A snapshot file that was read to its end and is intact. */
export interface VerifiedSnapshot {
  readonly header: SnapshotHeader;
  readonly fileBytes: number;
  /** The digest at the end of the file, in hexadecimal. */
  readonly sha256: string;
}

const text: Shape = (value) => typeof value === "string";
const number: Shape = (value) => typeof value === "number";
const headerShape: Shape = fieldsOf<SnapshotHeader>(
  {
    format: wholeNumber,
    source: optional(text),
    accessControl: optional((value) => typeof value === "boolean"),
    login: optional(text),
    cluster: text,
    member: wholeNumber,
    release: text,
    savedAt: text,
    index: (value) => wholeNumber(value) && value !== 0,
    machine: text,
    version: number,
    entries: optional(number),
    bytes: optional(number),
    revision: optional(number),
  },
  "ignored",
);

const remedy = "Use another copy, or save a new snapshot";

/**
 * Reads a snapshot file once, from its start, and keeps one record in memory. Call `header`, then `chunks` if you need
 * them, then `end`. Each throws a BackupError if the file is damaged.
 */
export class SnapshotReader {
  readonly #name: string;
  readonly #source: AsyncIterator<Uint8Array>;
  readonly #hash = createHash("sha256");
  #rest: Uint8Array = new Uint8Array(0);
  #offset = 0;
  #checksum = 0;
  #header: SnapshotHeader | null = null;
  #hasRecords = true;

  constructor(name: string, source: AsyncIterable<Uint8Array>) {
    this.#name = name;
    this.#source = source[Symbol.asyncIterator]();
  }

  /** The bytes read so far. */
  get offset(): number {
    return this.#offset;
  }

  async header(): Promise<SnapshotHeader> {
    if (this.#header !== null) return this.#header;
    const signature = await this.#upTo(snapshotSignature.length);
    if (Buffer.compare(signature, snapshotSignature) !== 0) throw await this.#foreign(signature);
    const header = this.#parsed(await this.#record(), (bytes) => JSON.parse(new TextDecoder().decode(bytes)));
    const { format } = Object(header) as { readonly format?: unknown };
    if (typeof format === "number" && format > snapshotFormat)
      throw new BackupError(`${this.#name} has format ${format}, which a newer release wrote: use that release`);
    if (!headerShape(header)) throw this.#damaged("its header is not valid");
    this.#header = header as SnapshotHeader;
    return this.#header;
  }

  async *chunks(): AsyncGenerator<SnapshotChunk> {
    for (let record = await this.#record(); record.length > 0; record = await this.#record())
      yield this.#parsed(record, decode) as SnapshotChunk;
  }

  /** Verifies the rest of the file. */
  async end(): Promise<VerifiedSnapshot> {
    const header = await this.header();
    while (this.#hasRecords) await this.#record();
    const digest = this.#hash.copy().digest();
    if (!digest.equals(await this.#exactly(digestBytes))) throw this.#damaged("its SHA-256 is wrong");
    const last = (await this.#etcdTrailer()) ?? digest;
    return { header, fileBytes: this.#offset, sha256: last.toString("hex") };
  }

  /**
   * Reads the trailer that `etcdctl snapshot save` appends to the file, and returns its digest; null if there is no
   * trailer.
   */
  async #etcdTrailer(): Promise<Buffer | null> {
    const padding = etcdPaddingAfter(this.#offset);
    const digest = this.#hash.copy().update(padding).digest();
    const rest = await this.#upTo(padding.length + digestBytes + 1);
    if (rest.length === 0) return null;
    if (!Buffer.concat([padding, digest]).equals(rest)) throw this.#damaged("bytes follow its end");
    return digest;
  }

  #parsed(record: Uint8Array, parse: (bytes: Uint8Array) => unknown): unknown {
    try {
      return parse(record);
    } catch {
      throw this.#damaged(`the record before byte ${grouped(this.#offset)} cannot be decoded`);
    }
  }

  async #record(): Promise<Uint8Array> {
    const length = Buffer.from(await this.#checked(wordBytes)).readUInt32LE();
    if (length > recordBytesMax) throw this.#damaged(`the record at byte ${grouped(this.#offset)} is too long`);
    this.#hasRecords = length > 0;
    return this.#checked(length);
  }

  async #checked(length: number): Promise<Uint8Array> {
    const start = this.#offset;
    const bytes = await this.#exactly(length + wordBytes);
    const content = bytes.subarray(0, length);
    if (length > 0) this.#checksum = crc32(content, this.#checksum);
    if (new DataView(bytes.buffer).getUint32(length, true) !== this.#checksum)
      throw this.#damaged(`the checksum of bytes ${grouped(start)} to ${grouped(this.#offset)} is wrong`);
    return content;
  }

  async #exactly(length: number): Promise<Uint8Array> {
    const bytes = await this.#upTo(length);
    if (bytes.length === length) return bytes;
    throw new BackupError(`${this.#name} is truncated: it ends after ${grouped(this.#offset)} bytes. ${remedy}`);
  }

  async #upTo(length: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(length);
    let filled = 0;
    while (filled < length) {
      if (this.#rest.length === 0) {
        const next = await this.#source.next();
        if (next.done === true) break;
        this.#rest = next.value;
      }
      const part = this.#rest.subarray(0, length - filled);
      bytes.set(part, filled);
      filled += part.length;
      this.#rest = this.#rest.subarray(part.length);
    }
    this.#offset += filled;
    const read = bytes.subarray(0, filled);
    this.#hash.update(read);
    return read;
  }

  /** The error for a file that begins with other bytes than the signature. */
  async #foreign(start: Uint8Array): Promise<BackupError> {
    // A database of bbolt has its magic number after a page header of 16 bytes.
    const magic = Buffer.concat([start, await this.#upTo(20)]).toString("hex", 16, 20);
    return new BackupError(
      magic === "edda0ced"
        ? `${this.#name} is a database of etcd, which quorate can't read. Run etcd on it, and copy its keys with \`quorate snapshot from-etcd\``
        : `${this.#name} is not a file of \`quorate snapshot save\`, or its start is damaged. For a file of \`quorate kv export\`, use \`quorate kv import\``,
    );
  }

  #damaged(why: string): BackupError {
    return new BackupError(`${this.#name} is damaged: ${why}. ${remedy}`);
  }
}
