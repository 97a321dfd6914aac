import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "./cluster.ts";

const agreeMsMax = 30_000;

/** Lets every replica run, write, and reach the others again. */
export const mend = async (cluster: Cluster): Promise<void> => {
  for (const one of cluster.members) {
    cluster.resume(one);
    cluster.setSpace(one, "enough");
    for (const other of cluster.members) if (one < other) await cluster.heal(one, other);
  }
  await Promise.all(cluster.members.map((id) => cluster.startOne(id)));
};

/** Waits until all replicas stand at one index with one state; else says how they stand. */
export const agree = async (cluster: Cluster): Promise<string | null> => {
  const until = performance.now() + agreeMsMax;
  for (;;) {
    const standings = cluster.members.map((id) => cluster.standings.get(id));
    const first = standings[0];
    const isSame = standings.every(
      (one) => one !== undefined && one.hashedAt === first?.hashedAt && one.commit === one.hashedAt,
    );
    if (isSame) {
      if (new Set(standings.map((one) => one!.stateHash)).size === 1) return null;
      return `at entry ${first!.hashedAt} the replicas have different states: ${standings.map((one) => one!.stateHash).join(", ")}`;
    }
    if (performance.now() > until)
      return `healed for ${agreeMsMax / 1_000} s, the replicas do not come together: ${JSON.stringify(standings)}`;
    await sleep(50);
  }
};
