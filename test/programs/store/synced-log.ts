// Follows a replica's log on its disk. Call the methods within `sim.onDisk`.
import { closeSync, existsSync, openSync, readdirSync, readSync } from "node:fs";
import { crc32 } from "node:zlib";
import {
  aligned,
  batchHeaderBytes,
  readBatchHeader,
  readSegmentHeader,
  seedOf,
  segmentHeaderBytes,
} from "../../../src/service/host/wal/log-format.ts";
import { dataFolder } from "./layout.ts";

interface Batch {
  readonly file: string;
  readonly offset: number;
  readonly bytes: Buffer;
}

/** Far longer than any sync of the simulated disk. */
const syncMsMax = 300;

const folder = `${dataFolder}/log`;

const newestSegment = (): string | undefined =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => /^\d+\.\w+$/.test(name))
    .map((name) => `${folder}/${name}`)
    .sort()
    .at(-1);

const bytesAt = (file: string, offset: number, length: number): Buffer => {
  const [descriptor, bytes] = [openSync(file, "r"), Buffer.alloc(length)];
  const count = readSync(descriptor, bytes, 0, length, offset);
  closeSync(descriptor);
  return bytes.subarray(0, count);
};

export class SyncedLog {
  #last: Batch | undefined;
  /** From when on the replica could sync the last batch. */
  #lastSinceMs = 0;
  /** The newest batch that is known to be synced: a later one records that, or the replica has had the time. */
  #synced: Batch | undefined;

  /** Reads the batches that were written since the last call. */
  follow(isPaused: boolean): void {
    const before = this.#last;
    this.#readOn();
    if (isPaused || this.#last !== before) this.#lastSinceMs = performance.now();
    else if (performance.now() > this.#lastSinceMs + syncMsMax) this.#synced = this.#last ?? this.#synced;
  }

  #readOn(): void {
    const file = newestSegment();
    const segment = file === undefined ? "none" : readSegmentHeader(bytesAt(file, 0, segmentHeaderBytes));
    if (file === undefined || typeof segment === "string") return;
    if (this.#last?.file !== file) this.#last = undefined;
    for (;;) {
      const last = this.#last;
      const end = last === undefined ? segmentHeaderBytes : last.offset + last.bytes.length;
      const offset = aligned(end);
      const header = bytesAt(file, offset, batchHeaderBytes);
      const batch = readBatchHeader(header, 0, { ...segment, base: segment.base + offset }, seedOf(segment.salt));
      if (batch === null) return;
      const bytes = bytesAt(file, offset, batchHeaderBytes + batch.bodyBytes);
      if (crc32(bytes.subarray(batchHeaderBytes)) !== batch.bodyChecksum) return;
      if (last !== undefined && batch.synced >= segment.base + end) this.#synced = last;
      this.#last = { file, offset, bytes };
    }
  }

  /** Names the newest synced batch if the disk no longer has it. */
  loss(): string | undefined {
    if (this.#synced === undefined) return undefined;
    const { file, offset, bytes } = this.#synced;
    // Compaction deletes a segment only if there is a newer one.
    const isKept = existsSync(file)
      ? bytesAt(file, offset, bytes.length).equals(bytes)
      : (newestSegment() ?? "") > file;
    return isKept ? undefined : `the batch at byte ${offset} of ${file}`;
  }
}
