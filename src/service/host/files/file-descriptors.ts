/*
 * Opens files even when the process has no descriptor left. A read on the event loop can't wait for a descriptor, and
 * its failure would end the replica. So this module frees a descriptor: first one that a reader keeps open only for
 * speed, and otherwise a *spare*, which it has opened in advance for this purpose. The limit applies to the process, so
 * all replicas in a process share these descriptors.
 */
import { closeSync, openSync, readSync } from "node:fs";
import { devNull } from "node:os";
import { descriptorLimit, isReserved, lacksDescriptors, sparesMax } from "../descriptors.ts";
import type { Reader } from "./files.ts";

/** Readers keep at most this share of the limit, so that they don't crowd out clients. */
const readersShare = 1 / 8;

const spares: number[] = [];
/** The descriptors that readers keep between two reads, the oldest first. */
const kept = new Map<Reader, number>();

/** Opens spare descriptors up to `sparesMax`, as far as the limit allows. */
export const refillSpares = (): void => {
  try {
    while (spares.length < sparesMax) spares.push(openSync(devNull, "r"));
  } catch {
    // The next descriptor that is closed becomes a spare.
  }
};

/**
 * Whether spares are missing. A descriptor should then be closed with `closeNow`, which turns it into a spare before a
 * connection can take it.
 */
export const lacksSpares = (): boolean => spares.length < sparesMax;

export const closeNow = (file: number): void => {
  closeSync(file);
  refillSpares();
};

const closeOldest = (): void => kept.keys().next().value?.close();

/**
 * Opens a file. If no descriptor is free, closes a reader's descriptor, or else a spare, but keeps `sparesLeft` spares.
 */
export const openNow = (path: string, flags: string | number, sparesLeft: number): number => {
  for (;;)
    try {
      return openSync(path, flags, 0o600);
    } catch (error) {
      if (!lacksDescriptors(error) || (kept.size === 0 && spares.length <= sparesLeft)) throw error;
      const [reader, file = spares.pop()!] = kept.entries().next().value ?? [];
      if (reader !== undefined) kept.delete(reader);
      closeSync(file);
    }
};

const readFrom = (file: number, offset: number, length: number): Uint8Array => {
  const bytes = Buffer.allocUnsafe(length);
  return new Uint8Array(bytes.buffer, bytes.byteOffset, readSync(file, bytes, 0, length, offset));
};

/** Reads a part of a file, and keeps no descriptor. */
export const readOnce = (path: string, offset: number, length: number): Uint8Array => {
  const file = openNow(path, "r", 0);
  try {
    return readFrom(file, offset, length);
  } finally {
    closeNow(file);
  }
};

/** Opens its file at the first read, and again whenever it had to give its descriptor up. */
export const openReader = (path: string): Reader => {
  const reader: Reader = {
    read(offset, length) {
      const known = kept.get(reader);
      if (known !== undefined) return readFrom(known, offset, length);
      const limit = descriptorLimit();
      if (kept.size >= limit * readersShare) closeOldest();
      const file = openNow(path, "r", 0);
      kept.set(reader, file);
      try {
        return readFrom(file, offset, length);
      } finally {
        if (lacksSpares() || isReserved(file, "client", limit)) reader.close();
      }
    },
    close() {
      const file = kept.get(reader);
      if (kept.delete(reader)) closeNow(file!);
    },
  };
  return reader;
};
