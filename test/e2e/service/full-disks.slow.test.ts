import { readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import type { NodeId } from "../../../src/model/index.ts";
import { CommandError, KeyValueClient } from "../../../src/service/client/index.ts";
import type { RaftOptions } from "../../../src/service/consensus/raft/index.ts";
import { DiskFullError, nodeFiles } from "../../../src/service/host/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import { type AnyService, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { fillingFiles } from "../../chaos/harness/filling-files.ts";
import { EtcdClient, etcdUrlIn } from "../../support/etcd-client.ts";
import { until } from "../../support/until.ts";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "./local-replicas.ts";

const refused = { why: "disk full", happened: "no" };

/** Replicas with a reserve of 2 MiB and more, which decide about checkpoints every 1.5 s instead of every 15. */
const startCluster = async (replicas: number, raft: RaftOptions<unknown> = {}) => {
  const service = replicatedService(keyValueMachine(), { replica: { passMs: 1_500 } }) as AnyService;
  const local = await LocalReplicas.start({ replicas, only: [], etcd: "plain", service, raft });
  const disks = Array.from({ length: replicas }, () => fillingFiles(nodeFiles, DiskFullError));
  const start = (id: NodeId) => local.startOne(id, { storage: { files: disks[id]!.files, segmentBytes: 256 * 1024 } });
  for (const id of disks.keys()) await start(id);
  const client = await KeyValueClient.open({ cluster: local.cluster.clusterFile, timeoutMs: 60_000 });
  const configurationOf = (id: NodeId) => readReplicaConfiguration(local.cluster.replicaFiles.get(id)!);
  const page = async (id: NodeId, path: string): Promise<string> => {
    const { host, port } = configurationOf(id).admin!;
    return (await fetch(`http://${host}:${port}${path}`)).text();
  };
  const metric = async (id: NodeId, name: string): Promise<number> =>
    Number(new RegExp(`^quorate_${name} (.*)$`, "m").exec(await page(id, "/metrics"))![1]);
  const hasReserve = async (id: NodeId): Promise<boolean> =>
    (await metric(id, "reserve_bytes")) >= (await metric(id, "reserve_target_bytes"));
  return {
    local,
    disks,
    start,
    client,
    page,
    metric,
    followers: () => [...local.servers].flatMap(([id, server]) => (server.status().role === "leader" ? [] : id)),
    filesBytes(id: NodeId): number {
      const folder = join(configurationOf(id).directory, "files");
      const sizes = readdirSync(folder).map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.size);
      return sizes.reduce<number>((sum, size = 0) => sum + size, 0);
    },
    async fill(ids: readonly NodeId[]): Promise<void> {
      const commit = Math.max(...[...local.servers.values()].map((server) => server.status().commit));
      for (const id of ids) await expect.poll(() => metric(id, "applied_index")).toBeGreaterThanOrEqual(commit);
      // The replicas' checks, which size the reserves, run on earlier timers of this process.
      await sleep(500);
      for (const id of ids) await expect.poll(() => hasReserve(id)).toBe(true);
      for (const id of ids) disks[id]!.setSpace("full");
    },
    async restart(): Promise<void> {
      for (const id of disks.keys()) await local.stopOne(id);
      for (const id of disks.keys()) await start(id);
    },
    async [Symbol.asyncDispose]() {
      await client.close();
      await local[Symbol.asyncDispose]();
      expect(local.failures).toEqual([]);
    },
  };
};

const putMany = async (client: KeyValueClient, prefix: string, count: number, value: Uint8Array): Promise<void> => {
  for (let from = 0; from < count; from += 1_000)
    await Promise.all(
      Array.from({ length: Math.min(1_000, count - from) }, (_, at) => client.put(`${prefix}${from + at}`, value)),
    );
};

/** Puts until one fails. Returns that failure, and the number of puts before it. */
const putUntilRefused = async (client: KeyValueClient): Promise<{ error: unknown; count: number }> => {
  for (let count = 0; count < 2_000; count++) {
    const error = await client.put(`more/${count}`, new Uint8Array(20_000)).catch((thrown: unknown) => thrown);
    if (error instanceof CommandError) return { error, count };
  }
  return { error: null, count: 2_000 };
};

