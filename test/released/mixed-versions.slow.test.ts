import { expect, it } from "vitest";
import { Load } from "./load.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releases, releasesFrom } from "./release.ts";

/** The releases to which a replica of a cluster without an etcd listener can return after the upgrade. */
const withRollback = releasesFrom("0.3.0");
const withPbft = releasesFrom("0.2.0");

it.each(releases)(
  "a rolling upgrade from %s, with a rollback midway, loses no write of either build's client",
  async (release) => {
    await using cluster = await MixedCluster.of(release, "key-value");
    await cluster.startAll("released");
    await using load = await Load.start(cluster);
    await load.awaitProgress();
    // A replica can be rolled back until the last one is upgraded.
    for (const [id, build] of [
      [0, "current"],
      [1, "current"],
      [0, "released"],
      [2, "current"],
      [0, "current"],
    ] as const) {
      await cluster.stop(id);
      await cluster.start(id, build);
      await load.makeLeader(id);
      await load.awaitProgress();
    }
    await cluster.stop(0);
    expect(cluster.needsNewerRelease(0)).toBe(!withRollback.includes(release));
    if (cluster.needsNewerRelease(0)) await expect(cluster.start(0, "released")).rejects.toThrow(/newer/);
    else {
      await cluster.start(0, "released");
      await load.makeLeader(0);
      await load.awaitProgress();
    }
    const { acknowledged, found } = await load.end();
    expect(acknowledged.length).toBeGreaterThan(200);
    // Each write took effect once.
    const all = { keys: acknowledged, changes: acknowledged.length };
    expect(found).toEqual([all, all]);
  },
);

it.each(withPbft)(
  "a PBFT cluster of %s keeps its keys, and takes writes of both clients, in a rolling upgrade",
  async (release) => {
    await using cluster = await MixedCluster.of(release, "pbft");
    await cluster.startAll("released");
    await using load = await Load.start(cluster);
    for (const id of [3, 2, 1, 0]) {
      await cluster.stop(id);
      await cluster.start(id, "current");
      await load.awaitProgress();
    }
    const { acknowledged, found } = await load.end();
    const all = { keys: acknowledged, changes: acknowledged.length };
    expect(found).toEqual([all, all]);
    await using kv = await cluster.client("current");
    expect(await kv.list("key/")).toHaveLength(299);
  },
);
