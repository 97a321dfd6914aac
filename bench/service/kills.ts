import { setTimeout as sleep } from "node:timers/promises";
import type { System } from "./system.ts";

/** How long a restarted replica gets to catch up. */
export const settleMs = 2_000;

/** The write outage after each kill of the leader, in ascending order. */
export interface Outages {
  readonly system: string;
  readonly tookMs: readonly number[];
}

/** Repeatedly kills and restarts the leader, and measures each outage. */
export const killLeaders = async (system: Pick<System, "name" | "killLeader">, kills: number): Promise<Outages> => {
  const tookMs: number[] = [];
  for (let count = 0; count < kills; count++) {
    // Give the previously killed replica time to catch up.
    await sleep(settleMs);
    tookMs.push(await system.killLeader());
  }
  return { system: system.name, tookMs: tookMs.sort((one, other) => one - other) };
};

export const medianMs = ({ tookMs }: Outages): number => tookMs[tookMs.length >>> 1] ?? Number.NaN;

export const outagesText = (outages: Outages): string => {
  const { system, tookMs } = outages;
  const all = tookMs.map((ms) => Math.round(ms)).join(", ");
  return `${system.padEnd(8)} writes resume ${Math.round(medianMs(outages))} ms after SIGKILL of the leader (median of ${all})`;
};
