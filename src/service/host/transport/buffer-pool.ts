import type { EncodeTarget } from "../../../model/index.ts";

/** Sizes are multiples of this, so that a buffer also fits the next message of about the same size. */
const pageBytes = 4 * 1024;
/** Limits of the pool. A replica may answer this many connections in one iteration of the event loop. */
const pooledMax = 512;
const pooledBytesMax = 8 * 1024 * 1024;
/** Room for a message with the largest value that the store accepts by default. */
const bufferBytesMax = 2 * 1024 * 1024;

/** Shared by all connections, last in, first out: the next message goes into memory that is still in the CPU's cache. */
const pool: EncodeTarget[] = [];
let pooledBytes = 0;

/** An empty buffer with room for at least `bytesMin`. It may contain bytes of earlier messages. */
export const takeBuffer = (bytesMin: number = pageBytes): EncodeTarget => {
  const buffer = pool.pop();
  pooledBytes -= buffer?.bytes.length ?? 0;
  if (buffer !== undefined && buffer.bytes.length >= bytesMin) return buffer;
  return { bytes: new Uint8Array(Math.ceil(bytesMin / pageBytes) * pageBytes), at: 0 };
};

/** Returns a buffer to the pool. The caller must have no further use for its bytes. */
export const recycleBuffer = (buffer: EncodeTarget): void => {
  const { length } = buffer.bytes;
  if (length > bufferBytesMax || pool.length === pooledMax || pooledBytes + length > pooledBytesMax) return;
  buffer.at = 0;
  pooledBytes += length;
  pool.push(buffer);
};
