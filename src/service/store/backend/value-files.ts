import type { EtcdKeyValue, LeaseId } from "../etcd/etcd-types.ts";
import { arrayOf, type Bytes, bytesOf, copyOfBytes } from "../kv/bytes.ts";
import { type Cell, emptyValue, hashOfValue, type StoredValue } from "./cell.ts";
import {
  append,
  type Disk,
  endOf,
  fileBytesFor,
  fileOf,
  lengthOf,
  noStream,
  offsetInTail,
  readStream,
  type Stream,
  startFile,
  viewOfStream,
} from "./stream.ts";

/** How much of a value file is still in use, and until when. */
export interface Usage {
  bytes: number;
  /** The bytes of current values. */
  liveBytes: number;
  /** Reads at revisions before this one may need a value in this file that has since been replaced. */
  neededBefore: number;
  /** The revision of the last append. */
  writtenAt: number;
}

/** The values of all versions, one after the other in the order of their writes. */
export interface ValueFiles {
  readonly stream: Stream;
  readonly usage: Map<number, Usage>;
  /** The total size of all value files. */
  bytes: number;
  /** Only in a draft: the values that it has put, which must not reach a file. Their locations count from 1. */
  readonly drafted?: Uint8Array[];
}

export const noValueFiles = (): ValueFiles => ({ stream: noStream(), usage: new Map(), bytes: 0 });

export const copyValueFiles = ({ stream, usage, bytes }: ValueFiles): ValueFiles => ({
  stream: viewOfStream(stream),
  usage: new Map([...usage].map(([file, each]) => [file, { ...each }])),
  bytes,
});

/** Appends a value. It is garbage unless it is then retained. */
export const storeValue = (
  values: ValueFiles,
  disk: Disk,
  value: Bytes | Uint8Array,
  revision: number,
): StoredValue => {
  if (value.length === 0) return emptyValue;
  const { stream, usage, drafted } = values;
  const bytes = typeof value === "string" ? arrayOf(value) : value;
  if (drafted !== undefined) return { location: drafted.push(bytes), length: bytes.length, hash: 0 };
  if (stream.file === 0 || lengthOf(stream) >= fileBytesFor(stream, disk, values.bytes)) {
    startFile(stream, disk);
    usage.set(stream.file, { bytes: 0, liveBytes: 0, neededBefore: 0, writtenAt: 0 });
  }
  const location = endOf(stream);
  append(stream, disk, bytes);
  const own = usage.get(stream.file)!;
  own.bytes += bytes.length;
  own.writtenAt = revision;
  values.bytes += bytes.length;
  return { location, length: bytes.length, hash: hashOfValue(bytes) };
};

/** Counts a value as live, because it has become the current value of its key. */
export const retainValue = ({ usage, drafted }: ValueFiles, { location, length }: StoredValue): void => {
  if (length > 0 && drafted === undefined) usage.get(fileOf(location))!.liveBytes += length;
};

/** Stops counting a value as live. Reads at revisions before `neededBefore` still need it. */
export const releaseValue = (
  { usage, drafted }: ValueFiles,
  { location, length }: StoredValue,
  neededBefore: number,
): void => {
  if (length === 0 || drafted !== undefined) return;
  const own = usage.get(fileOf(location))!;
  own.liveBytes -= length;
  own.neededBefore = Math.max(own.neededBefore, neededBefore);
};

/** What is needed to read a value. */
export interface ValueSource {
  readonly values: ValueFiles;
  readonly disk: Disk;
}

/** Reads a value, or its first `count` bytes. The caller must not change them. */
export const valueBytes = (
  { values, disk }: ValueSource,
  { location, length }: StoredValue,
  count: number = length,
): Uint8Array => {
  if (length === 0) return new Uint8Array(0);
  if (fileOf(location) === 0) return values.drafted![location - 1]!.subarray(0, count);
  return readStream(values.stream, disk, location, Math.min(count, length));
};

/** How a value is given to clients: as text, as an array, or not at all. */
export type ValueForm = "text" | "array" | "none";

export const valueAs = (source: ValueSource, value: StoredValue, form: ValueForm): Bytes | Uint8Array => {
  if (form === "none") return "";
  const bytes = valueBytes(source, value);
  if (form === "text") return bytesOf(bytes);
  const isShared = fileOf(value.location) === 0 || offsetInTail(source.values.stream, value.location) >= 0;
  return isShared ? copyOfBytes(bytes) : bytes;
};

/** An entry as clients see it. */
export const keyValueOf = (
  source: ValueSource,
  key: Bytes,
  cell: Cell,
  lease: LeaseId,
  form: ValueForm,
): EtcdKeyValue => {
  const { createRevision, modRevision, version } = cell;
  const value = valueAs(source, cell, form);
  return lease === 0
    ? { key, value, createRevision, modRevision, version }
    : { key, value, createRevision, modRevision, version, lease };
};
