import { setTimeout as sleep } from "node:timers/promises";
import { type KeyValueClient, KeyValueError } from "#internals";
import { type CoordinationLoad, ignoreOutage, keyPrefix, type Workload } from "./coordination-load.ts";

const ttlMsMin = 500;
const ttlMsMax = 3_000;
const renewalsMax = 6;
const pollMs = 100;
/** In a healthy cluster, a lease must have expired this long after its last renewal. */
const overdueMs = 10 * ttlMsMax;

const grant = async (client: KeyValueClient, { records }: CoordinationLoad, ttlMs: number): Promise<number> => {
  const startMs = performance.now();
  const lease = await client.leases.grant(ttlMs);
  records.push({ kind: "lease renewed", lease, ttlMs, startMs, endMs: performance.now() });
  return lease;
};

const isAlive = async (
  client: KeyValueClient,
  { records }: CoordinationLoad,
  lease: number,
  overdue = false,
): Promise<boolean> => {
  const startMs = performance.now();
  const alive = (await client.leases.inspect(lease)) !== null;
  records.push({ kind: "lease seen", lease, alive, startMs, endMs: performance.now(), overdue });
  return alive;
};

/** Runs a request that uses a lease. If it fails with "lease ended", records the lease as seen dead. */
const withLease = async (
  { records }: CoordinationLoad,
  lease: number,
  call: (startMs: number) => Promise<void>,
): Promise<void> => {
  const startMs = performance.now();
  try {
    await call(startMs);
  } catch (error) {
    if (!(error instanceof KeyValueError && error.why === "lease ended")) return void ignoreOutage(error);
    records.push({ kind: "lease seen", lease, alive: false, startMs, endMs: performance.now() });
  }
};

/** Attaches a key to a new lease, renews the lease a few times, revokes or abandons it, and waits until it ends. */
export const useLease: Workload = async (client, load) => {
  const { random, records, tally, signal } = load;
  const ttlMs = Math.round(random.between(ttlMsMin, ttlMsMax));
  const lease = await grant(client, load, ttlMs);
  let { elections } = load;
  const renew = async (startMs: number): Promise<void> => {
    await client.leases.renew(lease);
    records.push({ kind: "lease renewed", lease, ttlMs, startMs, endMs: performance.now() });
    if (load.elections > elections) tally.add("leases renewed under a new leader");
    ({ elections } = load);
  };
  const key = `${keyPrefix}lease/${lease}`;
  await withLease(load, lease, async () => {
    const revision = await client.put(key, "", { lease });
    records.push({ kind: "write", revision, changes: [{ key, value: "" }] });
  });
  for (let left = 1 + random.below(renewalsMax); left > 0 && !signal.aborted; left--) {
    await sleep(ttlMs / 3);
    await withLease(load, lease, renew);
  }
  const revokes = random.below(4) === 0;
  if (revokes) {
    records.push({ kind: "lease revoked", lease, startMs: performance.now() });
    await withLease(load, lease, () => client.leases.revoke(lease));
  }
  while ((await isAlive(client, load, lease).catch(ignoreOutage)) !== false) {
    signal.throwIfAborted();
    await sleep(pollMs);
  }
  if (!revokes) tally.add("leases that expired");
  await withLease(load, lease, renew);
  if ((await client.get(key)) !== null) tally.violations.push(`the key ${key} outlived its lease`);
};

/** Waits for all leases to expire once their holders have stopped. Records those that remain as overdue. */
export const awaitExpiry = async (client: KeyValueClient, load: CoordinationLoad): Promise<void> => {
  const abandoned = new Set([await grant(client, load, ttlMsMin), ...(await client.leases.list())]);
  const untilMs = performance.now() + overdueMs;
  while ((await client.leases.list()).length > 0 && performance.now() < untilMs) await sleep(pollMs);
  for (const lease of abandoned) await isAlive(client, load, lease, true);
};
