import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { ServiceConnection } from "../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import { Load } from "./load.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease } from "./release.ts";

it("a rolling upgrade, with a rollback midway and at its end, loses no write of either build's client", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  await cluster.startAll("previous");
  await using load = await Load.start(cluster);
  await load.awaitProgress();
  for (const [id, build] of [
    [0, "current"],
    [1, "current"],
    [0, "previous"],
    [2, "current"],
    [0, "current"],
    [0, "previous"],
  ] as const) {
    await cluster.stop(id);
    await cluster.start(id, build);
    await load.makeLeader(id);
    await load.awaitProgress();
  }
  const { acknowledged, found } = await load.end();
  expect(acknowledged.length).toBeGreaterThan(200);
  // Each write took effect once.
  const all = { keys: acknowledged, changes: acknowledged.length };
  expect(found).toEqual([all, all]);
});

it("a PBFT cluster keeps its keys, and takes writes of both clients, in a rolling upgrade", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "pbft");
  await cluster.startAll("previous");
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
});

it("a custom state machine under load moves to transactions in a rolling upgrade, and then outlives an edit", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "ledger");
  await cluster.startAll("previous");
  await using ledger = await ServiceConnection.open({ cluster: cluster.cluster.clusterFile, timeoutMs: 120_000 });
  const transfer = (to: string) => ledger.execute({ kind: "transfer", from: "alice", to, amount: 1 });
  const versions = async () => [...(await ledger.status()).values()].map((report) => report?.stateVersion);
  let transfers = 0;
  let isLoaded = true;
  const load = async () => {
    for (; isLoaded; transfers++) await transfer("bob");
  };
  const loads = Promise.all([load(), load(), load()]);
  for (const id of [0, 1, 2]) {
    expect(await versions()).toEqual([undefined, undefined, undefined]);
    await expect(transfer("nobody")).rejects.toMatchObject({ happened: "maybe" });
    await cluster.stop(id);
    await cluster.start(id, "current");
  }
  await expect.poll(versions).toEqual([1, 1, 1]);
  await expect(transfer("nobody")).rejects.toMatchObject({ happened: "no" });
  const file = readReplicaConfiguration(cluster.cluster.replicaFiles.get(0)!).machine!;
  isLoaded = false;
  await loads;
  writeFileSync(file, readFileSync(file, "utf8").replace("-= command.amount", "-= 1_000"));
  await Promise.all([0, 1, 2].map((id) => cluster.stop(id, "SIGKILL")));
  await expect(cluster.start(0, "previous")).rejects.toThrow("transactions");
  await cluster.startAll("current");
  expect([await ledger.query("alice"), await ledger.query("bob")]).toEqual([42 - transfers, 48 + transfers]);
  cluster.assertRunning();
});

it("replicas of both releases bootstrap a cluster together", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  for (const id of [0, 1, 2]) rmSync(join(cluster.cluster.directory, `replica-${id}`), { recursive: true });
  await Promise.all([cluster.start(0, "current"), cluster.start(1, "previous"), cluster.start(2, "current")]);
  await using kv = await cluster.client("previous");
  await kv.put("order", "paid");
  expect(await kv.list("")).toHaveLength(1);
  cluster.assertRunning();
});
