/*
 * The superblock is kept in two small files beside the log, which have the same content. They are overwritten in place, so
 * they need no space on a full disk.
 *
 *   first page   how far the log is synced: 0 segment (8)   8 end (8)   16 size of its file (8)   24 checksum of bytes 0–23
 *                28 seal: a checksum of bytes 0–23 and the id of the page cache that received them, or 0
 *   the rest     0 length   4 checksum   8 encoded content
 *
 * Integers are little-endian, and those of 8 bytes are doubles. A stored superblock may lack the seal, or have one that
 * belongs to an earlier position.
 */
import { crc32 } from "node:zlib";
import { decode, encode } from "../../../model/index.ts";
import type { SyncedEnd } from "../wal/log-options.ts";

export const superblockNames: readonly string[] = ["superblock", "superblock.mirror"];

const pageBytes = 4_096;
export const contentOffset: number = pageBytes;
const contentHeaderBytes = 8;
const syncedBytes = 32;
/** The checksums have a seed, so that a run of zeros doesn't pass as valid. */
const seed = 0x5155_5342;

/** A copy of a record of the write-ahead log, such as Raft's term and vote. */
export interface KeptRecord {
  readonly path: string;
  readonly name: string;
  readonly value: unknown;
}

export interface SuperblockContent {
  /** Grows with each change, so it tells which of the two files is newer. */
  readonly generation: number;
  readonly records: readonly KeptRecord[];
  /** Copies of the small files of the directory, by name. */
  readonly copies: ReadonlyMap<string, Uint8Array>;
}

/** What one file holds. A part that is damaged is null. */
export interface SuperblockRead {
  readonly synced: SyncedEnd | null;
  readonly content: SuperblockContent | null;
  readonly isWhole: boolean;
  /** The position was written to the present page cache, so no later write of it has been lost. */
  readonly isSealed: boolean;
}

/** Whether a log that ends at `one` is shorter than a log that ends at `other`. Null stands for no log. */
export const isBefore = (one: Omit<SyncedEnd, "fileBytes"> | null, other: SyncedEnd | null): boolean =>
  other !== null &&
  (one === null || one.sequence < other.sequence || (one.sequence === other.sequence && one.end < other.end));

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

const sealOf = (bytes: Uint8Array, pageCacheId: string): number => crc32(bytes.subarray(0, 24), crc32(pageCacheId));

/**
 * Encodes how far the log is synced. An unknown position is written as the start of the log, so an unreadable position
 * always means damage. With `pageCacheId`, the position is sealed.
 */
export const encodeSynced = (known: SyncedEnd | null, pageCacheId: string | null = null): Uint8Array => {
  const bytes = new Uint8Array(syncedBytes);
  const synced = known ?? { sequence: 0, end: 0, fileBytes: 0 };
  const view = viewOf(bytes);
  view.setFloat64(0, synced.sequence, true);
  view.setFloat64(8, synced.end, true);
  view.setFloat64(16, synced.fileBytes, true);
  view.setUint32(24, crc32(bytes.subarray(0, 24), seed), true);
  if (pageCacheId !== null) view.setUint32(28, sealOf(bytes, pageCacheId), true);
  return bytes;
};

const decodeSynced = (bytes: Uint8Array): SyncedEnd | null => {
  const view = viewOf(bytes);
  if (bytes.length < syncedBytes || view.getUint32(24, true) !== crc32(bytes.subarray(0, 24), seed)) return null;
  return { sequence: view.getFloat64(0, true), end: view.getFloat64(8, true), fileBytes: view.getFloat64(16, true) };
};

export const encodeContent = (content: SuperblockContent): Uint8Array => {
  const body = encode(content);
  const bytes = new Uint8Array(contentHeaderBytes + body.length);
  viewOf(bytes).setUint32(0, body.length, true);
  viewOf(bytes).setUint32(4, crc32(body, seed), true);
  bytes.set(body, contentHeaderBytes);
  return bytes;
};

const decodeContent = (bytes: Uint8Array): SuperblockContent | null => {
  if (bytes.length < contentHeaderBytes) return null;
  const body = bytes.subarray(contentHeaderBytes, contentHeaderBytes + viewOf(bytes).getUint32(0, true));
  return crc32(body, seed) === viewOf(bytes).getUint32(4, true) ? (decode(body) as SuperblockContent) : null;
};

/** Encodes a whole file, with room for the content to double in place. */
export const encodeSuperblock = (synced: SyncedEnd | null, content: Uint8Array): Uint8Array => {
  const bytes = new Uint8Array(contentOffset + pageBytes * Math.ceil((2 * content.length) / pageBytes));
  bytes.set(encodeSynced(synced));
  bytes.set(content, contentOffset);
  return bytes;
};

export const decodeSuperblock = (bytes: Uint8Array, pageCacheId: string | null = null): SuperblockRead => {
  const synced = decodeSynced(bytes);
  const content = decodeContent(bytes.subarray(contentOffset));
  const isWhole = synced !== null && content !== null && bytes.length % pageBytes === 0;
  const isSealed =
    synced !== null && pageCacheId !== null && viewOf(bytes).getUint32(28, true) === sealOf(bytes, pageCacheId);
  return { synced, content, isWhole, isSealed };
};
