import { setTimeout as sleep } from "node:timers/promises";
import { KeyValueClient, type Lock, LockLostError } from "#internals";
import { throughProxies } from "./client-faults.ts";
import { type CoordinationLoad, folder, type Turn, unlessOutage } from "./coordination-load.ts";
import { type Fault, waitUntil } from "./fault-context.ts";

/** Shorter than many outages, so that holders lose their locks. */
const ttlMs = 1_500;
const writesMax = 4;
const workMsMax = 150;
const lookMs = 10;
const takeOverMsMax = 20_000;
const attemptsMax = 3;

/** Records for how long a client believes that it holds a lock, until the result is disposed. */
const recordHolding = ({ records }: CoordinationLoad, lock: Lock): Disposable => {
  const { name, token } = lock;
  const startMs = performance.now();
  const record = { kind: "lock held" as const, name, token, startMs, endMs: startMs };
  if (lock.isHeld) records.push(record);
  const timer = setInterval(() => {
    const nowMs = performance.now();
    if (lock.isHeld) record.endMs = nowMs;
  }, lookMs);
  return { [Symbol.dispose]: () => clearInterval(timer) };
};

/** Writes without asking whether the lock is still held: the store must decide that. */
const writeFenced = async (load: CoordinationLoad, lock: Lock): Promise<void> => {
  const { name, token } = lock;
  const [key, value] = [folder + name, load.unique()];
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
export const useLock: Turn = async (client, load) => {
  await using lock = await client.lock("lock", { ttlMs, signal: load.signal });
  load.tally.add("locks acquired");
  await work(load, lock);
};

/** The same as the leader of an election. */
export const useElection: Turn = async (client, load) => {
  await using leadership = await client.elect("election", load.unique(), { ttlMs, signal: load.signal });
  load.tally.add("elections won by clients");
  await work(load, leadership);
};

/** Returns whether another holder took over. */
const writeLate = async (clusterFile: string, load: CoordinationLoad): Promise<boolean> => {
  using route = await throughProxies(clusterFile);
  await using client = await KeyValueClient.open({ cluster: route.cluster, timeoutMs: 2 * takeOverMsMax });
  const signal = AbortSignal.timeout(takeOverMsMax);
  await using lock = await client
    .lock("lock", { ttlMs, signal })
    .catch((error) => (signal.aborted ? null : unlessOutage(error)));
  if (lock === null) return false;
  using _holding = recordHolding(load, lock);
  for (const proxy of route.proxies.values()) proxy.cut("silent");
  const written = writeFenced(load, lock).catch((error) =>
    error instanceof LockLostError ? load.tally.add("late writes refused by their token") : unlessOutage(error),
  );
  const isReplaced = await waitUntil(() => (load.tokens.get(lock.name) ?? 0) > lock.token, takeOverMsMax);
  for (const proxy of route.proxies.values()) proxy.heal();
  await written;
  return isReplaced;
};

/** The holder of the lock is cut off. Its write arrives after the next holder has written. */
export const cutLockHolder: Fault = async ({ cluster, coordination, tally }) => {
  for (let attempt = 0; attempt < attemptsMax; attempt++)
    if (await writeLate(cluster.clusterFile, coordination)) return tally.add("lock holders cut off past their lease");
};