it("a full store of 60,000 keys reads, renews and restarts, and gets out by a deletion and a compaction", async () => {
  await using cluster = await startCluster(1);
  const { client } = cluster;
  await putMany(client, "services/instance-", 60_000, Uint8Array.of(1));
  const lease = await client.lease({ ttlMs: 20_000 });
  await cluster.fill([0]);
  const { error, count } = await putUntilRefused(client);
  expect(error).toMatchObject(refused);
  await expect(client.lease()).rejects.toMatchObject(refused);
  const before = await cluster.metric(0, "snapshot_index");
  // More than the reserve passes through the log.
  for (let round = 0; round < 40; round++)
    await Promise.all(Array.from({ length: 500 }, () => client.delete("absent".repeat(200))));
  await expect.poll(() => cluster.metric(0, "snapshot_index")).toBeGreaterThan(before);
  await cluster.restart();
  await client.connection.execute({ kind: "renew", lease: lease.id } as never);
  expect((await client.list("more/")).length).toBe(count);
  using etcd = EtcdClient.of(cluster.local.cluster);
  const backup = etcd.open("Snapshot").send({}).end();
  while ((await backup.next())!.remaining_bytes.toNumber() > 0);
  const { revision } = await client.deleteRange({ prefix: "services/" });
  await client.compact(revision);
  await etcd.call("Defragment", {});
  await expect.poll(() => cluster.metric(0, "space_low")).toBe(0);
  await client.put("again", "yes");
  expect(await cluster.metric(0, "store_tombstones")).toBe(0);
  // The events of the compacted revision remain, although its tombstones are gone.
  await using watch = client.watch("services/instance-7", { fromRevision: revision });
  for await (const events of watch) {
    expect(JSON.stringify(events)).toContain(`${revision}`);
    break;
  }
});

it("with both followers full, the leader refuses puts as not applied, and serves reads and deletions", async () => {
  await using cluster = await startCluster(3);
  const { client } = cluster;
  await client.put("kept", "1");
  await cluster.fill(cluster.followers());
  const { error, count } = await putUntilRefused(client);
  expect(error).toMatchObject(refused);
  const together = await Promise.allSettled([client.put("other", "1"), client.delete("kept")]);
  expect(together).toMatchObject([{ reason: refused }, { status: "fulfilled" }]);
  await cluster.restart();
  expect((await client.list("")).length).toBe(count);
  for (const disk of cluster.disks) disk.setSpace("enough");
  await until(() => client.put("other", "1").catch((error) => expect(error).toMatchObject(refused)));
});

it("a full follower that was down during an election catches up by the log, since no snapshot fits", async () => {
  await using cluster = await startCluster(3);
  const { client, local } = cluster;
  await putMany(client, "big/", 100, new Uint8Array(100_000));
  await cluster.fill([0, 1, 2]);
  await putUntilRefused(client);
  for (const id of [0, 1, 2]) await expect.poll(() => cluster.metric(id, "space_low")).toBe(1);
  await expect.poll(cluster.followers).toHaveLength(2);
  const [down, other] = cluster.followers() as [NodeId, NodeId];
  await local.stopOne(down);
  const before = await cluster.metric(other, "snapshot_index");
  await client.delete("absent".repeat(10_000));
  await client.delete("absent".repeat(10_000));
  await client.delete("absent".repeat(10_000));
  // A replica that has freed enough of its log to have space again would see no need for a checkpoint.
  using etcd = EtcdClient.of(local.cluster, other);
  await etcd.call("Defragment", {});
  await expect.poll(() => cluster.metric(other, "snapshot_index")).toBeGreaterThan(before);
  const leader = 3 - down - other;
  await local.stopOne(leader);
  await cluster.start(leader);
  await client.delete("big/0");
  await cluster.start(down);
  const applied = await cluster.metric(other, "applied_index");
  await expect.poll(() => cluster.metric(down, "applied_index")).toBeGreaterThanOrEqual(applied);
});

it("a follower that is full alone falls behind, relays reads and watches to the leader, and catches up", async () => {
  await using cluster = await startCluster(3);
  const { client } = cluster;
  await client.put("key", "first");
  const [full] = cluster.followers() as [NodeId];
  await cluster.fill([full]);
  for (let count = 0; count < 60; count++) await client.put(`more/${count}`, new Uint8Array(100_000));
  await expect.poll(() => cluster.metric(full, "behind_for_space")).toBe(1);
  expect(await cluster.page(full, "/health/ready")).toContain("no space for what the leader sends");
  using etcd = EtcdClient.of(cluster.local.cluster, full);
  const key = Buffer.from("key");
  const watch = etcd.open("Watch").send({ create_request: { key } });
  await watch.next();
  const revision = await client.put("key", "second");
  expect((await watch.next())!.events).toHaveLength(1);
  expect((await etcd.call("Range", { key })).header!.revision.toNumber()).toBe(revision);
  expect((await etcd.call("Range", { key, serializable: true })).header!.revision.toNumber()).toBe(revision);
  expect((await etcd.call("MemberList", { linearizable: true })).members).toHaveLength(3);
  await etcd.call("Defragment", {});
  const health = (query: string) => fetch(`${etcdUrlIn(cluster.local.cluster, full)}/health?exclude=NOSPACE&${query}`);
  expect([(await health("")).status, (await health("serializable=true")).status]).toEqual([503, 200]);
  // The leader's next checkpoint is small enough for the reserve.
  await client.compact((await client.deleteRange({ prefix: "more/" })).revision);
  await expect.poll(() => cluster.metric(full, "behind_for_space")).toBe(0);
});

