import { setTimeout as sleep } from "node:timers/promises";
import { cpuPercents } from "../processes.ts";
import { sharedClient, type Workload } from "../workload.ts";
import { medianRound, type Row } from "./row.ts";

const keys = 10_000;
/** Time for the work that the previous phase left behind, such as garbage collection. */
const settleMs = 2_000;

/** The CPU use of each process while no call is made, in percent of a core. */
const idlePercents = async (pids: readonly number[], seconds: number): Promise<readonly number[]> => {
  await sleep(settleMs);
  return cpuPercents(pids, () => sleep(seconds * 1_000));
};

export const watches: Row = {
  unit: "idle watches",
  size: 10_000,
  sizeMin: 1,
  async measure(system, { size, seconds, rounds }) {
    await system.fill({ kind: "keys", count: keys });
    const puts: Workload = { ...sharedClient, operation: "put", keys, seconds };
    await system.serve(puts);
    const before = await medianRound(system, puts, rounds);
    const without = await idlePercents(system.pids(), seconds);
    const watching = await system.watch(size);
    const [client, ...replicas] = await idlePercents([watching.clientPid, ...system.pids()], seconds);
    const beside = await medianRound(system, puts, rounds);
    await watching.close();
    // The replicas get faster while they run, so a comparison with the first rounds alone would favor the watches.
    const aloneUs = Math.min(before.cpuUs, (await medianRound(system, puts, rounds)).cpuUs);
    return [
      { what: "busiest replica without watches, % of a core", value: Math.max(...without) },
      { what: "busiest replica with watches, % of a core", value: Math.max(...replicas) },
      { what: "the watching client, % of a core", value: client! },
      { what: "CPU of all replicas per put without watches, µs", value: aloneUs },
      { what: "CPU of all replicas per put with watches, µs", value: beside.cpuUs },
      { what: "with / without", value: beside.cpuUs / aloneUs },
    ];
  },
};
