import { setTimeout as sleep } from "node:timers/promises";
import type { EtcdCluster } from "./cluster.ts";

/** How long each of the judges with faults injects them. */
export const faultSeconds = Number(process.env["QUORATE_JUDGE_SECONDS"] ?? 600);

const between = (minMs: number, maxMs: number): Promise<void> => sleep(minMs + Math.random() * (maxMs - minMs));

/** Kills and pauses the current leader in turns, at least once each. All replicas run when it returns. */
export const disturbLeaders = async (
  cluster: EtcdCluster,
  seconds: number,
): Promise<{ readonly kills: number; readonly pauses: number }> => {
  const until = performance.now() + seconds * 1_000;
  const { processes } = cluster;
  let [kills, pauses] = [0, 0];
  while (pauses === 0 || performance.now() < until) {
    await between(1_000, 4_000);
    const leader = await cluster.leader();
    if (kills === pauses) {
      await processes.end(leader);
      await between(0, 3_000);
      await processes.startOne(leader);
      kills++;
    } else {
      process.kill(processes.pidOf(leader), "SIGSTOP");
      // Longer than an election takes, so that a deposed leader wakes up with requests in its sockets.
      await between(2_500, 5_000);
      process.kill(processes.pidOf(leader), "SIGCONT");
      pauses++;
    }
  }
  return { kills, pauses };
};
