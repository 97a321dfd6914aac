import { residentBytes } from "./processes.ts";
import type { Filling, LogFrom, LoopStalls, Restart, System } from "./system.ts";
import { sharedClient } from "./workload.ts";

const settleMs = 3_000;
const restarts = 3;

/** Repeated restarts of one replica, with its log either cached or on disk. */
interface Starts {
  readonly from: LogFrom;
  readonly restarted: readonly Restart[];
}

/** The measurements of a large store. A megabyte is 10^6 bytes. */
export interface ManyKeys {
  readonly system: string;
  readonly keys: number;
  readonly putsPerSecond: number;
  readonly memoryMb: readonly number[];
  /** The event loop stalls of each replica, including those during snapshots. Null for etcd. */
  readonly loopHeld: readonly LoopStalls[] | null;
  /** The restart times of one follower. */
  readonly starts: readonly Starts[];
}

/** Fills a store with distinct keys, and measures memory, stalls and restart times. */
export const manyKeys = async (system: System, filling: Filling): Promise<ManyKeys> => {
  const before = performance.now();
  const keys = await system.fill(filling);
  const seconds = (performance.now() - before) / 1_000;
  // Overwrite existing keys to cause snapshots under load. Skip this if the log must keep its size.
  if (filling.kind === "keys") await system.serve({ ...sharedClient, operation: "put", keys, seconds: 5 });
  await new Promise((resolve) => setTimeout(resolve, settleMs));
  const loopHeld = system.loopHeld?.() ?? null;
  const memoryMb = system.pids().map((pid) => residentBytes([pid]) / 1e6);
  const starts = new Map<LogFrom, readonly Restart[]>();
  if (system.restartFollower !== undefined && filling.kind === "log")
    for (const from of ["memory", "disk"] as const) starts.set(from, await system.restartFollower(from, restarts));
  return {
    system: system.name,
    keys,
    putsPerSecond: keys / seconds,
    memoryMb,
    loopHeld,
    starts: [...starts].map(([from, restarted]) => ({ from, restarted })),
  };
};

/** Formats the restart with the median ratio of start time to log read time. */
const startText = ({ from, restarted }: Starts): string => {
  const sorted = restarted.toSorted((one, other) => one.startMs / one.readMs - other.startMs / other.readMs);
  const { logBytes, readMs, aliveMs, startMs, startCpuSeconds } = sorted[Math.floor(sorted.length / 2)]!;
  const ratios = sorted.map((one) => (one.startMs / one.readMs).toFixed(1)).join(", ");
  const where = from === "memory" ? "in the page cache" : "on disk";
  return (
    `a log of ${Math.round(logBytes / 1e6)} MB ${where}, read once in ${Math.round(readMs)} ms, alive after ` +
    `${Math.round(aliveMs)} ms, recovered after ${Math.round(startMs)} ms, ${startCpuSeconds.toFixed(2)} s of CPU: ${(startMs / readMs).toFixed(1)} × (median of ${ratios})`
  );
};

export const manyKeysText = ({ system, keys, putsPerSecond, memoryMb, loopHeld, starts }: ManyKeys): string => {
  const whole = (numbers: readonly number[]): string => numbers.map((number) => Math.round(number)).join(", ");
  const lines = [
    `${keys} keys, put at ${Math.round(putsPerSecond)}/s, memory of the replicas ${whole(memoryMb)} MB`,
    ...(loopHeld === null || loopHeld.length === 0
      ? []
      : [
          `longest event loop stall ${whole(loopHeld.map(({ heldMsMax }) => heldMsMax))} ms, including waits for a core`,
          `most CPU time in one stall ${whole(loopHeld.map(({ ownMsMax }) => ownMsMax))} ms; stalls over 20 ms of CPU: ${whole(loopHeld.map(({ over20 }) => over20))}`,
          `GC time in that stall ${whole(loopHeld.map(({ ownCollectingMs }) => ownCollectingMs))} ms; long stalls that were mostly GC: ${whole(loopHeld.map(({ over20Collecting }) => over20Collecting))}`,
        ]),
    ...starts.map(startText),
  ];
  return lines.map((line) => `${system.padEnd(8)} ${line}\n`).join("");
};
