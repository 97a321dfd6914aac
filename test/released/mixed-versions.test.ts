import { expect, it } from "vitest";
import { Load } from "./load.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releases } from "./release.ts";

it.each(releases)("a rolling upgrade from %s, and back, loses no write of a client of either", async (release) => {
  await using cluster = await MixedCluster.of(release, "key-value");
  await cluster.startAll("released");
  await using load = await Load.start(cluster);
  await load.goesOn();
  // One new replica leads two old ones, then two stand beside an old one, then all are new.
  for (const id of [0, 1, 2]) {
    await cluster.stop(id);
    await cluster.start(id, "current");
    await load.lead(id);
    await load.goesOn();
  }
  // Nothing stored needs this build yet, so a replica may go back: an old one leads two new ones.
  await cluster.stop(2);
  await cluster.start(2, "released");
  await load.lead(2);
  await load.goesOn();
  const { acknowledged, found } = await load.end();
  expect(acknowledged.length).toBeGreaterThan(200);
  // Each write took effect once.
  const all = { keys: acknowledged, changes: acknowledged.length };
  expect(found).toEqual([all, all]);
});

it("a PBFT cluster of 0.2.0 keeps its keys, and takes writes of both clients, in a rolling upgrade", async () => {
  await using cluster = await MixedCluster.of("0.2.0", "pbft");
  await cluster.startAll("released");
  await using load = await Load.start(cluster);
  for (const id of [3, 2, 1, 0]) {
    await cluster.stop(id);
    await cluster.start(id, "current");
    await load.goesOn();
  }
  const { acknowledged, found } = await load.end();
  const all = { keys: acknowledged, changes: acknowledged.length };
  expect(found).toEqual([all, all]);
  await using kv = await cluster.client("current");
  expect(await kv.list("key/")).toHaveLength(299);
});
