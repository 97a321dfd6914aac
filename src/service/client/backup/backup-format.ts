import { isUtf8 } from "node:buffer";
import { BackupError } from "./backup-error.ts";

/*
 * Format of a backup: a file of JSON lines with a header, one line per key in ascending order, and a last line with the
 * checksum of all lines before it. Bytes that are not UTF-8 are written as base64, in a field with another name.
 */

const formatName = "quorate-backup";
const formatVersion = 1;

/** The first line of a backup. */
export interface BackupHeader {
  readonly format: typeof formatName;
  readonly version: number;
  readonly cluster: string;
  /**
   * Distinguishes the exported cluster from a later one with the same name. Absent if the backup was taken before
   * the cluster's first epoch.
   */
  readonly origin?: number | undefined;
  /** The prefix of the exported keys. A backup without it counts as a backup of all keys. */
  readonly prefix?: string | undefined;
  /** The revision of the store at which the backup was taken. */
  readonly revision: number;
  readonly count: number;
}

/** The last line of a backup. */
export interface BackupEnd {
  readonly end: true;
  readonly count: number;
  /** The hash of all bytes before this line, in hexadecimal. */
  readonly sha256: string;
}

/** A key with its value. */
export interface BackupEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The lease that the key had. */
  readonly lease?: unknown;
}

const fieldOf = (name: string, bytes: Uint8Array): string => {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return isUtf8(buffer)
    ? `"${name}":${JSON.stringify(buffer.toString("utf8"))}`
    : `"${name}Base64":"${buffer.toString("base64")}"`;
};

const bytesIn = (line: { readonly [name: string]: unknown }, name: string): Uint8Array | null => {
  const text = line[name];
  if (typeof text === "string") return Buffer.from(text, "utf8");
  const encoded = line[`${name}Base64`];
  return typeof encoded === "string" ? Buffer.from(encoded, "base64") : null;
};

/** The header as a line. */
export const headerLine = (header: Omit<BackupHeader, "format" | "version">): string =>
  `${JSON.stringify({ format: formatName, version: formatVersion, ...header })}\n`;

/** An entry as a line. */
export const entryLine = ({ key, value, lease }: BackupEntry): string =>
  `{${fieldOf("key", key)},${fieldOf("value", value)}${lease === undefined ? "" : `,"lease":${lease}`}}\n`;

/** The last line. */
export const endLine = (end: Omit<BackupEnd, "end">): string => `${JSON.stringify({ end: true, ...end })}\n`;

const parsed = (line: string): { readonly [name: string]: unknown } | null => {
  try {
    return Object(JSON.parse(line));
  } catch {
    return null;
  }
};

/**
 * Parses the header.
 *
 * @throws BackupError if the file is not a backup, or was made by a newer version.
 */
export const readHeader = (line: string, file: string): BackupHeader => {
  const header = parsed(line) as Partial<BackupHeader> | null;
  if (header?.format !== formatName)
    throw new BackupError(
      `${file} is not a backup that \`quorate kv export\` has created. For a snapshot, use \`quorate snapshot restore\``,
    );
  if (header.version !== formatVersion)
    throw new BackupError(`${file} is a backup of version ${header.version}: use the quorate version that created it`);
  return header as BackupHeader;
};

/** Parses the last line; null for any other line. */
export const readEnd = (line: string): BackupEnd | null => {
  const end = parsed(line) as Partial<BackupEnd> | null;
  return end?.end === true && typeof end.sha256 === "string" ? (end as BackupEnd) : null;
};

/** Parses an entry; null if the line is not an entry. */
export const readEntry = (line: string): BackupEntry | null => {
  const fields = parsed(line);
  if (fields === null) return null;
  const key = bytesIn(fields, "key");
  const value = bytesIn(fields, "value");
  return key === null || value === null ? null : { key, value, lease: fields["lease"] };
};

const listedBytes = (entry: { readonly [name: string]: unknown }, name: string): Uint8Array =>
  Buffer.from(String(entry[name]), entry[`${name}Encoding`] === "base64" ? "base64" : "utf8");

/** Parses the output of `quorate kv get --prefix --json`; null for any other text. */
export const readListing = (text: string): readonly BackupEntry[] | null => {
  const entries = parsed(text)?.["entries"];
  const isListing = Array.isArray(entries) && entries.every((entry) => typeof Object(entry).key === "string");
  if (!isListing) return null;
  return entries.map((entry) => ({
    key: listedBytes(entry, "key"),
    value: listedBytes(entry, "value"),
    lease: entry.lease,
  }));
};