it("a follower that has no room for a snapshot doesn't hold up the repair of another one", async () => {
  await using cluster = await startCluster(3);
  const { client, local } = cluster;
  await client.put("key", "first");
  const [full, damaged] = cluster.followers() as [NodeId, NodeId];
  await cluster.fill([full]);
  for (let count = 0; count < 200; count++) await client.put(`more/${count}`, new Uint8Array(100_000));
  await expect.poll(() => cluster.metric(full, "behind_for_space")).toBe(1);
  await local.stopOne(damaged);
  const { directory } = readReplicaConfiguration(local.cluster.replicaFiles.get(damaged)!);
  rmSync(join(directory, "files"), { recursive: true });
  await cluster.start(damaged);
  expect(await cluster.metric(damaged, "repairing")).toBe(1);
  await expect.poll(() => cluster.metric(damaged, "repairing")).toBe(0);
});

it("a full follower with damaged files gives them up for the leader's", async () => {
  await using cluster = await startCluster(3);
  const { client, local } = cluster;
  await putMany(client, "big/", 150, new Uint8Array(100_000).fill(1));
  const [victim] = cluster.followers() as [NodeId];
  await expect.poll(() => cluster.filesBytes(victim)).toBeGreaterThan(15e6);
  using etcd = EtcdClient.of(local.cluster, victim);
  await etcd.call("Defragment", {});
  await cluster.fill([victim]);
  await local.stopOne(victim);
  const files = join(readReplicaConfiguration(local.cluster.replicaFiles.get(victim)!).directory, "files");
  rmSync(join(files, readdirSync(files).sort()[0]!));
  await cluster.start(victim);
  expect(await cluster.metric(victim, "repairing")).toBe(1);
  await expect.poll(() => cluster.metric(victim, "repairing")).toBe(0);
});

it("member promote says that the disk of a learner is too small", async () => {
  await using cluster = await startCluster(2, { catchUpMs: 500, catchUpEntries: 1 });
  const { client, local } = cluster;
  await client.put("key", "first");
  const [learner] = cluster.followers() as [NodeId];
  await client.connection.changeMembers({ learners: [learner] });
  await cluster.fill([learner]);
  for (let count = 0; count < 60; count++) await client.put(`more/${count}`, new Uint8Array(100_000));
  await expect.poll(() => cluster.metric(learner, "behind_for_space")).toBe(1);
  const { status, stderr } = await quorateHere([
    "member",
    "promote",
    `${learner}`,
    "--cluster",
    local.cluster.clusterFile,
  ]);
  expect([status, stderr]).toEqual([64, expect.stringMatching(/its disk has no space.*enlarge its volume/s)]);
});

it("without a reserve, reads go on, and deletions are soon refused", async () => {
  await using cluster = await startCluster(1);
  const { client, disks } = cluster;
  await putMany(client, "key/", 3_000, Uint8Array.of(1));
  await cluster.local.stopOne(0);
  const { directory } = readReplicaConfiguration(cluster.local.cluster.replicaFiles.get(0)!);
  for (const name of await nodeFiles.list(join(directory, "reserve")))
    await nodeFiles.remove(join(directory, "reserve", name));
  disks[0]!.setSpace("full");
  await cluster.start(0);
  await expect.poll(() => cluster.metric(0, "space_low")).toBe(1);
  // What the log has preallocated carries some, depending on where it has stopped.
  const deleteMany = async (): Promise<void> => {
    for (let count = 0; count < 200; count++) await client.delete("absent".repeat(1_000));
  };
  await expect(deleteMany()).rejects.toMatchObject(refused);
  expect(await client.get("key/1")).not.toBeNull();
});

it.each(["by itself under a trickle of puts", "at once for Defragment"])(
  "the space of deleted values returns %s",
  async (how) => {
    await using cluster = await startCluster(1);
    const { client } = cluster;
    using etcd = EtcdClient.of(cluster.local.cluster);
    await putMany(client, "big/", 45, new Uint8Array(1_000_000));
    await expect.poll(() => cluster.metric(0, "snapshot_index")).toBeGreaterThan(0);
    await client.compact((await client.deleteRange({ prefix: "big/" })).revision);
    const filesBytes = async (): Promise<number> => {
      if (how.startsWith("by itself")) await client.put("heartbeat", "1");
      else await etcd.call("Defragment", {});
      return cluster.filesBytes(0);
    };
    await expect.poll(filesBytes).toBeLessThan(1_500_000);
  },
);
