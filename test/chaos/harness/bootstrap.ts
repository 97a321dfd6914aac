import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "./cluster.ts";
import type { Random } from "./random.ts";
import type { Tally } from "./tally.ts";

const startGapMsMax = 500;

/**
 * Starts the replicas of a new cluster one by one, and restarts one of them midway. No leader may be elected before the
 * last replica has started.
 */
export const bootstrapSlowly = async (cluster: Cluster, random: Random, tally: Tally): Promise<void> => {
  const [last, ...others] = random.shuffled(cluster.members);
  for (const id of others) {
    await cluster.startOne(id);
    await sleep(random.between(0, startGapMsMax));
  }
  const killed = random.pick(others);
  await cluster.kill(killed);
  await cluster.startOne(killed);
  await sleep(random.between(0, startGapMsMax));
  if (cluster.leader === null) tally.add("foundings that waited for slow replicas");
  else tally.violations.push(`a leader was elected before replica ${last} was started`);
  await cluster.startOne(last!);
};
