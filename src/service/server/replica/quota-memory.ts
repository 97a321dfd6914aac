/*
 * The store keeps values on disk, and an index of its keys in memory. So its quota bounds its memory only through the
 * number of keys that fit, which is highest for short keys without values.
 */
import { totalmem } from "node:os";
import { getHeapStatistics } from "node:v8";
import { byteSize } from "../../../model/text/numbers.ts";
import { indexBytesPerKey } from "../../store/kv/key-value-state.ts";

const mebibyte = 1_048_576;
const keyBytes = 32;
/** What one short key without a value costs: in quota, in heap, and in total memory. */
const chargedBytes = 128 + keyBytes;
const heapBytes = 8;
const indexBytes = indexBytesPerKey + keyBytes;
/**
 * A quarter more than the index, because a checkpoint keeps old copies of the parts of the index that change meanwhile.
 */
const memoryBytes = indexBytes * 1.25;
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

const keysFitting = (limits: MemoryLimits) => ({
  keysInHeap: (limits.heapBytes - baseHeapBytes) / heapBytes,
  keysInMemory: (limits.memoryBytes - baseMemoryBytes) / memoryBytes,
});

/** Even a replica with too little memory accepts a small store. */
const stateBytesMin = 32 * mebibyte;

/** The memory that the index of the keys may take. */
export const memoryForState = (limits: MemoryLimits): number => {
  const { keysInHeap, keysInMemory } = keysFitting(limits);
  return Math.max(stateBytesMin, Math.floor(Math.min(keysInHeap, keysInMemory) * indexBytes));
};

/** The warning if a store could run out of memory before it reaches its quota; otherwise null. */
export const quotaWarning = (quotaBytes: number, limits: MemoryLimits): string | null => {
  const keys = quotaBytes / chargedBytes;
  const { keysInHeap, keysInMemory } = keysFitting(limits);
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
    `the quota of the store is ${byteSize(quotaBytes)}, but ${limit}. With many small keys, the store will refuse new ` +
    `ones before it reaches its quota. Unless your values are large, ${remedy}` +
    (safeQuota > 0 ? `, or lower quotaBytes to ${safeQuota}` : "")
  );
};
