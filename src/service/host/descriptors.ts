import { readFileSync } from "node:fs";
import type { Socket } from "node:net";

/**
 * How many file descriptors each kind of connection must leave free. The free descriptors are for more important kinds
 * of connection, and ultimately for the log.
 */
const reserves = { client: 64, relay: 56, operator: 48, peer: 24 } as const;
/**
 * This many of the reserved descriptors are held open as spares for files: two for a new segment, two for a write of
 * the file store, one for the directory of each of these, and one for reads.
 */
export const sparesMax = 7;
/** This many of the reserved descriptors are always in use: two for each file of the superblock. */
const superblockDescriptors = 4;
/** If the process's limit is below this, the reserves shrink in proportion. */
const fullReservesFrom = 128;

let knownLimit: number | undefined;

const reportedLimit = (): number => {
  const report = process.report?.getReport() as { userLimits?: { open_files?: { soft?: unknown } } } | undefined;
  return Number(report?.userLimits?.open_files?.soft) || Infinity;
};

/** How many files this process may have open; Infinity if unknown. On Linux `prlimit` can change it at any time. */
export const descriptorLimit = (): number => {
  try {
    if (process.platform !== "linux") knownLimit ??= process.platform === "win32" ? Infinity : reportedLimit();
    else
      knownLimit = Number(/^Max open files +(\d+)/m.exec(readFileSync("/proc/self/limits", "latin1"))?.[1] ?? Infinity);
  } catch {
    // Reading the limit takes a descriptor itself. The last known limit applies.
  }
  return knownLimit ?? Infinity;
};

/** What an operator can do about a lack of descriptors. */
export const descriptorRemedy = "Raise the limit of open files (ulimit -n, or LimitNOFILE in systemd)";

/** Whether a descriptor is one of those that this kind of use must leave free. */
export const isReserved = (descriptor: number, kind: keyof typeof reserves, limit: number): boolean =>
  descriptor >= limit - (reserves[kind] - sparesMax - superblockDescriptors) * Math.min(1, limit / fullReservesFrom);

/**
 * Why a connection that was just opened must be closed; null if it may stay. The system always assigns the lowest free
 * descriptor. So the number of the socket's descriptor shows how many descriptors are left, no matter which part of the
 * process holds the others.
 */
export const descriptorShortage = (socket: Socket, kind: keyof typeof reserves): string | null => {
  const descriptor = (socket as { readonly _handle?: { readonly fd?: number } })._handle?.fd ?? -1;
  const limit = descriptorLimit();
  if (!isReserved(descriptor, kind, limit)) return null;
  return `the process is close to its limit of ${limit} open files. ${descriptorRemedy}`;
};

/** Whether a system error says that the process, or the system, has no descriptor left. */
export const lacksDescriptors = (error: unknown): boolean =>
  ["EMFILE", "ENFILE"].includes((error as { readonly code?: string } | null)?.code ?? "");
