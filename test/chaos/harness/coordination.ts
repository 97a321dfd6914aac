import { KeyValueClient } from "#internals";
import type { CoordinationLoad } from "./coordination-load.ts";
import { waitUntil } from "./fault-context.ts";
import { awaitExpiry, useLease } from "./lease-load.ts";
import { useElection, useLock } from "./lock-load.ts";
import { Watchers } from "./watch-load.ts";

const timeoutMs = 30_000;

/** Starts the clients of watches, leases and locks, until `load.finish`. */
export const startCoordination = async (load: CoordinationLoad, cluster: string): Promise<void> => {
  const { wrongs } = load.tally;
  const client = await KeyValueClient.open({ cluster, timeoutMs });
  const revisionNow = async (): Promise<number> => (await client.range("first")).revision;
  // Enables the feature, which needs every member, before the first fault.
  await client.leases.list();
  const watchers = new Watchers(load, await revisionNow());
  let isWatching = true;
  watchers.watchAll(client).catch((error: Error) => {
    isWatching = false;
    wrongs.push(`the watch of all keys failed: ${error.message}`);
  });
  load.start(cluster, [...watchers.turns, useLease, useLease, useLock, useLock, useElection, useElection]);
  load.finish = async () => {
    load.finish = async () => 0;
    await load.stop();
    try {
      await awaitExpiry(client, load);
      const last = await revisionNow();
      if (await waitUntil(() => watchers.revision >= last || !isWatching, timeoutMs)) {
        if (isWatching) return watchers.ownRevisions;
      } else wrongs.push(`healed, the watch of all keys stays at revision ${watchers.revision} of ${last}`);
    } catch (error) {
      wrongs.push(`healed, the cluster does not serve leases: ${(error as Error).message}`);
    } finally {
      await client.close();
    }
    // The run has failed, and the number is unknown.
    return Number.POSITIVE_INFINITY;
  };
};
