import { setTimeout as sleep } from "node:timers/promises";
import { anonymousBytes, cpuPercents, residentBytes } from "../processes.ts";
import type { System } from "../system.ts";
import type { Figure, Row } from "./row.ts";

/** Time for the work of the start to end. */
const settleMs = 5_000;

/** The means of a replica: its CPU use while `work` runs, and its memory afterwards. */
const footprintOf = async (system: System, state: string, work: () => Promise<void>): Promise<readonly Figure[]> => {
  const pids = system.pids();
  const percent = (await cpuPercents(pids, work)).reduce((sum, one) => sum + one, 0);
  const ownBytes = pids.reduce((sum, pid) => sum + anonymousBytes(pid), 0);
  return [
    { what: `${state}: CPU, % of a core`, value: percent / pids.length },
    { what: `${state}: resident memory, MB`, value: residentBytes(pids) / pids.length / 1e6 },
    { what: `${state}: the same without mapped files, MB`, value: ownBytes / pids.length / 1e6 },
  ];
};

export const footprint: Row = {
  unit: "puts per second",
  size: 10,
  sizeMin: 1,
  async measure(system, { size, seconds, rounds }) {
    const totalSeconds = Math.ceil(seconds * rounds);
    await system.fill({ kind: "keys", count: size });
    await sleep(settleMs);
    const idle = await footprintOf(system, "an idle replica", () => sleep(totalSeconds * 1_000));
    const used = await footprintOf(system, "a lightly used replica", async () => {
      for (let second = 0; second < totalSeconds; second++)
        await Promise.all([system.fill({ kind: "keys", count: size }), sleep(1_000)]);
    });
    return [...idle, ...used];
  },
};
