import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "./cluster.ts";

const agreeMsMax = 30_000;

/** Undoes all faults: resumes and restarts replicas, frees their disks and heals all partitions. */
export const healAll = async (cluster: Cluster): Promise<void> => {
  for (const one of cluster.members) {
    cluster.resume(one);
    cluster.setSpace(one, "enough");
    for (const other of cluster.members) if (one < other) await cluster.heal(one, other);
  }
  await Promise.all(cluster.members.map((id) => cluster.startOne(id)));
};

/** Waits until all replicas have applied the same index, then compares their states. Returns a violation or null. */
export const awaitConvergence = async (cluster: Cluster): Promise<string | null> => {
  const until = performance.now() + agreeMsMax;
  for (;;) {
    const statuses = cluster.members.map((id) => cluster.statuses.get(id));
    const first = statuses[0];
    const isSame = statuses.every(
      (one) => one !== undefined && one.hashedAt === first?.hashedAt && one.commit === one.hashedAt,
    );
    if (isSame) {
      if (new Set(statuses.map((one) => one!.stateHash)).size === 1) return null;
      return `at entry ${first!.hashedAt} the replicas have different states: ${statuses.map((one) => one!.stateHash).join(", ")}`;
    }
    if (performance.now() > until)
      return `the replicas have not converged ${agreeMsMax / 1_000} s after healing: ${JSON.stringify(statuses)}`;
    await sleep(50);
  }
};
