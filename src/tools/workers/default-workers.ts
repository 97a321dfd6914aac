import { availableParallelism, totalmem } from "node:os";

/** A worker starts with about 40 MB, and its heap grows while it searches. The main thread counts as one more. */
const workerBytes = 128 * 2 ** 20;

/** Without a container's limit, Node reports 0, undefined or 2^64, depending on its version. */
const memoryLimitBytes = (): number => Math.min(totalmem(), process.constrainedMemory?.() || totalmem());

/** One worker per core, as far as they fit into the memory of the machine or the container. */
export const defaultWorkers = (
  cores: number = availableParallelism(),
  memoryBytes: number = memoryLimitBytes(),
): number => Math.max(1, Math.min(cores, Math.floor(memoryBytes / workerBytes) - 1));
