/*
 * The small JSON files of a data directory have no checksum. Instead, the superblock has a copy of each. Comparing a
 * file with its copy reveals damage, and the copy replaces a damaged file.
 */
import { DiskFullError, isUnreadable } from "../errors.ts";
import type { Files } from "../files/files.ts";

export const smallFileNames: readonly string[] = ["replica.json", "members.json", "restored.json"];

/** If a valid file differs from its copy in more bytes than this, it is assumed to have been changed on purpose. */
const damagedBytesMax = 8;

/** The operations on files that are read and written whole. */
export type SmallFiles = Pick<Files, "list" | "readSmall" | "writeSmall">;

type Fields = { readonly [field: string]: unknown };

export const fieldsIn = (bytes: Uint8Array | null): Fields | null => {
  try {
    const content: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes ?? undefined));
    return typeof content === "object" ? (content as Fields | null) : null;
  } catch {
    return null;
  }
};

/** Whether a file is damaged. If it isn't, it equals its copy, or was written by a program that keeps no copies. */
export const isDamagedFile = (bytes: Uint8Array | null, copy: Uint8Array): boolean => {
  const fields = fieldsIn(bytes);
  if (bytes === null || fields === null) return true;
  if (bytes.length !== copy.length) return false;
  const changes = [...bytes].map((byte, at) => byte ^ copy[at]!).filter((bits) => bits !== 0);
  const isOneBit = changes.length === 1 && (changes[0]! & (changes[0]! - 1)) === 0;
  // If the field `format` differs, count that as damage only if a single bit has flipped. Otherwise the file may be
  // from a newer release, and must be refused, not overwritten.
  if (fields["format"] !== fieldsIn(copy)?.["format"]) return isOneBit;
  return changes.length > 0 && changes.length <= damagedBytesMax;
};

export const readOrNull = (files: Pick<Files, "readSmall">, path: string): Promise<Uint8Array | null> =>
  files.readSmall(path).catch((error: unknown) => {
    if (isUnreadable(error)) return null;
    throw error;
  });

/**
 * Replaces a small file atomically. If the disk is full, overwrites it in place instead: there is no room for a second
 * file, but the new content usually fits into the old blocks. That write may be torn, so the caller must have a copy.
 */
export const replaceSmall = async (files: Files, path: string, bytes: Uint8Array): Promise<void> => {
  try {
    await files.writeSmall(path, bytes);
  } catch (error) {
    if (!(error instanceof DiskFullError) || (await readOrNull(files, path)) === null) throw error;
    const file = await files.open(path);
    try {
      await file.writeDurably(bytes, 0);
      await file.truncate(bytes.length);
    } finally {
      await file.close();
    }
  }
};
