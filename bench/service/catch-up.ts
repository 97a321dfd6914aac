import type { ChildProcess } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";

const pollMs = 20;
const waitMsMax = 30 * 60_000;

/**
 * Waits until a replica has applied `index`, and returns the elapsed milliseconds. `appliedAt` returns -1 while the
 * replica doesn't respond.
 */
export const awaitApplied = async (
  replica: ChildProcess,
  appliedAt: () => Promise<number>,
  index: number,
): Promise<number> => {
  const started = performance.now();
  while ((await appliedAt()) < index) {
    const end = replica.exitCode ?? replica.signalCode;
    if (end !== null) throw new Error(`a replica ended (${end}) before it caught up: try a smaller size`);
    if (performance.now() > started + waitMsMax) throw new Error("a replica has not caught up in 30 minutes");
    await sleep(pollMs);
  }
  return performance.now() - started;
};
