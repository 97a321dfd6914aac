import { setTimeout as sleep } from "node:timers/promises";
import { KeyValueClient, type Lock, LockLostError } from "#internals";
import { throughProxies } from "./client-faults.ts";
import { type CoordinationLoad, ignoreOutage, keyPrefix, type Workload } from "./coordination-load.ts";
import { type Fault, waitUntil } from "./fault-context.ts";

/** Shorter than many outages, so that holders lose their locks. */
const ttlMs = 1_500;
const writesMax = 4;
const workMsMax = 150;
const pollMs = 10;
const takeOverMsMax = 20_000;
const attemptsMax = 3;

/** Records the interval in which a client believes that it holds a lock. Recording stops on disposal. */
const recordHolding = ({ records }: CoordinationLoad, lock: Lock): Disposable => {
  const { name, token } = lock;
  const startMs = performance.now();
  const record = { kind: "lock held" as const, name, token, startMs, endMs: startMs };
  if (lock.isHeld) records.push(record);
  const timer = setInterval(() => {
    const nowMs = performance.now();
    if (lock.isHeld) record.endMs = nowMs;
  }, pollMs);
  return { [Symbol.dispose]: () => clearInterval(timer) };
};

/** Writes without checking `lock.isHeld`, so that only the store's fencing can reject a former holder. */
const writeFenced = async (load: CoordinationLoad, lock: Lock): Promise<void> => {
  const { name, token } = lock;
  const [key, value] = [keyPrefix + name, load.unique()];
  const revision = await lock.put(key, value);
  load.records.push(
    { kind: "fenced write", name, token, revision },
    { kind: "write", revision, changes: [{ key, value }] },
  );
  load.tokens.set(name, Math.max(token, load.tokens.get(name) ?? 0));
};

const work = async (load: CoordinationLoad, lock: Lock): Promise<void> => {
  using _holding = recordHolding(load, lock);
  for (let left = 1 + load.random.below(writesMax); left > 0; left--) {
    await writeFenced(load, lock);
    await sleep(load.random.between(0, workMsMax));
  }
};

/** Waits for the lock, writes under it, and releases it. */
export const useLock: Workload = async (client, load) => {
  await using lock = await client.lock("lock", { ttlMs, signal: load.signal });
  load.tally.add("locks acquired");
  await work(load, lock);
};

/** Like `useLock`, but through the election API. */
export const useElection: Workload = async (client, load) => {
  await using leadership = await client.elect("election", load.unique(), { ttlMs, signal: load.signal });
  load.tally.add("elections won by clients");
  await work(load, leadership);
};

/** Acquires the lock, then blocks its connections during a write. Returns whether another holder took over. */
const writeLate = async (clusterFile: string, load: CoordinationLoad): Promise<boolean> => {
  using route = await throughProxies(clusterFile);
  await using client = await KeyValueClient.open({ cluster: route.cluster, timeoutMs: 2 * takeOverMsMax });
  const signal = AbortSignal.timeout(takeOverMsMax);
  await using lock = await client
    .lock("lock", { ttlMs, signal })
    .catch((error) => (signal.aborted ? null : ignoreOutage(error)));
  if (lock === null) return false;
  using _holding = recordHolding(load, lock);
  for (const proxy of route.proxies.values()) proxy.cut("silent");
  const written = writeFenced(load, lock).catch((error) =>
    error instanceof LockLostError ? load.tally.add("late writes refused by their token") : ignoreOutage(error),
  );
  const isReplaced = await waitUntil(() => (load.tokens.get(lock.name) ?? 0) > lock.token, takeOverMsMax);
  for (const proxy of route.proxies.values()) proxy.heal();
  await written;
  return isReplaced;
};

/** Partitions the lock holder, so that its write arrives after the next holder has written. */
export const cutLockHolder: Fault = async ({ cluster, coordination, tally }) => {
  for (let attempt = 0; attempt < attemptsMax; attempt++)
    if (await writeLate(cluster.clusterFile, coordination)) return tally.add("lock holders cut off past their lease");
};
