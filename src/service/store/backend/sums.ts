import { hashText, hashWord } from "../../../model/index.ts";
import type { Bytes } from "../kv/bytes.ts";
import type { Cell } from "./cell.ts";

/** Sums over a set of entries. They don't depend on the order in which the entries were added. */
export interface Sums {
  /** The bytes of keys and values, plus `keyBytes` for each key. */
  bytes: number;
  /** The sums of two different hashes of each entry. */
  hashHigh: number;
  hashLow: number;
}

/** The approximate overhead of a key, beyond the bytes of the key and its value. */
export const keyBytes = 128;

/** The sums of an empty set. */
export const noSums = (): Sums => ({ bytes: 0, hashHigh: 0, hashLow: 0 });

/** The bits of a number above its lowest 32. */
export const highWord = (number: number): number => ((number | 0) === number ? 0 : Math.floor(number / 0x1_0000_0000));

/** The hash of a key, which is an input to the hash of its entry. */
export const keyHash = (key: Bytes): number => hashText(0x1f83_d9ab, key);

/** Adds the entry of a key to sums, or takes it out again. `ofKey` is the hash of the key, `keyLength` its bytes. */
export const addEntry = (sums: Sums, ofKey: number, keyLength: number, cell: Cell, sign: 1 | -1): void => {
  const { createRevision: created, modRevision: modified } = cell;
  const ofValue = hashWord(hashWord(ofKey, cell.hash), cell.version);
  const low = hashWord(hashWord(hashWord(ofValue, created), modified), highWord(created) ^ (highWord(modified) << 16));
  sums.hashLow = (sums.hashLow + sign * low) | 0;
  sums.hashHigh = (sums.hashHigh + sign * hashWord(low, ofKey)) | 0;
  sums.bytes += sign * (keyLength + cell.length + keyBytes);
};

export const addSums = (to: Sums, { bytes, hashHigh, hashLow }: Readonly<Sums>, sign: 1 | -1): void => {
  to.bytes += sign * bytes;
  to.hashHigh = (to.hashHigh + sign * hashHigh) | 0;
  to.hashLow = (to.hashLow + sign * hashLow) | 0;
};
