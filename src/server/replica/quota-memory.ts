/*
 * The store keeps values on disk, and an index of its keys in memory. So its quota bounds its memory only through the
 * number of keys that fit, which is highest for short keys without values.
 */
import { totalmem } from "node:os";
import { getHeapStatistics } from "node:v8";
import { byteSize } from "../../model/text/numbers.ts";

const mebibyte = 1_048_576;
const keyBytes = 32;
/** What one such key takes: of the quota, of the heap, and of all memory. */
const chargedBytes = 128 + keyBytes;
const heapBytes = 8;
const memoryBytes = 70 + keyBytes + heapBytes;
/** What a busy replica with an empty store needs. */
const baseHeapBytes = 64 * mebibyte;
const baseMemoryBytes = 192 * mebibyte;

export interface MemoryLimits {
  readonly heapBytes: number;
  readonly memoryBytes: number;
}

/** The limits of this process: of its heap, and of its container or else its machine. */
export const memoryLimits = (): MemoryLimits => ({
  heapBytes: getHeapStatistics().heap_size_limit,
  memoryBytes: Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY),
});

/** The warning if a store could run out of memory before it reaches its quota; otherwise null. */
export const quotaWarning = (quotaBytes: number, limits: MemoryLimits): string | null => {
  const keys = quotaBytes / chargedBytes;
  const keysInHeap = (limits.heapBytes - baseHeapBytes) / heapBytes;
  const keysInMemory = (limits.memoryBytes - baseMemoryBytes) / memoryBytes;
  const fitting = Math.min(keysInHeap, keysInMemory);
  if (keys <= fitting) return null;
  const heapMebibytes = Math.ceil((baseHeapBytes + keys * heapBytes) / mebibyte);
  const [limit, remedy] =
    keysInHeap < keysInMemory
      ? [
          `Node's heap is limited to ${byteSize(limits.heapBytes)}`,
          `start Node with --max-old-space-size=${heapMebibytes}`,
        ]
      : [
          `this machine or container has ${byteSize(limits.memoryBytes)} of memory`,
          `give it ${byteSize(baseMemoryBytes + keys * memoryBytes)}`,
        ];
  const safeQuota = Math.floor((fitting * chargedBytes) / mebibyte) * mebibyte;
  return (
    `the quota of the store is ${byteSize(quotaBytes)}, but ${limit}. With many small keys, the replica would crash ` +
    `before the store refuses writes. Unless your values are large, ${remedy}` +
    (safeQuota > 0 ? `, or lower quotaBytes to ${safeQuota}` : "")
  );
};
