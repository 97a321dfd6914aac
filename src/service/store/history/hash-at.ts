// The hash of the keys at a revision, by which operators compare replicas that have applied different numbers of entries.
import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import type { Disk } from "../backend/stream.ts";
import { addEntry, keyHash, noSums } from "../backend/sums.ts";
import type { Bytes } from "../kv/bytes.ts";
import { visitKeys } from "../kv/key-source.ts";
import type { KeyValueState } from "../kv/key-value-state.ts";
import { pastWork, visitWork } from "../kv/range.ts";
import { versionAt } from "./versions.ts";

/** A hash in progress: it covers the keys before `from`. `from` is null once the hash is complete. */
export interface HashCursor {
  readonly hash: number;
  readonly from: Bytes | null;
}

/** Adds keys to the hash until the meter is exhausted. The index already has the hash of the current revision. */
export const hashPart = (
  state: KeyValueState,
  disk: Disk,
  revision: number,
  cursor: HashCursor | null,
  meter: Meter,
): HashCursor => {
  if (revision === state.revision) return { hash: state.root.hashLow >>> 0, from: null };
  const sums = { ...noSums(), hashLow: cursor?.hash ?? 0 };
  let from: Bytes | null = null;
  visitKeys(state, { from: cursor?.from ?? "", end: null }, { revision, scanned: meter }, false, (key, cell) => {
    const isReplaced = cell.modRevision > revision;
    const version = isReplaced ? versionAt(state.history!, disk, cell.link, revision).cell : cell;
    addEntry(sums, keyHash(key), key.length, version, 1);
    meter.spent += visitWork + key.length + (isReplaced ? pastWork : 0);
    if (isExhausted(meter)) from = `${key}\0`;
    return from === null;
  });
  return { hash: sums.hashLow >>> 0, from };
};
