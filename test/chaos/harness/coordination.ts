import { KeyValueClient } from "#internals";
import type { CoordinationLoad } from "./coordination-load.ts";
import { waitUntil } from "./fault-context.ts";
import { awaitExpiry, useLease } from "./lease-load.ts";
import { useElection, useLock } from "./lock-load.ts";
import { Watchers } from "./watch-load.ts";

const timeoutMs = 30_000;

/** Starts the watch, lease and lock workloads. They run until `load.finish` is called. */
export const startCoordination = async (load: CoordinationLoad, cluster: string): Promise<void> => {
  const { violations } = load.tally;
  const client = await KeyValueClient.open({ cluster, timeoutMs });
  const revisionNow = async (): Promise<number> => (await client.range("first")).revision;
  // The first lease request enables the feature, which needs every member. Send it before any fault.
  await client.leases.list();
  const watchers = new Watchers(load, await revisionNow());
  let isWatching = true;
  watchers.watchAll(client).catch((error: Error) => {
    isWatching = false;
    violations.push(`the watch of all keys failed: ${error.message}`);
  });
  load.start(cluster, [...watchers.workloads, useLease, useLease, useLock, useLock, useElection, useElection]);
  load.finish = async () => {
    load.finish = async () => 0;
    await load.stop();
    try {
      await awaitExpiry(client, load);
      const last = await revisionNow();
      if (await waitUntil(() => watchers.revision >= last || !isWatching, timeoutMs)) {
        if (isWatching) return watchers.ownRevisions;
      } else
        violations.push(`after healing, the watch of all keys is stuck at revision ${watchers.revision} of ${last}`);
    } catch (error) {
      violations.push(`after healing, lease requests fail: ${(error as Error).message}`);
    } finally {
      await client.close();
    }
    // The revision count is unknown. Infinity avoids a false report of duplicated writes in a run that has already
    // failed.
    return Number.POSITIVE_INFINITY;
  };
};
